using System.Text.Json.Serialization;
using Modules.Study;
using Platform.Storage.Queries;

namespace Modules.Supervision;

/// <summary>The names are stored; never rename one.</summary>
internal enum ResultState
{
    Waiting,
    Confirmed,
    Returned,
}

/// <param name="Node">The unit in whose name an officer enters it; left out, it goes to the member's own branch.</param>
/// <param name="People">Ids of members of that organisation.</param>
internal sealed record EnterResult(
    string? RequestId,
    [Optional] string? Node,
    [Text(500)] string? Title,
    DateOnly? Day,
    [Optional] string[]? People,
    [Optional] string? Link
);

/// <summary>Confirms a result, or returns it with a reason. One that was confirmed by mistake can still be returned.</summary>
internal sealed record DecideResult(
    string? RequestId,
    ResultState? State,
    [Optional, Text(500, Lines = true)] string? Reason
);

[method: ExplicitConstructor]
internal sealed record ResultPerson(
    [property: JsonIgnore] string Result,
    string Member,
    [property: NameOf("Member", Line = WithheldLine.IsDropped)] string Name,
    [property: JsonIgnore] string Path
);

/// <summary>成果</summary>
[method: ExplicitConstructor]
internal sealed record ResultLine(
    string Id,
    string Node,
    string NodeName,
    [property: JsonIgnore] string Path,
    string Title,
    DateOnly Day,
    string Link,
    [property: JsonIgnore] string EnteredBy,
    DateTimeOffset At,
    DateTimeOffset DueAt,
    ResultState State,
    string? DecidedBy,
    string Reason
)
{
    public ResultPerson[] People { get; init; } = [];
}

internal sealed record ResultList(ResultLine[] Lines, bool More);

