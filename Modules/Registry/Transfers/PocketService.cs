using System.Globalization;
using System.Text.Json.Serialization;
using Platform.Storage.Queries;

namespace Modules.Registry;

/// <summary>Somebody whose relation is not registered here.</summary>
/// <param name="Member">Absent, as the name is, where the reader may not know who it is.</param>
/// <param name="Since">When the relation stopped being registered, or the member came onto a roster without it.</param>
/// <param name="InBranch">Otherwise an invitation has to name a branch.</param>
/// <param name="Namesake">Perhaps one person with somebody of the same name and phone.</param>
[method: ExplicitConstructor]
public sealed record PocketLine(
    string? Member,
    [property: NameOf("Member", At = "Path", Also = ["Namesake"])] string? Name,
    Category Category,
    Relation Relation,
    string NodeName,
    [property: JsonIgnore] string Path,
    DateTimeOffset Since,
    bool InBranch,
    bool Namesake
)
{
    public int Days { get; init; }

    /// <summary>The running or expired case, where the reader may open it.</summary>
    public string? Transfer { get; init; }
    public TransferState? State { get; init; }

    /// <summary>What the hub knows of the letter, with the two that follow.</summary>
    public string? LetterNumber { get; init; }
    public DateTimeOffset? IssuedAt { get; init; }
    public DateTimeOffset? LetterUntil { get; init; }

    /// <summary>How often somebody went to see the member, and when last.</summary>
    public long Sought { get; init; }
    public DateTimeOffset? SoughtAt { get; init; }

    /// <summary>Who that was, and in which way.</summary>
    public string? SoughtBy { get; init; }
    public OutreachMethod? Way { get; init; }

    /// <summary>Before this moment nobody may invite or visit the member again; absent once it has passed.</summary>
    public DateTimeOffset? RestsUntil { get; init; }

    /// <summary>What the member said to the latest invitation, and the place that they named.</summary>
    public InvitationAnswer? Answer { get; init; }
    public string? AnswerPlace { get; init; }
}

/// <summary>A page of them, longest first; <paramref name="Next"/> is the <c>after</c> of the next page, absent at the end.</summary>
public sealed record PocketPage(PocketLine[] Lines, string? Next);

/// <summary>A letter that was issued and not presented.</summary>
/// <param name="Id">Of the case; absent, as the name is, where the reader may not know who it is.</param>
[method: ExplicitConstructor]
public sealed record PocketLetter(
    string? Id,
    [property: JsonIgnore] string Member,
    string? MemberName,
    [property: JsonIgnore] string Path,
    [property: JsonIgnore] string? SourceOffice,
    string SourceName,
    string TargetName,
    TransferState State,
    DateTimeOffset IssuedAt,
    DateTimeOffset? LetterUntil,
    long Sought,
    DateTimeOffset? SoughtAt
)
{
    public int Days { get; init; }
}

/// <summary>Figures of a subtree.</summary>
/// <param name="Counts">
/// Letters not presented for 30, 60 and 90 days and more; each stands in the last that fits.
/// </param>
/// <param name="Visits">How often somebody was sought.</param>
/// <param name="Returned">Members who were sought and whose relation was taken in afterwards.</param>
/// <param name="Elsewhere">Members whose relation is elsewhere now, by relation: the sums of the statistics.</param>
/// <param name="NeverStarted">Those of them who never began a transfer.</param>
/// <param name="LongAway">Those of these who have been here for six months and longer.</param>
/// <param name="Converted">Members who became registered by a transfer.</param>
public sealed record PocketFigures(
    int[] Counts,
    long Visits,
    long Returned,
    IReadOnlyDictionary<Relation, long> Elsewhere,
    long NeverStarted,
    long LongAway,
    long Converted,
    Ratio FoundAgain,
    DateTimeOffset At
);

