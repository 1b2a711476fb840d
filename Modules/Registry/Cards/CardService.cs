using System.Globalization;
using System.Text.Json.Serialization;
using Platform.Storage.Journal;
using Platform.Storage.Queries;

namespace Modules.Registry;

/// <summary>States of an activity card. The names are stored; never rename one.</summary>
public enum CardState
{
    /// <summary>The member has asked; the home branch has not decided.</summary>
    Requested,
    Running,
    Refused,

    /// <summary>Over: by its date, by the member, by the home branch or by a transfer.</summary>
    Ended,
}

/// <summary>Which side of a card the reader is on.</summary>
public enum CardSide
{
    Member,
    Home,
    Host,
}

/// <summary>
/// An activity card (rules §7): a guest at <paramref name="Host"/> for at most six months. The home relation stays
/// untouched; the home branch gives it, the clock takes it back.
/// </summary>
/// <param name="Id"><c>c-</c> + 22 base64url characters, chosen by who asks.</param>
/// <param name="Why">Why it ended or was refused.</param>
[method: ExplicitConstructor]
public sealed record Card(
    string Id,
    string Member,
    string MemberName,
    string Home,
    string HomeName,
    string Host,
    string HostName,
    string Note,
    DateTimeOffset AskedAt,
    DateTimeOffset Until,
    CardState State,
    [property: JsonIgnore] long Version = 0,
    DateTimeOffset? Since = null,
    string? GivenName = null,
    DateTimeOffset? EndedAt = null,
    string? Why = null
)
{
    public CardSide As { get; init; }

    /// <summary>Where it is given: at home, or above it if the member is its only officer.</summary>
    [JsonIgnore]
    public string? Desk { get; init; }
}

/// <summary>A month at the host as its records tell it.</summary>
/// <param name="Month">yyyy-MM.</param>
/// <param name="Held">Gatherings of the host in the time of the card; <paramref name="Attended"/>: those the guest entered.</param>
/// <param name="Paid">The host gave a receipt for the month's dues. Officers see that once the month is over, and never the amount.</param>
/// <param name="Fen">What was noted on the card by hand. Only the member and the officer who noted it get it.</param>
public sealed record CardMonth(string Month, int Held, int Attended, bool Paid, long? Fen = null)
{
    /// <summary>Its dues were noted by hand, and the host can take the note off again.</summary>
    public bool Noted { get; init; }
}

public sealed record RequestCard(
    string? RequestId,
    string? Id,
    string? Host,
    DateOnly? Until,
    [Optional, Text(200)] string? Note
);

/// <summary>The home branch gives it.</summary>
public sealed record GiveCard(string? RequestId);

/// <summary>Refuses a request or ends a running card. By an officer of the home branch with a reason; by the member without.</summary>
public sealed record EndCard(string? RequestId, [Optional, Text(200)] string? Why);

/// <summary>
/// The member's relation moves to <paramref name="Node"/>: cards there end, the others have a new home.
/// </summary>
internal sealed record CardsFollow(string Member, string Node, DateTimeOffset At) : RelationWrite
{
    private Sql Branch => BranchOfGroup.IdOf($"{Node}");

    // Whoever leaves the organisation is a guest nowhere in it.
    public override IEnumerable<RowWrite> Rows() =>
        new Changes()
            .May(MemberRows.EndCard(Member, Node, At))
            .May(
                $"""
                update card set state = 'Ended', ended_at = {At}, version = version + 1
                where member = {Member} and state in ('Requested', 'Running')
                    and (host = {Node} or {Node} = 'x-outside')
                """
            )
            .May(
                $"""
                update card set home = {Branch}, home_name = (select name from node where id = {Branch}),
                    version = version + 1
                where member = {Member} and state in ('Requested', 'Running') and home <> {Branch}
                """
            )
            .Rows;
}

