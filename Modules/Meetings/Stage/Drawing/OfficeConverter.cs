using Grains.Gatherings;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Modules.Meetings;

/// <summary>Saves PowerPoint and Word files in other formats with LibreOffice, where it is installed.</summary>
public sealed class OfficeConverter(IOptions<UploadOptions> options, ILogger<OfficeConverter> log)
    : IWebFeature,
        IDisposable
{
    /// <summary>As <see cref="UploadOptions.LibreOffice"/>: it is not used.</summary>
    public const string Off = "off";

    public const string WordFilter = "MS Word 97";

    private const string DocxFilter = "MS Word 2007 XML";

    /// <summary>A document runs no macro, and fetches nothing that it only links to, from this machine or another.</summary>
    private const string NoLinks = """
        <item oor:path="/org.openoffice.Office.Common/Security/Scripting">
        <prop oor:name="DisableMacrosExecution" oor:op="fuse"><value>true</value></prop>
        <prop oor:name="BlockUntrustedRefererLinks" oor:op="fuse"><value>true</value></prop>
        </item>
        """;

    /// <summary>The reader of SVG opens whatever a picture links to, in spite of <see cref="NoLinks"/>.</summary>
    private const string NoSvg = """
        <item oor:path="/org.openoffice.TypeDetection.GraphicFilter/Filters">
        <node oor:name="svg_Import" oor:op="remove"/>
        <node oor:name="svgz_Import" oor:op="remove"/>
        </item>
        """;

    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(90);
    private readonly ChildHub _child = new(atOnce: 1, log);

    public bool IsInstalled => options.Value.LibreOffice != Off && Tool.Program is not null;

    internal MediaTool Tool { get; } = new(Names(options.Value.LibreOffice), atOnce: 1, log);

    public void Dispose()
    {
        Tool.Dispose();
        _child.Dispose();
    }

    /// <summary>Makes <see cref="SlideDrawer.Pdf"/> from the file <c>in</c> of the folder. Tracked changes count as accepted.</summary>
    internal Task<Refusal?> ToPdfAsync(DirectoryInfo folder, SlideFormat format, CancellationToken cancellation) =>
        InTurnAsync(
            () =>
                format switch
                {
                    SlideFormat.Pptx => RunAsync(folder, "Impress MS PowerPoint 2007 XML", "pdf", cancellation),
                    SlideFormat.Ppt => RunAsync(folder, "MS PowerPoint 97", "pdf", cancellation),
                    _ => PrintFinalTextAsync(
                        folder,
                        format == SlideFormat.Docx ? DocxFilter : WordFilter,
                        cancellation
                    ),
                },
            cancellation
        );

    /// <summary>Makes <c>in.ENDING</c> from the file <c>in</c> of the folder.</summary>
    /// <param name="filter">LibreOffice's name for the file's format, so that no file can pass for another kind.</param>
    public Task<Refusal?> ConvertAsync(
        DirectoryInfo folder,
        string filter,
        string ending,
        CancellationToken cancellation
    ) => InTurnAsync(() => RunAsync(folder, filter, ending, cancellation), cancellation);

    /// <summary>The installers for Windows and macOS leave the PATH alone.</summary>
    private static string[] Names(string setting) =>
        setting switch
        {
            { Length: > 0 } => [setting],
            _ when OperatingSystem.IsWindows() =>
            [
                "soffice",
                Path.Combine(
                    Environment.GetFolderPath(Environment.SpecialFolder.ProgramFiles),
                    @"LibreOffice\program\soffice.exe"
                ),
            ],
            _ when OperatingSystem.IsMacOS() => ["soffice", "/Applications/LibreOffice.app/Contents/MacOS/soffice"],
            _ => ["soffice", "libreoffice"],
        };

    private async Task<Refusal?> InTurnAsync(Func<Task<Refusal?>> convert, CancellationToken cancellation)
    {
        if (!await Tool.Turns.WaitAsync(MaxWait, cancellation))
        {
            return StageRefusals.Busy;
        }

        try
        {
            return await convert();
        }
        finally
        {
            Tool.Turns.Release();
        }
    }

    private async Task<Refusal?> PrintFinalTextAsync(
        DirectoryInfo folder,
        string filter,
        CancellationToken cancellation
    )
    {
        var input = Path.Combine(folder.FullName, "in");
        if (filter == DocxFilter)
        {
            File.Copy(input, Path.Combine(folder.FullName, TrackedChanges.Input));
        }
        else if (await RunAsync(folder, filter, "docx", cancellation) is { } refusal)
        {
            return refusal;
        }

        if (await _child.ExitCodeAsync(folder, TrackedChanges.Argument, cancellation) is not 0 and var exit)
        {
            return exit is null ? StageRefusals.TooHeavy : StageRefusals.Damaged;
        }

        if (new FileInfo(Path.Combine(folder.FullName, TrackedChanges.Output)) is { Exists: true } accepted)
        {
            accepted.MoveTo(input, overwrite: true);
            filter = DocxFilter;
        }

        return await RunAsync(folder, filter, "pdf", cancellation);
    }

    private async Task<Refusal?> RunAsync(
        DirectoryInfo folder,
        string filter,
        string ending,
        CancellationToken cancellation
    )
    {
        var isConfined = await Tool.ConfinementAsync(folder, cancellation) == Confined.Both;
        // A profile of its own, so that nothing of one file is left for the next.
        var profile = Path.Combine(folder.FullName, "profile");
        SlideDrawer.UnpackFont(Path.Combine(profile, "user", "fonts"));
        await File.WriteAllTextAsync(
            Path.Combine(profile, "user", "registrymodifications.xcu"),
            $"""<oor:items xmlns:oor="http://openoffice.org/2001/registry">{NoLinks}{(isConfined ? "" : NoSvg)}</oor:items>""",
            cancellation
        );
        var exit = await Tool.ExitCodeAsync(
            folder,
            $"-env:UserInstallation={new Uri(profile).AbsoluteUri} --headless --norestore \"--infilter={filter}\" --convert-to {ending} in",
            [],
            cancellation
        );
        return exit is null ? StageRefusals.TooHeavy
            : File.Exists(Path.Combine(folder.FullName, $"in.{ending}")) ? null
            : StageRefusals.Damaged;
    }
}