/// <summary>
/// Party members whose relation is not registered (B5): the letter is in a pocket, temporary, or nobody knows where it is.
/// With them the letters that the hub issued, and the outreach.
/// </summary>
public sealed class PocketService(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    NameRule names,
    ShownPeople shown,
    TransferQueries transfers,
    FoundAgain found,
    DistrictTotals districts
) : IFeature, ITallies
{
    public const int PageSize = 50;
    public static readonly Relation[] Relations = [Relation.Pocket, Relation.TemporaryLetter, Relation.Unknown];

    /// <summary>
    /// Days since the issue after which a letter that nobody presented stands on the list, and again.
    /// </summary>
    public static readonly int[] LetterDays = [30, 60, 90];

    /// <summary>Days away from which a transfer that never began is counted: six months.</summary>
    private const int LongAwayDays = 180;

    /// <summary>Somebody on the list was sought, and there is no case to note it on.</summary>
    public Task<Refusal?> Seek(Actor actor, string member, ReachOut request) =>
        commands.Run(actor.Member, request.RequestId, $"{member}/outreach", async now =>
        {
            if (
                await organisation.Standing(member, default) is not { } standing
                || await organisation.Node(standing.Node, default) is not { } node
                || !TransferRights.Covers(actor, node.Path)
                || !await names.Shows(actor, member)
            )
            {
                return CommonRefusals.NotFound;
            }

            var note = Texts.Optional(() => request.Note);
            return request.Way is not { } way || !Enum.IsDefined(way) || way == OutreachMethod.Invitation
                    ? CommonRefusals.Invalid
                : note is null ? TransferRefusals.Text
                : !Rights.IsPartyMember(standing.Category) || !Relations.Contains(standing.Relation)
                    ? TransferRefusals.Pocket
                : await transfers.WasSoughtLately(member, now) ? TransferRefusals.PocketSoon
                : new Changes()
                    .Must(Sought(actor, request.RequestId!, way, note, null, member, node.Id, now))
                    .Audit(TransferActions.Sought, member, $"{standing.Relation}");
        });

    /// <param name="transfer">Null where no case is open.</param>
    public static Sql Sought(
        Actor actor,
        string request,
        OutreachMethod way,
        string note,
        string? transfer,
        string member,
        string node,
        DateTimeOffset at,
        string? target = null
    ) =>
        $"""
            insert into outreach (id, transfer, member, node, way, note, made_by, made_by_name, at, counts_until,
                target)
            select {actor.Member
                + "/"
                + request}, {transfer}, {member}, {node}, {way}, {note}, {actor.Member}, {actor.Name},
                {at}, {at.AddMonths(TransferLimits.FoundWithinMonths)}, {target}
            where not exists ({SoughtLately(member, at)})
            """;

    internal static Sql SoughtLately(string member, DateTimeOffset now) =>
        $"select 1 from outreach where member = {member} and at > {now.AddDays(-TransferLimits.SoughtEveryDays)}";

    /// <summary>Of a member <c>m</c>. The relations stand as in the index of these members.</summary>
    internal static Sql IsAway =>
        $"m.relation in ('TemporaryLetter', 'Pocket', 'Unknown') and m.category in ('Full', 'Probationary', 'Disciplined')";

    public static Sql WasListed(Sql at) => $"{IsAway} and coalesce(m.away_since, m.created_at) <= {at}";

    /// <summary>A page of the subtree, as the reader may see it.</summary>
    /// <param name="relation">Null: all three.</param>
    public async Task<PocketPage> People(
        Actor reader,
        string path,
        Relation? relation,
        string? after,
        DateTimeOffset now,
        int count = PageSize,
        CancellationToken cancellation = default
    )
    {
        var cut = after?.IndexOf('_', StringComparison.Ordinal) ?? -1;
        var since =
            cut > 0 && long.TryParse(after.AsSpan(0, cut), NumberStyles.None, CultureInfo.InvariantCulture, out var ms)
                ? ms
                : 0;
        var (name, last) = ($"{relation}", after?[(cut + 1)..] ?? "");
        // A large subtree is read along the index of those who are away, which ends with the page; a small one by its rosters.
        var order = await districts.IsWide(path, cancellation)
            ? (Sql)$"member m cross join node n"
            : $"node n cross join member m";
        Sql away = $"coalesce(m.away_since, m.created_at)";
        var people = await database.Query<PocketLine>(
            $"""
            select m.id as member, m.name, m.category, m.relation, m.node_name, m.path, m.since, m.in_branch,
                case when exists (select 1 {Namesakes.Others(path)}) then 1 else 0 end as namesake
            from (
                select m.id, m.name, m.phone, m.category, m.relation, {BranchOfGroup.PlaceName(
                $"n"
            )} as node_name, n.path, {away} as since,
                    case when n.kind in ('Branch', 'JointBranch', 'Group') then 1 else 0 end as in_branch
                from {order}
                where n.id = m.node and {Subtree.Below(path)} and {IsAway} and ({name} = '' or m.relation = {name})
                    and {away} >= {since} and ({away} > {since} or m.id > {last})
                order by {away}, m.id limit {count}) m
            order by m.since, m.id
            """,
            cancellation
        );
        if (people.Count == 0)
        {
            return new PocketPage([], null);
        }

        string[] members = [.. people.Select(static person => person.Member!)];
        // A draft is nobody's but the member's. The latest case of each counts.
        var cases = (
            await database.Query<CaseRow>(
                $"""
                select x.member, t.id, t.state, s.path as source_path, g.path as target_path, t.letter_number,
                    t.issued_at, t.letter_until
                from transfer_member x join transfer t on t.id = x.transfer left join node s on s.id = t.source
                    left join node g on g.id = t.target
                where x.member in {members} and t.submitted_at is not null and (x.running = 1 or t.state = 'Expired')
                    order by t.opened_at desc
                """,
                cancellation
            )
        ).ToLookup(static row => row.Member);
        var visits = (
            await database.Query<VisitRow>(
                $"select member, at, made_by_name, way, answer, note from outreach where member in {members} order by at desc",
                cancellation
            )
        ).ToLookup(static row => row.Member);
        return new PocketPage(
            [.. (await shown.To(new ListReader(reader), people)).Select(View)],
            people.Count == count ? $"{people[^1].Since.Ms()}_{people[^1].Member}" : null
        );

        PocketLine View(PocketLine person)
        {
            var line = person with { Days = DaysOf(person.Since, now) };
            if (person.Member is null)
            {
                return line;
            }

            var it = cases[person.Member!].FirstOrDefault();
            var sought = visits[person.Member!].ToList();
            var (visit, invitation) = (
                sought.FirstOrDefault(),
                sought.Find(static row => row.Way == OutreachMethod.Invitation)
            );
            var rests = visit?.At.AddDays(TransferLimits.SoughtEveryDays);
            var opens = new[] { it?.SourcePath, it?.TargetPath }
                .OfType<string>()
                .Any(path => TransferRights.Covers(reader, path));
            return line with
            {
                Transfer = opens ? it!.Id : null,
                State = it?.State,
                LetterNumber = it?.LetterNumber,
                IssuedAt = it?.IssuedAt,
                LetterUntil = it?.LetterUntil,
                Sought = sought.Count,
                SoughtAt = visit?.At,
                SoughtBy = visit?.MadeByName,
                Way = visit?.Way,
                RestsUntil = rests > now ? rests : null,
                Answer = invitation?.Answer,
                AnswerPlace = invitation?.Note is { Length: > 0 } place ? place : null,
            };
        }
    }

    /// <summary>
    /// Letters that the hub issued and nobody presented, the oldest first, as the reader may see them.
    /// </summary>
    public async Task<PocketLetter[]> Letters(
        Actor reader,
        string path,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var order = await districts.IsWide(path, cancellation)
            ? (Sql)$"transfer t cross join node s"
            : $"node s cross join transfer t";
        var letters = await database.Query<PocketLetter>(
            $"""
            select t.id, t.member, t.member_name, s.path, t.source_office, t.source_name, t.target_name, t.state,
                t.issued_at, t.letter_until,
                (select count(*) from outreach o where o.transfer = t.id) as sought,
                (select max(o.at) from outreach o where o.transfer = t.id) as sought_at
            from {order} where {OpenLetters(path)} order by t.issued_at, t.id limit {Paging.Max}
            """,
            cancellation
        );
        var withheld = await names.Withheld(
            new ListReader(reader),
            letters.Select(static it => new Listed(it.Member, it.Path))
        );
        return
        [
            .. letters
                .Select(letter => letter with { Days = DaysOf(letter.IssuedAt, now) })
                .Select(letter =>
                    // Who issued the letter has the case before them anyway.
                    TransferRights.Holds(reader, letter.SourceOffice)
                    || !withheld.Contains(new Listed(letter.Member, letter.Path))
                        ? letter
                        : letter with
                        {
                            Id = null,
                            MemberName = null,
                        }
                ),
        ];
    }

    public async Task<PocketFigures> Figures(string path, CancellationToken cancellation = default)
    {
        var tallied = await districts.Read(path, Tally, cancellation);
        PocketTally[] parts = [.. tallied.Counts];
        return new PocketFigures(
            [.. LetterDays.Select((_, bar) => parts.Sum(it => it.Letters[bar]))],
            parts.Sum(static it => it.Sums.Visits),
            parts.Sum(static it => it.Sums.Returned),
            parts
                .SelectMany(static it => it.Elsewhere)
                .GroupBy(static it => it.Relation)
                .ToDictionary(static same => same.Key, static same => same.Sum(static it => it.People)),
            parts.Sum(static it => it.Elsewhere.Sum(static row => row.Never)),
            parts.Sum(static it => it.Elsewhere.Sum(static row => row.LongAway)),
            parts.Sum(static it => it.Sums.Converted),
            await found.Ever(path, cancellation),
            tallied.AsOf
        );
    }

    IEnumerable<Tally> ITallies.Ready(DateOnly today) => [Tally];

    private Tally<PocketTally> Tally => new("pockets", Count);

    private async Task<PocketTally> Count(Stretch stretch, DateTimeOffset now)
    {
        var (path, end) = stretch;
        var counts = new int[LetterDays.Length];
        foreach (
            var at in await database.Query<long>(
                $"select t.issued_at from node s cross join transfer t where {OpenLetters(stretch)}"
            )
        )
        {
            var bar = Array.FindLastIndex(LetterDays, limit => (now - at.Moment()).TotalDays >= limit);
            if (bar >= 0)
            {
                counts[bar]++;
            }
        }

        var elsewhere = await database.Query<ElsewhereRow>(
            $"""
            {Away(stretch)}
            select a.relation, count(*) as people, cast(sum(case when t.member is null then 1
                else 0 end) as bigint) as never,
                cast(sum(case when t.member is null
                and a.since <= {now.AddDays(-LongAwayDays)} then 1 else 0 end) as bigint) as long_away
            from away a left join (select distinct member from transfer_member) t on t.member = a.member
                group by a.relation
            """
        );
        var sums = await database.First<SumsRow>(
            $"""
            select (select count(*) from outreach o join node s on s.id = o.node where s.path >= {path}
                and s.path < {end}) as visits,
                (select count(distinct o.member) from outreach o join node s on s.id = o.node
                    where s.path >= {path} and s.path < {end} and exists (
                        select 1 from transfer_member m join transfer t on t.id = m.transfer where m.member = o.member
                            and t.received_at >= o.at)) as returned,
                (select count(*) from transfer t join node n on n.id = t.target
                    where n.path >= {path} and n.path < {end} and t.kind = 'In'
                        and t.accepted_at is not null) as converted
            """
        );
        return new PocketTally(counts, elsewhere, sums!);
    }

    /// <summary>Members of a subtree whose relation is elsewhere, as the statistics count them.</summary>
    private static Sql Away(Stretch stretch) =>
        $"""
            with away as (
                select m.id as member, m.relation, coalesce(m.away_since, m.created_at) as since
                from node n cross join member m where {Subtree.Below(stretch)} and m.node = n.id and {IsAway})
            """;

    // An expired letter stays on the list until its member begins anew.
    private static Sql OpenLetters(Stretch stretch) =>
        $"""
            s.id = t.source and s.path >= {stretch.From} and s.path < {stretch.To} and t.member is not null
                and t.issued_at is not null and t.received_at is null
                and (t.state = 'InTransit' or (t.state = 'Expired' and not exists (
                    select 1 from transfer later where later.member = t.member and later.opened_at > t.opened_at)))
            """;

    private static int DaysOf(DateTimeOffset since, DateTimeOffset now) => (int)(now - since).TotalDays;

    private sealed record PocketTally(int[] Letters, IReadOnlyList<ElsewhereRow> Elsewhere, SumsRow Sums);

    /// <summary>Paths: of the branches that the hub knows.</summary>
    [method: ExplicitConstructor]
    private sealed record CaseRow(
        string Member,
        string Id,
        TransferState State,
        string? SourcePath,
        string? TargetPath,
        string? LetterNumber,
        DateTimeOffset? IssuedAt,
        DateTimeOffset? LetterUntil
    );

    [method: ExplicitConstructor]
    private sealed record VisitRow(
        string Member,
        DateTimeOffset At,
        string MadeByName,
        OutreachMethod Way,
        InvitationAnswer? Answer,
        string Note
    );

    [method: ExplicitConstructor]
    private sealed record ElsewhereRow(Relation Relation, long People, long Never, long LongAway);

    [method: ExplicitConstructor]
    private sealed record SumsRow(long Visits, long Returned, long Converted);
}