/// <summary>Results that members and units enter, and that the secretary confirms. They earn no points.</summary>
[PartOf(OptionalPart.Records)]
internal sealed class ResultService(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    HubCalendar calendar,
    WorkingDays workingDays
) : IFeature, IWorklistSource, INodeEnds, IWorklistDeadlines
{
    public const string Notice = "result";
    internal const int ConfirmDays = 5;
    private const int MaxText = 500;
    private const int MaxPeople = 50;
    private const int MaxWaiting = 20;
    private static readonly DateOnly Earliest = new(2000, 1, 1);

    public Task<CommandOutcome> Enter(Actor actor, EnterResult request) =>
        commands.RunFor(actor.Member, request.RequestId, $"result {request.Node} {request.Day:O}", async now =>
        {
            if (await Unit(actor, request.Node) is not { } node)
            {
                return CommonRefusals.NotFound;
            }

            var (id, title, link, people) = (
                Ids.New("rs-"),
                Texts.Required(() => request.Title),
                request.Link?.Trim() ?? "",
                (request.People ?? []).Distinct().ToArray()
            );
            Sql waiting =
                $"select count(*) from result where entered_by = {actor.Member} and state = {ResultState.Waiting}";
            var refusal =
                title is null ? ResultRefusals.Title
                : request.Day is not { } day || day < Earliest || day > calendar.DateOf(now) ? ResultRefusals.Day
                : link.Length > 0 && (link.Length > MaxText || link.Any(char.IsWhiteSpace) || !Prose.IsSafe(link))
                    ? ResultRefusals.Link
                : people.Length > MaxPeople
                || people.Any(static it => it is null || it.Contains('\0', StringComparison.Ordinal))
                || await database.First<int>($"select count(*) from {Roster(node)} and m.id in {people}")
                    < people.Length
                    ? ResultRefusals.People
                : Rights.AuthorizePersonnel(actor, node.Path) is not null
                && await database.First<int>(waiting) >= MaxWaiting
                    ? ResultRefusals.ResultsWaiting
                : null;
            return refusal
                ?? people.Aggregate(
                    new Changes()
                        .Answer(id)
                        .NotifyWorklist(node.Id)
                        .Push(actor.Member, Notice, id)
                        .Must(
                            $"""
                            insert into result (id, node, title, day, link, entered_by, at, due_at, state)
                            values ({id}, {node.Id}, {title}, {request.Day}, {link}, {actor.Member}, {now},
                                {workingDays.EndOf(now, ConfirmDays)}, {ResultState.Waiting})
                            """
                        ),
                    (changes, member) =>
                        changes
                            .Push(member, Notice, id)
                            .Must($"insert into result_person (result, member) values ({id}, {member})")
                );
        });

    public Task<Refusal?> Decide(Actor actor, string id, DecideResult request) =>
        commands.Run(actor.Member, request.RequestId, $"decide {id} {request.State}", async now =>
        {
            var reason = request.State == ResultState.Returned ? Texts.Required(() => request.Reason) : "";
            return await Read($"r.id = {id}", 0) is not { Lines: [var result] }
                || Rights.AuthorizePersonnel(actor, result.Path) is not null
                    ? CommonRefusals.NotFound
                : await database.First<int>($"select count(*) from result r where r.id = {id} and {Decides(actor)}")
                == 0
                    ? ResultRefusals.Secretary
                : request.State is not (ResultState.Confirmed or ResultState.Returned) ? CommonRefusals.Invalid
                : result.State == request.State || result.State == ResultState.Returned ? ResultRefusals.Decided
                : reason is null ? ResultRefusals.Reason
                : new Changes()
                    .Audit(
                        request.State == ResultState.Confirmed ? ResultActions.Confirm : ResultActions.Return,
                        result.Node,
                        id
                    )
                    .NotifyWorklist(result.Node)
                    .Push(result.EnteredBy, Notice, id)
                    .Then(
                        new FlowNotice(Flow.Result, request.State == ResultState.Confirmed, result.Title, "/me/work")
                        {
                            Note = reason,
                        }.Send([result.EnteredBy], actor.Member, now)
                    )
                    .Must(
                        $"update result set state = {request.State}, decided_by = {actor.Member}, reason = {reason} where id = {id} and state = {result.State}"
                    );
        });

    /// <summary>有误: somebody who had no part in a result takes their own name off it.</summary>
    public async Task<Refusal?> Leave(Actor actor, string id) =>
        await database.First<int>($"select count(*) from result_person where result = {id} and member = {actor.Member}")
        == 0
            ? CommonRefusals.NotFound
            : await commands.Run(
                new Changes()
                    .Push(actor.Member, Notice, id)
                    .May($"delete from result_person where result = {id} and member = {actor.Member}"),
                actor.Member
            );

    /// <summary>What the member entered or is named in.</summary>
    public Task<ResultList> OfMember(string member, int offset) => Read(EnteredByOrNaming(member), offset);

    /// <summary>The organisation's own results, and those below it that wait for the reader.</summary>
    public Task<ResultList> OfNode(Actor actor, NodeRow node, int offset) =>
        Read(
            node.EndedAt is null
                ? (Sql)
                    $"r.node in ({OfficerScope.Answered([node.Id])}) and (r.node = {node.Id} or (r.state = {ResultState.Waiting} and {Decides(actor)}))"
                : (Sql)$"{IsOf(node.Id)} and r.state <> {ResultState.Waiting}",
            offset
        );

    /// <summary>All of a year, the earliest first.</summary>
    public async Task<ResultLine[]> Confirmed(string node, Period year) =>
        [
            .. Enumerable.Reverse(
                (
                    await Read(
                        $"{IsOf(node)} and r.state = {ResultState.Confirmed} and r.day >= {year.First} and r.day <= {year.Last}",
                        0,
                        int.MaxValue
                    )
                ).Lines
            ),
        ];

    /// <summary>Whom a result of this unit can name; null where the caller cannot enter one for it.</summary>
    public async Task<(NodeRow Node, IReadOnlyList<ResultPerson> People)?> People(
        Actor actor,
        string? unit,
        string name
    ) =>
        await Unit(actor, unit) is not { } node
            ? null
            : (
                node,
                await database.Query<ResultPerson>(
                    $"""
                    select '' as result, m.id as member, m.name, n.path
                    from {Roster(node)} and replace(m.name, {name}, '') <> m.name
                    order by m.name, m.id limit {Paging.Default}
                    """
                )
            );

    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        OfficerScope.NodesOf(officer) is []
            ? []
            : (
                await database.Query<(
                    string Id,
                    string Node,
                    string Title,
                    DateTimeOffset At,
                    DateTimeOffset Due,
                    bool Acts
                )>(
                    $"""
                    select r.id, r.node, r.title, r.at, r.due_at,
                        case when r.node in ({Responsible.Nodes(officer, now)}) then 1 else 0 end
                    from result r where r.state = 'Waiting' and {Decides(officer)}
                    order by r.due_at limit {Paging.Max}
                    """,
                    cancellation
                )
            ).Select(static it => new WorkItem(WorkItemKind.Result, it.Id, it.Title, it.At, it.Due)
            {
                Theirs = !it.Acts,
                To = $"/org/results?node={it.Node}",
            });

    void INodeEnds.Merges(Changes changes, string node, string into, TreeEvent change) =>
        changes.May($"update result set node = {into}, merged_from = coalesce(merged_from, node) where node = {node}");

    void INodeEnds.Ends(Changes changes, string node, TreeEvent change) =>
        changes.May(
            $"update result set node = coalesce((select parent from node where id = {node}), node) where node = {node} and state = {ResultState.Waiting}"
        );

    Task IWorklistDeadlines.Recount(WorkingDays calendar) =>
        new StoredDeadline($"result", $"due_at", $"at", $"state = 'Waiting'").Recount(database, calendar, ConfirmDays);

    private static Sql IsOf(string node) => $"(r.node = {node} or r.merged_from = {node})";

    /// <summary>The secretary or a deputy; the level above where there is neither.</summary>
    private static Sql Decides(Actor actor) =>
        $"r.node in ({OfficerScope.Answered([.. actor.Offices.Where(static it => it.Role is Role.Secretary or Role.Deputy).Select(static it => it.Node).Intersect(OfficerScope.NodesOf(actor))])})";

    private static Sql EnteredByOrNaming(string member) =>
        $"r.id in (select id from result where entered_by = {member} union select result from result_person where member = {member})";

    private static Sql Roster(NodeRow node) =>
        $"node n join member m on m.node = n.id where n.path >= {node.Path} and n.path < {Paths.End(node.Path)}";

    /// <summary>A group's results are its branch's.</summary>
    private async Task<NodeRow?> Unit(Actor actor, string? id) =>
        await organisation.Node(id ?? actor.Branch.Id, default) switch
        {
            { } node when id is not null && Rights.AuthorizePersonnel(actor, node.Path) is not null => null,
            { Kind: NodeKind.Group, Parent: { } branch } => await organisation.Node(branch, default),
            var node => node,
        };

    private async Task<ResultList> Read(Sql which, int offset, int max = Paging.Default)
    {
        var lines = await database.Query<ResultLine>(
            $"""
            select r.id, r.node, n.name as node_name, n.path, r.title, r.day, r.link, r.entered_by, r.at, r.due_at,
                r.state, m.name as decided_by, r.reason
            from result r join node n on n.id = r.node left join member m on m.id = r.decided_by
            where {which}
            order by case when r.state = 'Waiting' then 0 else 1 end, r.day desc,
                r.id limit {max + 1L} offset {offset}
            """
        );
        var people = (
            await database.Query<ResultPerson>(
                $"""
                select p.result, p.member, m.name, n.path from result_person p join member m on m.id = p.member
                    join node n on n.id = m.node
                where p.result in {lines.Select(static it => it.Id).ToArray()} order by m.name, m.id
                """
            )
        ).ToLookup(static it => it.Result);
        return new ResultList(
            [.. lines.Take(max).Select(it => it with { People = [.. people[it.Id]] })],
            lines.Count > max
        );
    }
}

/// <summary>The audit's names for what is done here. They are stored: never rename one.</summary>
internal static class ResultActions
{
    public const string Confirm = "result.confirm";
    public const string Look = "result.look";
    public const string Return = "result.return";
}
