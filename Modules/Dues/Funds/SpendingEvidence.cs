using Platform.Storage.Queries;

namespace Modules.Dues;

/// <summary>A meeting with signed minutes.</summary>
/// <param name="Topic">Empty unless the reader was invited or leads the organisation: the post of finance officer opens no meetings.</param>
[method: ExplicitConstructor]
internal sealed record CitableMinutes(string Id, string NodeName, string Topic, DateTimeOffset At);

/// <summary>The decision and the document that spending needs (Art. 20).</summary>
internal sealed class SpendingEvidence(
    HubDatabase database,
    BooksDirectory directory,
    FundQueries queries,
    MediaStore media,
    HubCalendar calendar
) : IFeature
{
    public async Task<bool> MaySpend(Actor actor, string node) =>
        await directory.RightsOf(actor) is var rights && (rights.Serves(node) || rights.Leads(node));

    /// <summary>
    /// The latest minutes of the organisation and of those above it. Null for anybody who can't enter its spending.
    /// </summary>
    public async Task<IReadOnlyList<CitableMinutes>?> Minutes(Actor actor, string node)
    {
        var rights = await directory.RightsOf(actor);
        string[] led = [.. rights.Desks.Select(static it => it.Id).Where(rights.Leads)];
        return !await MaySpend(actor, node)
            ? null
            : await database.Query<CitableMinutes>(
                $"""
                select g.id, g.node_name, g.opened_at as at,
                    case when g.node in {led} or exists (select 1 from roster_line r where r.gathering = g.id
                        and r.member = {actor.Member}) then g.topic else '' end as topic
                from gathering g where {SignedFor(rights.Map, node)} order by g.opened_at desc limit {Paging.Default}
                """
            );
    }

    /// <summary>An entry's upload, for the officers who can read the entry.</summary>
    public async Task<MediaRow?> Document(Actor actor, string entry) =>
        await queries.Entry(entry) is { Attachment: { } upload } it
        && (await directory.RightsOf(actor)).Oversees(it.Node)
            ? await media.FindAsync(upload)
            : null;

    /// <summary>Adds the evidence to an entry, or says what is missing.</summary>
    internal async Task<(Refusal?, FundEntry)> Attach(BooksMap map, MakeFundEntry request, FundEntry it)
    {
        var decided = request.Minutes is null ? request.DecidedOn : await HeldOn(map, it.Node, request.Minutes);
        var uploaded =
            await media.FindAsync(request.Attachment ?? "") is { Purpose: MediaPurpose.Invoice } upload
            && upload.Owner == it.MadeBy;
        return (
            uploaded && decided <= calendar.DateOf(it.At) ? null : FundsRefusals.Decision,
            it with
            {
                DecidedOn = decided,
                Minutes = request.Minutes,
                Attachment = request.Attachment,
            }
        );
    }

    private static Sql SignedFor(BooksMap map, string node) =>
        $"""
            g.node in {map.Upwards(node).Select(static it => it.Id).ToArray()} and g.opened_at is not null
                and exists (select 1 from minutes m where m.gathering = g.id and m.signed_at is not null)
            """;

    private async Task<DateOnly?> HeldOn(BooksMap map, string node, string gathering) =>
        await database.First<DateTimeOffset?>(
            $"select g.opened_at from gathering g where g.id = {gathering} and {SignedFor(map, node)}"
        )
            is { } at
            ? calendar.DateOf(at)
            : null;
}
