using System.Text;
using Microsoft.Extensions.Logging;

namespace Modules.Meetings;

/// <summary>
/// Draws each photo and scan of a record once, at the size of a printed page. A process draws one photo and one PDF at a
/// time, so that a slow PDF holds up no download of photos.
/// </summary>
public sealed class PrintMaker(
    RecordPrints prints,
    MediaStore media,
    Spool spool,
    TimeProvider clock,
    ILogger<PrintMaker> log
) : IWebFeature, IJob, IDisposable
{
    private static readonly TimeSpan MaxScanTime = TimeSpan.FromMinutes(1);
    private static readonly RecordPrint Missing = new([], 0, PrintFault.Missing);

    private readonly ChildHub _drawer = new(atOnce: 1, log);
    private readonly SemaphoreSlim _photoTurn = new(1);

    public JobInfo Info { get; } =
        new("record-prints", "为打印准备照片和扫描件", "Prepare photos and scans for printing")
        {
            Every = TimeSpan.FromSeconds(5),
            IsHeavy = true,
            RetriesWithin = 2 * RecordPrints.RetryAfter,
        };

    public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation) =>
        await JobTurn.Each(await prints.Due(now, cancellation), async id =>
        {
            if (await prints.Claim(id))
            {
                await Make(id, retries: true, cancellation);
            }
        });

    /// <summary>Draws it now if the job has not got to it yet.</summary>
    public async Task<RecordPrint> Get(string id, CancellationToken cancellation) =>
        await Stored(id, cancellation) ?? await Make(id, retries: false, cancellation);

    public void Dispose()
    {
        _drawer.Dispose();
        _photoTurn.Dispose();
    }

    /// <summary>Null if it has to be drawn: also where a page has been lost, or a lost original may be back.</summary>
    private async Task<RecordPrint?> Stored(string id, CancellationToken cancellation)
    {
        if (await prints.Find(id, cancellation) is not { Fault: not PrintFault.Missing } print)
        {
            return null;
        }

        foreach (var picture in print.Pictures)
        {
            await using var bytes = await media.OpenAsync(picture, cancellation);
            if (bytes?.Length != picture.Bytes)
            {
                return null;
            }
        }

        return print.Fault is null && print.Pictures.Length < print.Pages ? null : print;
    }

    private async Task<RecordPrint> Make(string id, bool retries, CancellationToken cancellation)
    {
        if (await media.FindAsync(id, cancellation) is not { } original)
        {
            return Missing;
        }

        var isScan = original.ContentType == "application/pdf";
        var turn = isScan ? _drawer.Turns : _photoTurn;
        await turn.WaitAsync(cancellation);
        try
        {
            if (await Stored(id, cancellation) is { } done && !(retries && done.Fault == PrintFault.Unfinished))
            {
                return done;
            }

            await using var content = await media.OpenAsync(original, cancellation);
            var print = content is null
                ? Missing
                : await (isScan ? DrawScan(content, cancellation) : DrawPhoto(content, cancellation));
            await prints.Store(id, print);
            return print;
        }
        finally
        {
            turn.Release();
        }
    }

    private async Task<RecordPrint> DrawPhoto(Stream content, CancellationToken cancellation)
    {
        var bytes = new byte[content.Length];
        await content.ReadExactlyAsync(bytes, cancellation);
        return await HeavyWork.Compute(() => SmallPicture.From(bytes, WordPictures.Size)) is { } picture
            ? new RecordPrint([await Save(picture, cancellation)], 1, null)
            : new RecordPrint([], 1, PrintFault.Unreadable);
    }

    private async Task<RecordPrint> DrawScan(Stream content, CancellationToken cancellation)
    {
        var folder = spool.CreateFolder();
        try
        {
            await using (var input = new FileStream(Path.Combine(folder.FullName, ScanDrawer.Pdf), PrivateFiles.New()))
            {
                await content.CopyToAsync(input, cancellation);
            }

            using var timeout = new CancellationTokenSource(MaxScanTime, clock);
            using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellation, timeout.Token);
            try
            {
                await _drawer.ExitCodeAsync(folder, ScanDrawer.Argument, deadline.Token);
            }
            catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
            {
                // The pages that were ready in time are kept.
            }

            return await Collect(folder, cancellation);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private async Task<RecordPrint> Collect(DirectoryInfo folder, CancellationToken cancellation)
    {
        var pictures = new List<MediaRow>();
        while (
            pictures.Count < ScanDrawer.MaxPages
            && await Read($"{pictures.Count + 1}.jpg") is var jpeg
            && PictureHeader.Read(jpeg) is { Kind: PictureKind.Jpeg } facts
        )
        {
            pictures.Add(await Save(new SmallPicture(jpeg, facts.Width, facts.Height), cancellation));
        }

        if (int.TryParse(await Read(ScanDrawer.Count), out var pages) && pages == pictures.Count)
        {
            return new RecordPrint([.. pictures], pages, null);
        }

        var cause = Encoding.UTF8.GetString(await Read(ScanDrawer.Fault));
        return new RecordPrint(
            [.. pictures],
            pages,
            Enum.TryParse<PrintFault>(cause, out var fault) ? fault : PrintFault.Unfinished
        );

        async Task<byte[]> Read(string name) =>
            new FileInfo(Path.Combine(folder.FullName, name)) is { Exists: true, LinkTarget: null } file
            && file.Length <= WordPictures.Size.Bytes
                ? await File.ReadAllBytesAsync(file.FullName, cancellation)
                : [];
    }

    // It belongs to nobody, so that it uses up nobody's allowance for uploads.
    private async Task<MediaRow> Save(SmallPicture picture, CancellationToken cancellation)
    {
        using var bytes = new MemoryStream(picture.Jpeg, writable: false);
        return await media.SaveAsync(
            new NewMedia(
                RosterAct.Hub.Actor,
                null,
                MediaPurpose.Input,
                null,
                "image/jpeg",
                picture.Width,
                picture.Height
            ),
            bytes,
            cancellation
        );
    }
}
