using System.Globalization;
using Grains.Gatherings;
using Markdig;

namespace Modules.Meetings;

/// <summary>Makes decks of files, papers, study items and 小结. Asked again with the same id, it answers the same deck.</summary>
internal sealed class DeckMaker(
    Decks decks,
    CommandStore commands,
    StageAccess access,
    SlideConverter converter,
    MeetingPapers papers,
    MediaStore media,
    IStudyMaterial study,
    Breakouts breakouts,
    UploadAllowance allowance,
    Spool spool,
    UnfinishedWork work,
    TimeProvider clock
) : IWebFeature, IJob
{
    private const string Prefix = "k-";
    private const int IdLength = 24;
    private const string Unnamed = "课件";
    private static readonly MarkdownPipeline Prose = new MarkdownPipelineBuilder()
        .UsePipeTables()
        .DisableHtml()
        .Build();

    public JobInfo Info { get; } =
        new("decks", "重新转换中断的课件", "Restart interrupted conversions of slides")
        {
            Every = UnfinishedWork.HeartbeatInterval,
            IsHeavy = true,
        };

    public Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation) =>
        work.Resume(Info, Restart, GiveUp);

    public async Task<Refusal?> Validate(StageCaller caller, string? id) =>
        await access.ValidatePresent(caller)
        ?? (
            id is { Length: IdLength } && id.StartsWith(Prefix, StringComparison.Ordinal) && Shape.Id(id)
                ? null
                : CommonRefusals.Invalid
        );

    public async Task<(Refusal?, DeckView?)> FromFile(StageCaller caller, string id, string? name, Stream file) =>
        SlideFormats.IsDisguised(file, name)
            ? (DisguisedFile.Refusing(StageRefusals.Format), null)
            : await Make(
                caller,
                id,
                Path.GetFileNameWithoutExtension(PlainText.Clean(name).Replace('\\', '/')),
                file,
                deck => converter.FillAsync(deck, file)
            );

    public async Task<(Refusal?, DeckView?)> FromPaper(StageCaller caller, string id, string paper)
    {
        if (
            !(await papers.GetAll(caller.Id)).Any(it => it.Media == paper)
            || await media.FindAsync(paper) is not { } row
        )
        {
            return (CommonRefusals.NotFound, null);
        }

        using var turn = await allowance.ReserveAsync(caller.Actor.Member, 0, ownLimit: false, CancellationToken.None);
        if (turn.Refusal is { } full)
        {
            return (full, null);
        }

        await using var file = spool.Create();
        await using (var stored = await media.OpenAsync(row))
        {
            await (stored ?? Stream.Null).CopyToAsync(file);
        }

        return await FromFile(caller, id, row.Name, file);
    }

    public async Task<(Refusal?, DeckView?)> FromItem(StageCaller caller, string id, string item) =>
        RoomId.IsStudyItem(item) && await study.TextOf(caller.Actor, item) is var (title, body)
            ? await FromText(caller, id, title, Markdown.ToPlainText(body, Prose))
            : (CommonRefusals.NotFound, null);

    public async Task<(Refusal?, DeckView?)> FromGroup(StageCaller caller, string id, string group) =>
        !caller.MayChair ? (AgendaRefusals.ChairOnly, null)
        : await breakouts.FindLine(caller.Id, group) is not { } line ? (CommonRefusals.NotFound, null)
        : line.Summary is null ? (GroupRefusals.NoSummary, null)
        : await FromText(caller, id, $"{line.Name}的小结", line.Summary);

    private async Task<(Refusal?, DeckView?)> FromText(StageCaller caller, string id, string title, string text)
    {
        var pages = TextPages.GetAll(text);
        if (pages.Count is 0 or > StageLimits.MaxPages)
        {
            return (pages.Count == 0 ? StageRefusals.Empty : StageRefusals.TooManyPages, null);
        }

        return await Make(caller, id, title, file: null, async deck =>
        {
            foreach (var (nth, page) in pages.Index())
            {
                await decks.Add(deck.Id, new Slide(nth + 1, page, null, null), pages.Count);
            }

            return null;
        });
    }

    private async Task<(Refusal?, DeckView?)> Make(
        StageCaller caller,
        string id,
        string name,
        Stream? file,
        Func<Deck, Task<Refusal?>> fill
    )
    {
        var known = await decks.Find(caller.Id, id);
        if (known is null || known.Failure(clock.Now()) is not null)
        {
            if (known?.Owner == caller.Actor.Member)
            {
                await GiveUp(id);
            }

            var refusal = await decks.Begin(id, caller.Id, caller.Actor.Member, Shortened(name))
                ?? (
                    await decks.Find(caller.Id, id) is { } begun
                        ? await Fill(begun, file, fill)
                        : CommonRefusals.NotFound
                );
            if (refusal is not null)
            {
                return (refusal, null);
            }
        }
        else if (await commands.FindAndCompare(caller.Id, CommandWrite.CreationId(id)) is null)
        {
            SentContent.Note(Repeat.Unknown);
        }

        return await access.Find(caller, id) is { } deck
            ? (null, access.ViewOf(caller, deck))
            : (CommonRefusals.Conflict, null);
    }

    private async Task<Refusal?> Fill(Deck deck, Stream? file, Func<Deck, Task<Refusal?>> fill)
    {
        try
        {
            Refusal? refusal = null;
            await work.Record(Info, deck.Id, file);
            file?.Position = 0;
            await work.Run(deck.Id, async () => refusal = await fill(deck));
            return refusal;
        }
        catch
        {
            await GiveUp(deck.Id);
            throw;
        }
    }

    private async Task Restart(string id, Stream? input)
    {
        if (input is null)
        {
            await GiveUp(id);
        }
        else if (await decks.Unfinished(id) is { } deck)
        {
            await decks.Reset(id);
            await using var file = await spool.FillAsync(input.CopyToAsync);
            await converter.FillAsync(deck, file);
        }
    }

    private async Task GiveUp(string id)
    {
        if (await decks.Unfinished(id) is not null)
        {
            await decks.Fail(id, StageRefusals.Interrupted);
        }
    }

    private static string Shortened(string name) =>
        new StringInfo(name) is { LengthInTextElements: > 0 and var length } text
            ? text.SubstringByTextElements(0, Math.Min(length, UploadLimits.FileNameLength))
            : Unnamed;
}
