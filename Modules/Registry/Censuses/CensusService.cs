using System.Buffers.Text;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Serialization;
using Microsoft.Extensions.Caching.Memory;
using Platform.Notifications;
using Platform.Storage.Queries;

namespace Modules.Registry;

/// <summary>What an answer rests on. The names are stored; never rename one.</summary>
public enum CensusEvidence
{
    /// <summary>本人说明: the member's own word.</summary>
    Statement,

    /// <summary>介绍信</summary>
    Letter,

    /// <summary>活动证</summary>
    ActivityCard,

    /// <summary>党费收据</summary>
    DuesReceipt,

    /// <summary>组织核实: an officer has looked it up.</summary>
    Verified,
}

/// <summary>Which lines a list shows.</summary>
public enum CensusList
{
    Unanswered,
    Conflicts,
    All,
}

/// <summary>Asks all Party members of a subtree where their formal relation is.</summary>
/// <param name="Id"><c>c-</c> and 22 signs, chosen by the sender: the same again answers the same.</param>
public sealed record OpenCensus(string? Id, string? Node, [Text(60)] string? Title, long ClosesAt);

/// <summary>Answers for oneself, or as an officer for a member; the last answer counts.</summary>
/// <param name="Member">Absent for oneself. A member whose name is withheld goes by the key that the list told.</param>
public sealed record AnswerCensus(
    [property: JsonRequired] Relation Answer,
    CensusEvidence? Evidence = null,
    string? Member = null
);

/// <summary>Writes the answers of these members into the register, as the officer has decided.</summary>
public sealed record ApplyCensus(string? RequestId, string[]? Members);

/// <summary>A census; times are Unix milliseconds.</summary>
/// <param name="Path">The node's path at the opening.</param>
/// <param name="ClosesAt">No answer is taken from then on; an officer closes it then or before.</param>
[method: ExplicitConstructor]
public sealed record Census(
    string Id,
    string Node,
    [property: JsonIgnore] string Path,
    string Title,
    [property: JsonIgnore] string OpenedBy,
    long OpenedAt,
    long ClosesAt,
    long? ClosedAt
)
{
    public bool Takes(DateTimeOffset now) => ClosedAt is null && now.ToUnixTimeMilliseconds() < ClosesAt;
}

/// <summary>A census that asks a member, with the member's own line.</summary>
/// <param name="Register">What the register said at the opening.</param>
/// <param name="New">The member has seen it on no device.</param>
public sealed record OwnCensus(
    Census Census,
    string NodeName,
    Relation Register,
    Relation? Answer,
    CensusEvidence? Evidence,
    bool New
);

/// <summary>One member in a census, for officers.</summary>
[method: ExplicitConstructor]
public sealed record CensusLine(
    string Member,
    [property: NameOf("Member", At = "Path", KeepsId = true)] string Name,
    string NodeName,
    [property: JsonIgnore] string Path,
    Category Category,
    Relation Register,
    Relation? Answer,
    CensusEvidence? Evidence,
    bool ByOfficer,
    bool Applied
);

/// <summary>Members of one category and register entry who gave one answer; absent: none yet.</summary>
public sealed record CensusCell(Category Category, Relation Register, Relation? Answer, long Count);

/// <summary>How far a node right below is.</summary>
public sealed record CensusPart(string Id, string Name, long Headcount, long Answered);

/// <summary>
/// A census as one officer may see it, in one subtree. <paramref name="Decides"/>: may close it and correct the
/// register.
/// </summary>
public sealed record CensusPlace(Census Census, NodeRow Node, bool Decides);