/// <summary>Activity cards. That a member has one card at a host at a time the database holds by an index.</summary>
public sealed class CardService(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    OfficeService offices,
    HubCalendar calendar,
    IPaidMonths dues
) : IFeature, IJob, IApprovals
{
    private const int MaxMonths = 6;
    internal const string Notice = "card";

    /// <summary>Cards that are ended at one turn of the clock; the others wait for the next.</summary>
    private const int EndedAtOnce = 200;

    public JobInfo Info { get; } = new("activity-cards", "结束到期的活动证", "End expired activity cards");

    public Task<Refusal?> Request(Actor actor, RequestCard request) =>
        commands.Run(actor.Member, request.RequestId, $"{request.Id}/AskCard", async now =>
        {
            if (
                request.Id is not { Length: 24 } id
                || !id.StartsWith("c-", StringComparison.Ordinal)
                || !RequestId.IsValid(id)
                || !RequestId.IsValid(request.Host)
                || request.Until is not { Year: <= 9000 } day
            )
            {
                return CommonRefusals.Invalid;
            }

            if (await Find(id) is { } held)
            {
                return held.Member != actor.Member ? CommonRefusals.NotFound
                    : held.Host == request.Host ? Changes.MadeBefore(held.Note != PlainText.Clean(request.Note))
                    : CommonRefusals.Conflict;
            }

            if (
                await organisation.Standing(actor.Member, default) is not { } standing
                || !Rights.IsPartyMember(standing.Category)
            )
            {
                return TransferRefusals.Member;
            }

            var host = await organisation.Node(request.Host!, default);
            var home = await organisation.Node(actor.Branch.Id, default);
            var earlier = await OfMember(actor.Member);
            var note = Texts.Optional(() => request.Note);
            var until = new DateTimeOffset(
                day.AddDays(1).ToDateTime(TimeOnly.MinValue),
                calendar.Offset
            ).ToUniversalTime();
            var refusal =
                standing.Relation != Relation.Registered ? CardRefusals.Registered
                : host is null || !TreeRules.TakesMembers(host.Kind) || host.Branch().Id == actor.Branch.Id
                    ? CardRefusals.Host
                : note is null ? TransferRefusals.Text
                : earlier.Any(c => c.Host == host.Id && c.State is CardState.Requested or CardState.Running)
                    ? CardRefusals.Running
                : until <= now || until > Latest(earlier, host.Id, now).AddDays(1) ? CardRefusals.Until
                : null;
            if (refusal is not null)
            {
                return refusal;
            }

            var card = new Card(
                id,
                actor.Member,
                actor.Name,
                actor.Branch.Id,
                home?.Name ?? "",
                host!.Id,
                host.Name,
                note!,
                now,
                until,
                CardState.Requested
            );
            return (await Change(card, CardActions.AskCard, now)).Must(
                $"""
                insert into card (id, member, member_name, home, home_name, host, host_name, note, asked_at, until,
                    state, version)
                values ({id}, {card.Member}, {card.MemberName}, {card.Home}, {card.HomeName}, {card.Host},
                    {card.HostName}, {note}, {now}, {until}, {card.State}, 0)
                """
            );
        });

    public Task<Refusal?> Give(Actor actor, string id, GiveCard request) =>
        Decide(actor, id, request.RequestId, nameof(GiveCard), async (card, now) => ApprovalOf(card).Check(actor)
                is { } barred
                ? barred
            : card.State == CardState.Running ? new Changes()
            : card.State != CardState.Requested || card.Until <= now ? CardRefusals.State
            // Given by the branch that holds the relation now; a transfer in between makes another one the home.
            : await organisation.Standing(card.Member, default) is not { Relation: Relation.Registered }
                ? CardRefusals.Registered
            : (
                await Save(
                    card with
                    {
                        State = CardState.Running,
                        Since = now,
                        GivenName = actor.Name,
                    },
                    CardActions.GiveCard,
                    now
                )
            ).Then(NoticeOf(card, FlowEvent.Granted).Send([card.Member], actor.Member, now)));

    public Task<Refusal?> End(Actor actor, string id, EndCard request) =>
        Decide(actor, id, request.RequestId, nameof(EndCard), async (card, now) =>
        {
            var own = actor.Member == card.Member;
            var why = Texts.Read(() => request.Why, required: !own);
            var isRefused = card.State == CardState.Requested && !own;
            var notice = NoticeOf(card, isRefused ? FlowEvent.Declined : FlowEvent.Dropped) with { Note = why };
            return !own && !Gives(actor, card) ? TransferRefusals.Hands
                : card.State is CardState.Ended or CardState.Refused ? new Changes()
                : why is null ? TransferRefusals.Reason
                : (
                    await Save(
                        Over(card, isRefused ? CardState.Refused : CardState.Ended, why, now),
                        CardActions.EndCard,
                        now
                    )
                ).Then(notice.Send([card.Member], actor.Member, now));
        });

    public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        var over = await database.Query<Card>(
            Select($"where until <= {now} and state in ('Requested', 'Running') order by until limit {EndedAtOnce}"),
            cancellation
        );
        await JobTurn.All(over, async card =>
            await commands.Run(await Save(Over(card, CardState.Ended, "", now), CardActions.Over, now))
        );
    }

    /// <summary>
    /// The card as the member, or an organiser of its home or host, sees it. For all others it does not exist.
    /// </summary>
    public async Task<Card?> Open(Actor actor, string id, CancellationToken cancellation = default) =>
        await Find(id, cancellation) is not { } card ? null
        : card.Member == actor.Member ? card
        : Gives(actor, card) ? card with { As = CardSide.Home }
        : TransferRights.Holds(actor, card.Host) ? card with { As = CardSide.Host }
        : null;

    /// <summary>Oldest first.</summary>
    public Task<IReadOnlyList<Card>> OfMember(string member, CancellationToken cancellation = default) =>
        database.Query<Card>(Select($"where member = {member} order by asked_at, id"), cancellation);

    /// <summary>Cards from and to these nodes: requests first, then those that run.</summary>
    public async Task<IReadOnlyList<Card>> OfNodes(string[] nodes, CancellationToken cancellation) =>
        [
            .. (
                await database.Query<Card>(
                    Select(
                        $"""
                        where card.home in ({WithGroups(
                            nodes
                        )}) or host in {nodes} or (state = 'Requested' and {Desk} in {nodes})
                        order by case state when 'Requested' then 0 when 'Running' then 1 else 2 end, asked_at desc,
                            id limit {Paging.Max}
                        """
                    ),
                    cancellation
                )
            ).Select(card =>
                card with
                {
                    As = nodes.Contains(card.Home) || nodes.Contains(card.Desk) ? CardSide.Home : CardSide.Host,
                }
            ),
        ];

    async Task<IEnumerable<OpenRequest>> IApprovals.Requests(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        (await OfNodes(TransferRights.NodesOf(officer), cancellation))
            .Where(static card => card.State == CardState.Requested)
            .Select(static card => new OpenRequest(
                ApprovalOf(card),
                new WorkItem(WorkItemKind.Card, card.Id, card.MemberName, card.AskedAt, null)
            ));

    /// <summary>Month by month from the card's beginning to its end or to now, the latest first.</summary>
    public async Task<IReadOnlyList<CardMonth>> Months(
        Card card,
        DateTimeOffset now,
        CancellationToken cancellation = default
    )
    {
        if (card.Since is not { } since)
        {
            return [];
        }

        var until = card.EndedAt ?? (card.Until < now ? card.Until : now);
        // Whoever entered was there: the mark endorses, no stamp does.
        var held = (
            await database.Query<HeldRow>(
                $"""
                select g.opened_at as at, (
                    select count(*) from attendance_mark a where a.gathering = g.id and a.member = {card.Member}
                        and a.inside = 1) as attended
                from gathering g where g.node = {card.Host} and g.trial = 0 and g.opened_at >= {since}
                    and g.opened_at < {until}
                """,
                cancellation
            )
        ).ToLookup(row => MonthOf(row.At));
        var paid = await database.Query<string>(
            $"""
            {dues.PaidAt(card.Member, card.Host)}
            union select month from card_dues where card = {card.Id}
            """,
            cancellation
        );
        var months = new List<CardMonth>();
        for (
            var (day, first) = (calendar.DateOf(until), MonthOf(since));
            string.CompareOrdinal(MonthOf(day), first) >= 0;
            day = day.AddMonths(-1)
        )
        {
            var month = MonthOf(day);
            months.Add(
                new CardMonth(
                    month,
                    held[month].Count(),
                    held[month].Count(static row => row.Attended != 0),
                    paid.Contains(month) && (card.As == CardSide.Member || month != MonthOf(now))
                )
            );
        }

        return months;
    }

    /// <summary>
    /// The latest moment until which a card asked for now may run: six months, an unbroken stay before it counted in.
    /// </summary>
    public static DateTimeOffset Latest(IEnumerable<Card> earlier, string host, DateTimeOffset now)
    {
        var start = now;
        foreach (
            var card in earlier.Where(c => c.Host == host && c.Since is not null).OrderByDescending(static c => c.Since)
        )
        {
            // A gap of more than a month is a new stay.
            if ((card.EndedAt ?? card.Until).AddMonths(1) < start)
            {
                break;
            }

            start = card.Since!.Value;
        }

        return start.AddMonths(MaxMonths);
    }

    private Task<Refusal?> Decide(
        Actor actor,
        string id,
        string? request,
        string command,
        Func<Card, DateTimeOffset, Task<Changes>> decide
    ) =>
        commands.Run(actor.Member, request, $"{id}/{command}", async now =>
            await Open(actor, id) is { } card ? await decide(card, now) : CommonRefusals.NotFound
        );

    /// <summary>The membership at the host is written with the card and never without it.</summary>
    private async Task<Changes> Save(Card card, string action, DateTimeOffset now)
    {
        var changes = (await Change(card, action, now)).Must(
            $"""
            update card set state = {card.State}, version = version + 1, since = {card.Since},
                given_name = {card.GivenName},
                ended_at = {card.EndedAt}, why = {card.Why}
            where id = {card.Id} and version = {card.Version}
            """
        );
        return card.State == CardState.Running
            ? changes.May(MemberRows.BeginCard(card.Member, card.Host, card.Since))
            : changes.May(MemberRows.EndCard(card.Member, card.Host, card.EndedAt));
    }

    internal async Task<Changes> Change(Card card, string action, DateTimeOffset now)
    {
        var changes = new Changes().Audit(action, card.Id, $"{card.State}").NotifyPage(card.Host, Notice, card.Id);
        var officers = await offices.Keepers([card.Home, card.Host], now, default);
        foreach (var member in officers.Select(static officer => officer.Member).Append(card.Member).Distinct())
        {
            changes.Push(member, Notice, card.Id);
        }

        return changes;
    }

    // A card is over at its date, however late a hub that was down comes to say so: nothing after it is endorsed.
    private static Card Over(Card card, CardState state, string why, DateTimeOffset now) =>
        card with
        {
            State = state,
            EndedAt = now < card.Until ? now : card.Until,
            Why = why.Length > 0 ? why : null,
        };

    private static FlowNotice NoticeOf(Card card, FlowEvent outcome) =>
        new(Flow.Card, outcome, card.HostName, $"/card/{card.Id}");

    private static Approval ApprovalOf(Card card) =>
        new(Flow.Card, TransferRefusals.Hands)
        {
            Concerned = [card.Member],
            Officer = actor => Gives(actor, card) ? null : TransferRefusals.Hands,
        };

    private static bool Gives(Actor actor, Card card) =>
        TransferRights.Holds(actor, card.Home) || TransferRights.Holds(actor, card.Desk);

    private string MonthOf(DateTimeOffset at) => MonthOf(calendar.DateOf(at));

    private static string MonthOf(DateOnly day) => day.ToString("yyyy-MM", CultureInfo.InvariantCulture);

    internal Task<Card?> Find(string id, CancellationToken cancellation = default) =>
        database.First<Card>(Select($"where id = {id}"), cancellation);

    private static Sql Desk => Flow.Card.DeskOf($"card.home", $"card.member");

    private static Sql WithGroups(string[] nodes) =>
        $"select id from node where id in {nodes} or (parent in {nodes} and kind = 'Group')";

    // A stored card may name a 党小组 as its home, where nobody could give it.
    private static Sql Select(Sql which) =>
        $"""
            select id, member, member_name, {BranchOfGroup.IdOf($"card.home")} as home,
                coalesce((select b.name from node g join node b on b.id = g.parent
                    where g.id = card.home and g.kind = 'Group'), home_name) as home_name,
                host, host_name, note, asked_at, until, state, version, since, given_name, ended_at, why, {Desk} as desk
                from card {which}
            """;

    [method: ExplicitConstructor]
    private sealed record HeldRow(DateTimeOffset At, long Attended);
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
internal static class CardActions
{
    public const string AskCard = "card.AskCard";
    public const string EndCard = "card.EndCard";
    public const string EnterDues = "card.EnterDues";
    public const string RemoveDues = "card.RemoveDues";
    public const string GiveCard = "card.GiveCard";
    public const string Over = "card.over";
}
