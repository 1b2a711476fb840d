using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Modules.Meetings;
using Platform.Http;
using Platform.Storage;
using Silo.Check;
using Web.Tests.Support;

namespace Web.Tests.Core;

/// <summary>The bounds within which converters run.</summary>
public sealed class MediaToolTests : IDisposable
{
    private const long Megabyte = 1 << 20;
    private const int LandlockCreateRuleset = 444;
    private const int AskVersion = 1;

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("办公 软件", true)]
    [InlineData("elsewhere", false)]
    [InlineData(null, false)]
    public void LibreOffice_is_taken_from_the_setting_alone_where_that_is_given(string? file, bool isFound)
    {
        File.WriteAllText(_folder["办公 软件"], "");
        var options = new UploadOptions { LibreOffice = file is null ? OfficeConverter.Off : _folder[file] };
        using var office = new OfficeConverter(Options.Create(options), NullLogger<OfficeConverter>.Instance);

        Assert.Equal((isFound, isFound ? options.LibreOffice : null), (office.IsInstalled, office.Tool.Program));
    }

    [Fact]
    public async Task A_tool_works_in_its_folder_and_reaches_nothing_else()
    {
        using var shell = new MediaTool([Tools.Require("bash")], atOnce: 1, NullLogger.Instance);
        using var unconfined = new MediaTool([Tools.Require("bash")], atOnce: 1, NullLogger.Instance)
        {
            IsNeverConfined = true,
        };
        using var server = new TcpListener(IPAddress.Loopback, 0);
        server.Start();
        var (work, port) = (Directory.CreateDirectory(_folder["work"]), ((IPEndPoint)server.LocalEndpoint).Port);
        await File.WriteAllTextAsync(_folder["secret"], "secret");
        Tools.RequireLinux();

        // Without Landlock and bubblewrap a tool is kept off the network only, and the hub has to know that.
        var hasLandlock = SystemCall(LandlockCreateRuleset, 0, 0, AskVersion) >= 1;
        Assert.Equal(
            hasLandlock || await BubblewrapTests.IsAllowedAsync() ? Confined.Both : Confined.Network,
            await shell.ConfinementAsync(work, default)
        );
        Assert.True(await shell.RunAsync(work, "-c \"echo a > in && mkdir b && cp in b/c && mv b/c out\"", default));
        Assert.Equal("a\n", await File.ReadAllTextAsync(Path.Combine(work.FullName, "out")));
        string[] outside =
        [
            "cat ../secret",
            "ls ..",
            "echo a > ../new",
            "ln -s ../secret link",
            $"echo a > /dev/tcp/127.0.0.1/{port}",
            $"echo a > /dev/udp/127.0.0.1/{port}",
            "rm ../secret",
        ];
        foreach (var command in outside.Where(it => hasLandlock || it.Contains("/dev/", StringComparison.Ordinal)))
        {
            Assert.False(await shell.RunAsync(work, $"-c \"{command}\"", default), command);
            Assert.True(await unconfined.RunAsync(work, $"-c \"{command}\"", default), command);
        }
    }

    [Fact]
    public async Task Where_nothing_confines_LibreOffice_it_follows_no_link_of_an_SVG()
    {
        Tools.Require("soffice", "libreoffice");
        using var office = new OfficeConverter(
            Options.Create(new UploadOptions()),
            NullLogger<OfficeConverter>.Instance
        );
        using var trial = new SlideProbe(new Spool(_folder.Path), office, NullLogger.Instance);
        office.Tool.IsNeverConfined = true;

        Assert.False(await trial.DocxLeaksAsync(default));
        Assert.Equal(Verdict.Warn, ConverterCheck.Confinement(Confined.Network).Verdict);
    }

    [Fact]
    public async Task Check_converts_a_sample_with_each_tool_below_a_Chinese_path_and_leaves_nothing_behind()
    {
        Tools.Require("soffice", "libreoffice");
        Tools.Require("heif-dec", "heif-convert");
        Tools.Require("ffmpeg");
        var data = Directory.CreateDirectory(_folder["党建 数据"]);

        var findings = await ConverterCheck.RunAsync(data.FullName, "", new FakeClock(), default).ToArrayAsync();

        Assert.Equal(
            [
                "PDF and pictures; PPTX, PPT and DOCX through LibreOffice",
                "libheif converted a sample",
                "ffmpeg converted a sample",
            ],
            findings.Skip(1).Select(static it => it.State.En)
        );
        Assert.Empty(data.GetFileSystemInfos());
    }

    [Fact]
    public async Task Check_gives_up_on_a_sample_when_its_time_is_up_and_leaves_nothing_behind()
    {
        var findings = await ConverterCheck.RunAsync(_folder.Path, "", new TimeIsUp(), default).ToArrayAsync();

        Assert.Equal(
            (Verdict.Warn, "a sample was not converted within 2 minutes"),
            (findings[1].Verdict, findings[1].State.En)
        );
        Assert.Empty(Directory.GetFileSystemEntries(_folder.Path));
    }

    [Fact]
    public void Tools_wait_while_the_budget_is_taken_and_the_largest_ends_when_they_outgrow_it()
    {
        var memory = new ToolMemory(static () => 1_000 * Megabyte);
        object office = new(),
            film = new(),
            third = new();

        Assert.True(memory.TryAdmit(office) && memory.TryAdmit(film));
        Assert.False(memory.TryAdmit(third));
        Assert.True(memory.Allows(office, 700 * Megabyte));
        Assert.True(memory.Allows(film, 400 * Megabyte));
        Assert.False(memory.Allows(office, 700 * Megabyte));

        memory.Release(office);
        Assert.True(memory.TryAdmit(third));
    }

    [Fact]
    public void One_tool_runs_however_little_is_left_and_none_grows_without_end()
    {
        var (tight, roomy, run) = (
            new ToolMemory(static () => 0),
            new ToolMemory(static () => long.MaxValue),
            new object()
        );

        Assert.True(tight.TryAdmit(run) && tight.Allows(run, ToolMemory.Expected));
        Assert.False(tight.Allows(run, ToolMemory.Expected + 1));
        Assert.False(roomy.Allows(run, ToolMemory.MaxPerTool + 1));
    }

    [DllImport("libc", EntryPoint = "syscall")]
    private static extern nint SystemCall(nint number, nint first, nint second, nint third);
}