/// <summary>
/// Censuses: all Party members of a subtree are asked where their formal relation is, and officers write the answers into
/// the register. Who is asked is frozen at the opening.
/// </summary>
public sealed class CensusService(
    CommandRunner commands,
    CommandStore done,
    HubDatabase database,
    IOrganisationStore organisation,
    IGrainFactory grains,
    TimeProvider clock
) : IFeature, IWorklistSource, IDisposable
{
    public const int MaxApply = 200;
    internal const string Kind = "census";
    private const string KeyPrefix = "x-";

    /// <summary>
    /// Phones ring for so many members in a second: a whole province does not open its pages at once.
    /// </summary>
    private const int RingsPerSecond = 200;
    private static readonly TimeSpan Shortest = TimeSpan.FromHours(1);
    private static readonly TimeSpan Longest = TimeSpan.FromDays(90);

    /// <summary>Officers told at once of an opening.</summary>
    private const int OfficersPage = 500;

    /// <summary>To count a large census is a second's work: many who watch share one reading of this age.</summary>
    private static readonly TimeSpan SharedFor = TimeSpan.FromSeconds(3);
    private const int Large = 10_000;
    private readonly MemoryCache _shared = new(new MemoryCacheOptions());

    public async Task<Refusal?> Open(Actor actor, NodeRow node, OpenCensus request)
    {
        var (now, title) = (clock.Now(), Texts.Required(() => request.Title));
        if (Rights.AuthorizeOfficer(actor, node.Path) is { } refusal)
        {
            return refusal;
        }

        if (await Find(request.Id) is { } there)
        {
            await done.FindAndCompare(actor.Member, CommandWrite.CreationId(there.Id));
            return there.OpenedBy == actor.Member && there.Node == node.Id && there.Title == title
                ? null
                : CommonRefusals.Conflict;
        }

        if (
            request.Id is not { Length: 24 } id
            || !id.StartsWith("c-", StringComparison.Ordinal)
            || !RequestId.IsValid(id)
            || !Moments.Is(request.ClosesAt)
        )
        {
            return CommonRefusals.Invalid;
        }

        if (title is null)
        {
            return CensusRefusals.Title;
        }

        var closesAt = DateTimeOffset.FromUnixTimeMilliseconds(request.ClosesAt);
        if (!MayCloseAt(closesAt, now))
        {
            return CensusRefusals.ClosesAt;
        }

        // On record before it is there: an entry without a census harms nobody.
        if (await commands.Run(new Changes().Audit(CensusActions.Opened, id, node.Id), actor.Member) is { } lost)
        {
            return lost;
        }

        var census = new Census(id, node.Id, node.Path, title, actor.Member, now.Ms(), request.ClosesAt, null);
        if (!await Freeze(census, CommandWrite.InsertCreation(actor.Member, now, id)))
        {
            await done.FindAndCompare(actor.Member, CommandWrite.CreationId(id));
        }

        grains.GetGrain<IBranchGrain>(node.Id).QueueNotice(new Notice(Kind, id)).Ignore();
        NotifyOfficers(node.Path, id, now).Ignore();
        return null;
    }

    /// <param name="member">Whose answer it is: the actor's own, or of a member below their office.</param>
    public async Task<Refusal?> Answer(Actor actor, string id, string member, AnswerCensus request)
    {
        if (!RequestId.IsValid(member))
        {
            return CommonRefusals.Invalid;
        }

        var own = member == actor.Member;
        var evidence = request.Evidence ?? (own ? CensusEvidence.Statement : CensusEvidence.Verified);
        if (
            await Find(id) is not { } census
            || await database.First<string>($"select member from census_line where census = {id} and member = {member}")
                is null
            || (
                !own
                && (
                    await organisation.Actor(member, default) is not { } person
                    || Rights.AuthorizeOfficer(actor, person.Path) is not null
                )
            )
        )
        {
            return CommonRefusals.NotFound;
        }

        var now = clock.Now();
        if (
            !Enum.IsDefined(request.Answer)
            || !Enum.IsDefined(evidence)
            || (own && evidence == CensusEvidence.Verified)
        )
        {
            return CommonRefusals.Invalid;
        }

        if (!census.Takes(now))
        {
            return CensusRefusals.Closed;
        }

        var changes = new Changes()
            .Must(
                $"""
                update census_line set answer = {request.Answer}, evidence = {evidence}, answered_by = {actor.Member},
                    answered_at = {now}
                where census = {id} and member = {member} and exists (select 1 from census c
                    where c.id = {id} and c.closed_at is null)
                """
            )
            // The branch page tells its watchers at most once a second, however many answer.
            .NotifyPage(census.Node, Kind, id);
        return await commands.Run(own ? changes : changes.Audit(CensusActions.Filled, member, id), actor.Member);
    }

    /// <summary>Ends it; to close a closed one changes nothing.</summary>
    public async Task<Refusal?> Close(Actor actor, string id) =>
        await Find(id) is not { } census ? CommonRefusals.NotFound
        : Rights.AuthorizeOfficer(actor, census.Path) is { } refusal ? refusal
        : census.ClosedAt is not null ? null
        : await commands.Run(
            new Changes()
                .Must(
                    $"update census set closed_by = {actor.Member}, closed_at = {clock.Now()} where id = {id} and closed_at is null"
                )
                .Audit(CensusActions.Closed, id, census.Node)
                .NotifyPage(census.Node, Kind, id),
            actor.Member
        );

    /// <summary>
    /// Answers how many register entries are now what the member answered. Who has moved away, or is right already, is
    /// left as they are.
    /// </summary>
    public Task<CommandOutcome> Apply(Actor actor, string id, ApplyCensus request) =>
        commands.RunFor(actor.Member, request.RequestId, id, async now =>
        {
            var census = await Find(id);
            var refusal = census is null
                ? CommonRefusals.NotFound
                : Rights.AuthorizeOfficer(actor, census.Path)
                    ?? (
                        request.Members is null ? CommonRefusals.Invalid
                        : request.Members.Length is 0 or > MaxApply || !request.Members.All(RequestId.IsValid)
                            ? CensusRefusals.Choice
                        : census.ClosedAt is null ? CensusRefusals.Open
                        : null
                    );
            if (refusal is not null)
            {
                return refusal;
            }

            var members = await MembersOf(id, request.Members!);
            var lines = await database.Query<AnsweredRow>(
                $"""
                select member, answer from census_line
                where census = {id} and member in {members} and applied_at is null and answer <> relation
                    order by member
                """
            );
            var (changes, applied) = (new Changes().NotifyPage(census!.Node, Kind, id), 0);
            foreach (var (member, answer) in lines)
            {
                if (
                    await organisation.Standing(member, default) is not { } standing
                    || await organisation.Node(standing.Node, default) is not { } node
                    || !node.Path.StartsWith(census.Path, StringComparison.Ordinal)
                    // Who is registered votes: to give or take that is for an office above the branch, and never one's own, as in any correction.
                    || (
                        (answer == Relation.Registered || standing.Relation == Relation.Registered)
                        && DataRights.AuthorizeCorrection(actor, member, node.Kind, node.Path, standing: true)
                            is not null
                    )
                )
                {
                    continue;
                }

                applied++;
                changes.Must(
                    $"update census_line set applied_at = {now} where census = {id} and member = {member} and applied_at is null"
                );
                if (standing.Relation != answer)
                {
                    changes
                        .Write(
                            new StandingChange(
                                member,
                                standing.Version,
                                standing.Node,
                                standing.Category,
                                answer,
                                now,
                                "census",
                                id,
                                actor.Member
                            )
                        )
                        .Audit(CensusActions.Applied, member, id)
                        .Push(member, "standing", member);
                }
            }

            return changes.Answer(applied.ToString(CultureInfo.InvariantCulture));
        });

    /// <summary>
    /// Officers see a census in the subtree that is theirs: those of its node all of it, those of a node below that node's
    /// part. For everyone else it is not there, apart from one's own line.
    /// </summary>
    /// <param name="node">Null: the census's own.</param>
    public async Task<CensusPlace?> Place(Actor actor, string id, string? node, CancellationToken cancellation) =>
        await Find(id, cancellation) is { } census
        && (string.IsNullOrEmpty(node) || RequestId.IsValid(node))
        && await organisation.Node(string.IsNullOrEmpty(node) ? census.Node : node, cancellation) is { } row
        && row.Path.StartsWith(census.Path, StringComparison.Ordinal)
        && Rights.AuthorizeOfficer(actor, row.Path) is null
            ? new CensusPlace(census, row, Rights.AuthorizeOfficer(actor, census.Path) is null)
            : null;

    public async Task<Census?> Find(string? id, CancellationToken cancellation = default) =>
        RequestId.IsValid(id) ? await database.First<Census>($"{Columns} where id = {id}", cancellation) : null;

    /// <summary>
    /// Censuses that reach into the node's subtree: its own, those of nodes below and of nodes above.
    /// </summary>
    public Task<IReadOnlyList<Census>> OfNode(string path, CancellationToken cancellation) =>
        database.Query<Census>(
            $"""
            {Columns} where (path >= {path} and path < {Paths.End(path)}) or substr({path}, 1, length(path)) = path
            order by opened_at desc, id limit {Paging.Default}
            """,
            cancellation
        );

    /// <summary>Censuses that wait for the member's answer, or hold one that may still be changed.</summary>
    public async Task<OwnCensus[]> Own(string member, CancellationToken cancellation) =>
        [
            .. (
                await database.Query<OwnRow>(
                    $"""
                    select c.id, c.node, c.path, c.title, c.opened_by, c.opened_at, c.closes_at, n.name as node_name,
                        l.relation as register, l.answer, l.evidence,
                        case when exists (select 1 from inbox i where i.member = l.member and i.place = c.id
                            and i.read_at is null) then 1 else 0 end as new
                    from census_line l join census c on c.id = l.census join node n on n.id = c.node
                    where l.member = {member} and c.closed_at is null and c.closes_at > {clock.Now()}
                    order by c.closes_at, c.id limit {Paging.Default}
                    """,
                    cancellation
                )
            ).Select(static row => row.Own),
        ];

    /// <summary>A census of the officer's node or of one above it asks the node's members too.</summary>
    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        string[] line =
        [
            .. officer
                .Offices.Where(o => Rights.AuthorizeOfficer(officer, o.Path) is null)
                .SelectMany(static o => NodePaths.Upwards(o.Path))
                .Distinct(),
        ];
        return (
            await database.Query<Census>(
                $"""
                {Columns} where closed_at is null and closes_at > {now} and node in {line}
                    order by closes_at, id limit {Paging.Default}
                """,
                cancellation
            )
        ).Select(static it => new WorkItem(
            WorkItemKind.Census,
            it.Id,
            it.Title,
            it.OpenedAt.Moment(),
            it.ClosesAt.Moment()
        ));
    }

    public Task<IReadOnlyList<CensusLine>> Lines(
        CensusPlace place,
        CensusList list,
        int skip,
        CancellationToken cancellation
    )
    {
        Sql chosen = list switch
        {
            CensusList.Unanswered => $"and l.answer is null",
            CensusList.Conflicts => $"and l.answer <> l.relation",
            _ => $"",
        };
        return database.Query<CensusLine>(
            $"""
            select l.member, m.name, n.name as node_name, n.path, l.category, l.relation as register, l.answer,
                l.evidence,
                case when l.answered_by <> l.member then 1 else 0 end as by_officer, case when l.applied_at is null
                    then 0 else 1 end as applied
            from census_line l join member m on m.id = l.member join node n on n.id = l.node
            where l.census = {place.Census.Id} and n.path >= {place.Node.Path}
                and n.path < {Paths.End(place.Node.Path)} {chosen}
            order by l.member limit {Paging.Default} offset {skip}
            """,
            cancellation
        );
    }

    /// <summary>
    /// The lines of one subtree, counted, and how far the nodes right below are. At the census's own node the
    /// lines add up to everyone who was asked, including those who have moved away.
    /// </summary>
    public async Task<(CensusCell[] Cells, CensusPart[] Parts)> Counts(
        CensusPlace place,
        CancellationToken cancellation = default
    )
    {
        var (census, node) = (place.Census.Id, place.Node.Id);
        if (!_shared.TryGetValue((census, node), out IReadOnlyList<CountRow>? counts) || counts is null)
        {
            var path = node == place.Census.Node ? "/" : place.Node.Path;
            counts = await database.Query<CountRow>(
                $"""
                select c.id, c.name, l.category, l.relation as register, l.answer,
                    cast(sum(l.members) as bigint) as members
                from (
                    select node, category, relation, answer, count(*) as members
                    from census_line where census = {census} group by node, category, relation, answer
                ) l
                join node n on n.id = l.node and n.path >= {path} and n.path < {Paths.End(path)}
                left join node c on c.parent = {node} and c.dissolved_at is null
                    and n.path >= c.path and n.path < substr(c.path, 1, length(c.path) - 1) || '0'
                group by c.id, c.name, l.category, l.relation, l.answer
                order by c.name, c.id
                """,
                cancellation
            );
            if (counts.Sum(static row => row.Members) > Large)
            {
                _shared.Set((census, node), counts, SharedFor);
            }
        }

        return (
            [
                .. counts
                    .GroupBy(static row => (row.Category, row.Register, row.Answer))
                    .OrderBy(static cell => cell.Key)
                    .Select(static cell => new CensusCell(
                        cell.Key.Category,
                        cell.Key.Register,
                        cell.Key.Answer,
                        cell.Sum(static row => row.Members)
                    )),
            ],
            [
                .. counts
                    .Where(static row => row.Id is not null)
                    .GroupBy(static row => (row.Id, row.Name))
                    .Select(static part => new CensusPart(
                        part.Key.Id!,
                        part.Key.Name!,
                        part.Sum(static row => row.Members),
                        part.Where(static row => row.Answer is not null).Sum(static row => row.Members)
                    )),
            ]
        );
    }

    /// <summary>
    /// Stands for a member whose name is withheld: it says which line is meant, and nothing outside this census.
    /// </summary>
    public static string KeyOf(string census, string member) =>
        KeyPrefix + Base64Url.EncodeToString(SHA256.HashData(Encoding.UTF8.GetBytes($"{census}/{member}")));

    /// <summary>The members of lines that an officer chose, of whom some may have been told as keys only.</summary>
    public async Task<string[]> MembersOf(string census, string[] chosen)
    {
        if (!Array.Exists(chosen, static one => one.StartsWith(KeyPrefix, StringComparison.Ordinal)))
        {
            return chosen;
        }

        var members = (
            await database.Query<string>($"select member from census_line where census = {census}")
        ).ToDictionary(member => KeyOf(census, member), StringComparer.Ordinal);
        return Array.ConvertAll(chosen, one => members.GetValueOrDefault(one, one));
    }

    public void Dispose() => _shared.Dispose();

    internal static bool MayCloseAt(DateTimeOffset end, DateTimeOffset now) =>
        end >= now + Shortest && end <= now + Longest;

    private static Sql Columns =>
        $"select id, node, path, title, opened_by, opened_at, closes_at, closed_at from census";

    // Beside the journal, for a province is a second's work: other commands do not wait for it, unless on SQLite.
    private Task<bool> Freeze(Census census, Sql command) =>
        database.WriteAsync(
            async (_, transaction) =>
            {
                var made = await transaction.Execute(
                    $"""
                    insert into census (id, node, path, title, opened_by, opened_at, closes_at)
                    values ({census.Id}, {census.Node}, {census.Path}, {census.Title}, {census.OpenedBy},
                        {census.OpenedAt}, {census.ClosesAt})
                    on conflict (id) do nothing
                    """
                );
                if (made == 0)
                {
                    return false;
                }

                await transaction.Execute(command);
                await transaction.Execute(
                    $"""
                    insert into census_line (census, member, node, category, relation)
                    select {census.Id}, m.id, m.node, m.category, m.relation
                    from member m join node n on n.id = m.node
                    where n.path >= {census.Path} and n.path < {Paths.End(census.Path)} and n.dissolved_at is null
                        and m.category in ('Full', 'Probationary', 'Disciplined')
                    """
                );
                Sql members = $"select member from census_line where census = {census.Id}";
                Sql turn =
                    $"{census.OpenedAt.Moment() + Escalation.SoonAfter} + (row_number() over (order by whom.member) - 1) / {RingsPerSecond} * 1000";
                await transaction.Execute(
                    InboxLines.Add(members, census.Id, Urgency.Soon, census.Id, census.OpenedAt.Moment(), turn)
                );
                return true;
            },
            default
        );

    // Page by page and not awaited by who opens: in a province they are many. Who is offline reads it from the desk.
    private async Task NotifyOfficers(string path, string census, DateTimeOffset now)
    {
        string[] roles = [.. Rights.ModeratorRoles.Select(static role => role.ToString())];
        for (var after = ""; ; )
        {
            var page = await database.Query<string>(
                $"""
                select distinct o.member
                from office o join node n on n.id = o.node
                where n.path >= {path} and n.path < {Paths.End(path)} and n.dissolved_at is null and o.role in {roles}
                    and o.since <= {now} and (o.until is null or o.until > {now}) and o.member > {after}
                order by o.member limit {OfficersPage}
                """
            );
            foreach (var member in page)
            {
                grains.Notify(member, new Notice(Kind, census));
            }

            if (page.Count < OfficersPage)
            {
                return;
            }

            after = page[^1];
        }
    }

    [method: ExplicitConstructor]
    private sealed record AnsweredRow(string Member, Relation Answer);

    [method: ExplicitConstructor]
    private sealed record CountRow(
        string? Id,
        string? Name,
        Category Category,
        Relation Register,
        Relation? Answer,
        long Members
    );

    [method: ExplicitConstructor]
    private sealed record OwnRow(
        string Id,
        string Node,
        string Path,
        string Title,
        string OpenedBy,
        long OpenedAt,
        long ClosesAt,
        string NodeName,
        Relation Register,
        Relation? Answer,
        CensusEvidence? Evidence,
        bool New
    )
    {
        public OwnCensus Own =>
            new(
                new Census(Id, Node, Path, Title, OpenedBy, OpenedAt, ClosesAt, null),
                NodeName,
                Register,
                Answer,
                Evidence,
                New
            );
    }
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
internal static class CensusActions
{
    public const string Applied = "census.applied";
    public const string Closed = "census.closed";
    public const string Filled = "census.filled";
    public const string Look = "census.look";
    public const string Opened = "census.opened";
    public const string Reopened = "census.reopened";
}
