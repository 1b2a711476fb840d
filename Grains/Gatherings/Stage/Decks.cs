namespace Grains.Gatherings;

/// <summary>
/// An uploaded deck of slides that can be shown in a gathering. Its pages are converted to pictures one by one.
/// </summary>
/// <param name="Pages">0 until the file has been opened.</param>
/// <param name="Fault">The code of the refusal with which its file was rejected.</param>
/// <param name="LeftOn">The page that was shown last.</param>
/// <param name="Drawn">How many pages have been converted.</param>
/// <param name="Shown">The furthest page that the room has seen, or 0.</param>
/// <param name="At">When the upload began, or its conversion last made progress.</param>
[method: ExplicitConstructor]
public sealed record Deck(
    string Id,
    string Gathering,
    string Owner,
    string Name,
    int Pages,
    int Drawn,
    int Shown,
    string? Fault,
    DateTimeOffset At,
    int? LeftOn
)
{
    public bool IsReady => Pages > 0 && Drawn == Pages && Fault is null;

    /// <summary>Why it will never be ready; null if it is, or may yet be.</summary>
    public Refusal? Failure(DateTimeOffset now) =>
        Fault is not null ? StageRefusals.FromCode(Fault)
        : !IsReady && now - At > StageLimits.Abandoned ? StageRefusals.Interrupted
        : null;
}

/// <summary>One page: its text, and unless it is text alone its picture for phones and for screens.</summary>
[method: ExplicitConstructor]
public sealed record Slide(int Page, string Text, string? Small, string? Large);

/// <summary>
/// Stores the decks of slides of gatherings, and the progress of their conversion. The pictures expire with the
/// gathering's other media, and the text with its log.
/// </summary>
public sealed class Decks(HubDatabase database, TimeProvider clock) : IFeature, IPersonalData
{
    public IEnumerable<MyDataPart> Parts =>
        [
            MyDataPart.OpenToUnconfirmed(
                "decks",
                "投放的课件",
                ["deck"],
                """
                select g.topic, d.name, d.pages, d.at from deck d join gathering g on g.id = d.gathering
                where d.owner = @Member order by d.at
                """
            ),
        ];

    private static Sql Select =>
        $"select id, gathering, owner, name, pages, drawn, shown, fault, at, left_on from deck";

    public Task<IReadOnlyList<Deck>> GetAll(string gathering) =>
        database.Query<Deck>($"{Select} where gathering = {gathering} order by at desc, id");

    public Task<Deck?> Find(string gathering, string id) =>
        database.First<Deck>($"{Select} where id = {id} and gathering = {gathering}");

    public async Task<Deck?> Unfinished(string id) =>
        await database.First<Deck>($"{Select} where id = {id}") is { IsReady: false, Fault: null } deck ? deck : null;

    public Task<Slide?> Page(string deck, int page) =>
        database.First<Slide>($"select page, text, small, large from slide where deck = {deck} and page = {page}");

    /// <summary>Returns the gathering's link to an external video conference, if it has one.</summary>
    public Task<string?> Conference(string gathering) =>
        database.First<string>($"select conference from gathering where id = {gathering}");

    /// <summary>Begins a deck without pages. A refusal if the id is taken or the gathering has too many.</summary>
    public async Task<Refusal?> Begin(string id, string gathering, string owner, string name)
    {
        await database.Execute(
            $"delete from deck where gathering = {gathering} and owner = {owner} and fault is not null"
        );
        Sql count = $"select count(*) from deck where gathering = {gathering}";
        Sql insert = $"""
            insert into deck (id, gathering, owner, name, pages, drawn, shown, at)
            select {id}, {gathering}, {owner}, {name}, 0, 0, 0, {clock.Now()} where ({count}) < {StageLimits.MaxDecks}
            on conflict do nothing
            """;
        // The second statement records the request, so that a retry of the upload is recognised.
        var isBegun = await database.WriteAsync(
            async (_, transaction) =>
                await transaction.Execute(insert) == 1
                && await transaction.Execute(CommandWrite.InsertCreation(gathering, clock.Now(), id)) == 1,
            CancellationToken.None
        );
        return isBegun ? null
            : await database.First<long>(count) >= StageLimits.MaxDecks ? StageRefusals.TooManyDecks
            : CommonRefusals.Conflict;
    }

    /// <summary>Adds the next page. False if the deck has been removed meanwhile.</summary>
    public Task<bool> Add(string deck, Slide slide, int pages) =>
        database.WriteAsync(
            async (_, transaction) =>
                await transaction.Execute(
                    $"update deck set pages = {pages}, drawn = {slide.Page}, at = {clock.Now()} where id = {deck}"
                ) == 1
                && await transaction.Execute(
                    $"""
                    insert into slide (deck, page, text, small, large)
                    values ({deck}, {slide.Page}, {slide.Text}, {slide.Small}, {slide.Large})
                    """
                ) == 1,
            CancellationToken.None
        );

    /// <summary>
    /// Marks the conversion as failed. The row stays, so that a page which lost the upload's answer can still learn
    /// why.
    /// </summary>
    public Task Fail(string deck, Refusal why)
    {
        Sql noteFault = $"update deck set fault = {why.Rule}, drawn = 0 where id = {deck}";
        return DeletePages(deck, noteFault);
    }

    /// <summary>Drops the pages of a conversion that was interrupted.</summary>
    public Task Reset(string deck)
    {
        Sql reset = $"update deck set pages = 0, drawn = 0, at = {clock.Now()} where id = {deck}";
        return DeletePages(deck, reset);
    }

    public Task Remove(string deck)
    {
        Sql remove = $"delete from deck where id = {deck}";
        return DeletePages(deck, remove);
    }

    /// <summary>
    /// The SQL that deletes a gathering's decks and its records of uploads. Pictures go with its media.
    /// </summary>
    public static Sql[] Erase(string gathering)
    {
        Sql slides = $"delete from slide where deck in (select id from deck where gathering = {gathering})";
        Sql decks = $"delete from deck where gathering = {gathering}";
        return [slides, decks, CommandWrite.DeleteCreationsIn(gathering)];
    }

    private Task<int> DeletePages(string deck, Sql then) =>
        database.WriteAsync(
            async (_, transaction) =>
            {
                Sql pictures =
                    $"id in (select small from slide where deck = {deck} union all select large from slide where deck = {deck})";
                await transaction.Execute(MediaStore.Remove(pictures));
                await transaction.Execute($"delete from slide where deck = {deck}");
                return await transaction.Execute(then);
            },
            CancellationToken.None
        );
}
