using System.Globalization;
using Grains.Gatherings;
using Microsoft.Extensions.Logging;

namespace Modules.Meetings;

/// <summary>Turns a file into the pages of a deck. Each page is stored as soon as it is drawn, which is the progress.</summary>
internal sealed class SlideConverter(
    Decks decks,
    MediaStore media,
    MediaConverter pictures,
    OfficeConverter office,
    Spool spool,
    TimeProvider clock,
    ILogger<SlideConverter> log
) : IWebFeature, IDisposable
{
    public static readonly TimeSpan MaxTime = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(200);

    private readonly ChildHub _drawer = new(atOnce: 2, log);

    /// <summary>Fills a deck that was begun. It goes on where the sender stops waiting: their page asks how far it is.</summary>
    public async Task<Refusal?> FillAsync(Deck deck, Stream file)
    {
        Refusal? refusal = StageRefusals.Interrupted;
        try
        {
            refusal = await pictures.HeicToJpegAsync(file, CancellationToken.None) ?? await ConvertAsync(deck, file);
            return refusal;
        }
        finally
        {
            if (refusal is not null)
            {
                await decks.Fail(deck.Id, refusal);
            }
        }
    }

    public void Dispose() => _drawer.Dispose();

    private async Task<Refusal?> ConvertAsync(Deck deck, Stream file)
    {
        var (format, refusal) = SlideFormats.Get(file);
        var isOffice = format is not (SlideFormat.Pdf or SlideFormat.Picture);
        if (refusal is not null || (isOffice && !office.IsInstalled))
        {
            return refusal ?? StageRefusals.SaveAsPdf;
        }

        if (!await _drawer.Turns.WaitAsync(MaxWait))
        {
            return StageRefusals.Busy;
        }

        DirectoryInfo? folder = null;
        try
        {
            using var deadline = new CancellationTokenSource(MaxTime, clock);
            folder = spool.CreateFolder();
            var name =
                isOffice ? "in"
                : format == SlideFormat.Pdf ? SlideDrawer.Pdf
                : SlideDrawer.Picture;
            await using (var input = new FileStream(Path.Combine(folder.FullName, name), PrivateFiles.New()))
            {
                file.Position = 0;
                await file.CopyToAsync(input, deadline.Token);
            }

            return (isOffice ? await office.ToPdfAsync(folder, format, deadline.Token) : null)
                ?? await DrawAsync(deck, folder, deadline);
        }
        catch (OperationCanceledException)
        {
            return StageRefusals.TooHeavy;
        }
        finally
        {
            _drawer.Turns.Release();
            folder?.Delete(recursive: true);
        }
    }

    private async Task<Refusal?> DrawAsync(Deck deck, DirectoryInfo folder, CancellationTokenSource deadline)
    {
        var drawing = _drawer.ExitCodeAsync(folder, SlideDrawer.Argument, deadline.Token);
        try
        {
            for (var (page, isOver) = (1, false); !isOver; )
            {
                isOver = await Task.WhenAny(drawing, Task.Delay(LookEvery)) == drawing;
                for (; File.Exists(In($"{page}.txt")); page++)
                {
                    if (!await StoreAsync(page))
                    {
                        return StageRefusals.Interrupted;
                    }
                }
            }

            return await drawing switch
            {
                null => StageRefusals.TooHeavy,
                0 when File.Exists(In(SlideDrawer.Fault)) => StageRefusals.FromCode(
                    await File.ReadAllTextAsync(In(SlideDrawer.Fault))
                ),
                0 => null,
                _ => StageRefusals.Damaged,
            };
        }
        finally
        {
            await deadline.CancelAsync();
            await Task.WhenAny(drawing);
        }

        string In(string name) => Path.Combine(folder.FullName, name);

        async Task<bool> StoreAsync(int page) =>
            await decks.Add(
                deck.Id,
                new Slide(
                    page,
                    await File.ReadAllTextAsync(In($"{page}.txt")),
                    await SaveAsync(deck, In($"{page}.webp"), "image/webp"),
                    await SaveAsync(deck, In($"{page}.jpg"), "image/jpeg")
                ),
                int.Parse(await File.ReadAllTextAsync(In(SlideDrawer.Count)), CultureInfo.InvariantCulture)
            );
    }

    private async Task<string> SaveAsync(Deck deck, string path, string type)
    {
        await using var picture = new FileStream(
            path,
            FileMode.Open,
            FileAccess.Read,
            FileShare.None,
            0,
            FileOptions.DeleteOnClose
        );
        return (
            await media.SaveAsync(
                new NewMedia(deck.Owner, deck.Gathering, MediaPurpose.Slide, null, type, 0, 0),
                picture
            )
        ).Id;
    }
}
