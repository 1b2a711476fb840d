using System.Text.Json;
using Grains.Gatherings;
using Microsoft.Extensions.Logging;
using Modules.Meetings;

namespace Modules.Study;

/// <summary>
/// Converts any file that an item takes. DOC and RTF become DOCX in LibreOffice, and a child process reads a PDF; the rest is
/// <see cref="TextImport"/>'s. Throws <see cref="ImportRefusedException"/> for a file that it cannot read.
/// </summary>
internal sealed class DocumentConverter(
    OfficeConverter office,
    Spool spools,
    TimeProvider clock,
    ILogger<DocumentConverter> log
) : IWebFeature, IDisposable
{
    private static readonly TimeSpan MaxReadingTime = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan MaxToolTime = TimeSpan.FromMinutes(2);

    /// <summary>One conversion at a time, so that imports cannot take a node's memory and cores from the rooms.</summary>
    private readonly ChildHub _child = new(atOnce: 1, log);

    public void Dispose() => _child.Dispose();

    internal async Task<ProseWriter> ConvertAsync(Stream spool, string? name, CancellationToken cancellation)
    {
        await _child.Turns.WaitAsync(cancellation);
        try
        {
            var file = new byte[spool.Length];
            spool.Position = 0;
            await spool.ReadExactlyAsync(file, cancellation);
            return (file is [(byte)'P', (byte)'K', ..] ? default : SlideFormats.Get(spool)) switch
            {
                (_, var refusal) when refusal == StageRefusals.Locked => throw new ImportRefusedException(
                    UnreadableFile.Locked
                ),
                (SlideFormat.Doc, null) => await ReadAsync(
                    await ToDocxAsync(file, OfficeConverter.WordFilter, cancellation),
                    null
                ),
                _ when file.AsSpan().StartsWith(@"{\rtf"u8) => await ReadAsync(
                    await ToDocxAsync(file, "Rich Text Format", cancellation),
                    null
                ),
                _ when file.AsSpan().TrimStart(" \r\n\uFEFF"u8).StartsWith("%PDF-"u8) => PdfReader.Read(
                    await PagesAsync(file, cancellation)
                ),
                _ => await ReadAsync(file, name),
            };
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            throw new ImportRefusedException(StudyRefusals.ImportLength);
        }
        finally
        {
            _child.Turns.Release();
        }
    }

    private async Task<ProseWriter> ReadAsync(byte[] file, string? name)
    {
        using var limit = new CancellationTokenSource(MaxReadingTime, clock);
        return await HeavyWork.Compute(() => TextImport.Read(file, name, limit.Token));
    }

    private Task<byte[]> ToDocxAsync(byte[] file, string filter, CancellationToken cancellation) =>
        !office.IsInstalled
            ? throw new ImportRefusedException(UnreadableFile.NeedsOffice)
            : RunAsync(
                file,
                "in.docx",
                async (folder, limit) =>
                    await office.ConvertAsync(folder, filter, "docx", limit) is not { } refusal ? null
                    : refusal == StageRefusals.TooHeavy ? StudyRefusals.ImportLength
                    : refusal == StageRefusals.Busy ? refusal
                    : StudyRefusals.ImportType,
                cancellation
            );

    private async Task<List<PdfPage>> PagesAsync(byte[] file, CancellationToken cancellation)
    {
        var pages = await RunAsync(
            file,
            PdfText.Output,
            async (folder, limit) =>
                await _child.ExitCodeAsync(folder, PdfText.Argument, limit) switch
                {
                    0 => null,
                    PdfText.Locked => UnreadableFile.Locked,
                    PdfText.TooLong or null => StudyRefusals.ImportLength,
                    _ => StudyRefusals.ImportType,
                },
            cancellation
        );
        return JsonSerializer.Deserialize<List<PdfPage>>(pages)!;
    }

    /// <summary>Runs a tool in a folder of its own on the file <c>in</c>, and answers what it wrote.</summary>
    private async Task<byte[]> RunAsync(
        byte[] file,
        string output,
        Func<DirectoryInfo, CancellationToken, Task<Refusal?>> tool,
        CancellationToken cancellation
    )
    {
        using var timeout = new CancellationTokenSource(MaxToolTime, clock);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation, timeout.Token);
        var folder = spools.CreateFolder();
        try
        {
            await using (var input = new FileStream(Path.Combine(folder.FullName, PdfText.Input), PrivateFiles.New()))
            {
                await input.WriteAsync(file, limit.Token);
            }

            var written = Path.Combine(folder.FullName, output);
            var refusal = await tool(folder, limit.Token)
                ?? (new FileInfo(written).Length > 2L * TextImport.MaxFileBytes ? StudyRefusals.ImportSize : null);
            return refusal is null
                ? await File.ReadAllBytesAsync(written, limit.Token)
                : throw new ImportRefusedException(refusal);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }
}
