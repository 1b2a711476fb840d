using System.Text.Json.Serialization;
using Grains.Gatherings;

namespace Modules.Supervision;

/// <summary>The names are stored; never rename one.</summary>
internal enum RectificationState
{
    Open,
    Done,
    Withdrawn,
}

/// <summary>A line of a 整改清单.</summary>
/// <param name="Member">The person in charge.</param>
/// <param name="Home">The path of where they stand today.</param>
[method: ExplicitConstructor]
internal sealed record Rectification(
    string Id,
    string Node,
    int Year,
    string Problem,
    string Measure,
    string Member,
    [property: NameOf("Member", Also = ["Amendments"])] string Name,
    DateOnly Due,
    RectificationState State,
    string Result,
    DateOnly? DoneOn,
    [property: JsonIgnore] string Home,
    [property: JsonIgnore] DateTimeOffset AssignedAt,
    [property: JsonIgnore] long Version
)
{
    /// <summary>The person in charge is no longer in the branch.</summary>
    public bool HasLeft { get; init; }

    public Amendment[] Amendments { get; init; } = [];
}

/// <summary>Reads 整改清单, and puts what is open into 待办. A merged branch's lines wait at its successor.</summary>
[PartOf(OptionalPart.Records)]
internal sealed class RectificationQueries(
    HubDatabase database,
    NodeArchive archive,
    Amendments amendments,
    YearEndAccess access,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, IWorklistSource
{
    public Task<Rectification[]> GetAll(OpenYear year) => Where($"r.node = {year.Node.Id} and r.year = {year.Year}");

    public Task<Rectification[]> GetAll(Actor actor) => Where($"r.member = {actor.Member}");

    /// <summary>Who can be put in charge.</summary>
    public async Task<NamedPerson[]> People(string node) =>
        await archive.Answering(node) is { } branch ? await access.PartyMembers(branch.Id, clock.Now()) : [];

    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var kept = await OfficerScope.Read<Rectification>(OfficerScope.NodesOf(officer), async node =>
            await Where($"r.node in ({TreeAsItWas.WithPredecessors(node)}) and r.state = 'Open'")
        );
        var own = await Where($"r.member = {officer.Member} and r.state = 'Open'");
        return kept.Select(it => MatterOf(it, $"/org/rectifications?node={it.Node}&year={it.Year}"))
            .Concat(own.Where(static it => !it.HasLeft).Select(it => MatterOf(it, "/me/year-end")))
            .DistinctBy(static it => it.Id);

        WorkItem MatterOf(Rectification it, string page) =>
            new(WorkItemKind.Rectification, it.Id, it.Problem, null, calendar.At(it.Due, new TimeOnly(23, 59, 59)))
            {
                Theirs = it.Member != officer.Member && !it.HasLeft,
                Variant = it.HasLeft ? "left" : null,
                Quiet = it.Due > calendar.DateOf(now).AddDays(7),
                To = page,
            };
    }

    internal async Task<Rectification[]> Where(Sql which)
    {
        var rows = await database.Query<Rectification>(
            $"""
            select r.id, r.node, r.year, r.problem, r.measure, r.member, m.name, r.due, r.state, r.result, r.done_on,
                n.path as home, r.assigned_at, r.version
            from rectification r join member m on m.id = r.member join node n on n.id = m.node
            where {which} order by r.year desc, r.at, r.id
            """
        );
        var history = await amendments.OfEach(rows.Select(static it => it.Id));
        var branches = new Dictionary<string, NodeRow?>();
        foreach (var node in rows.Select(static it => it.Node).Distinct())
        {
            branches[node] = await archive.Answering(node);
        }

        return
        [
            .. rows.Select(it =>
                it with
                {
                    HasLeft = branches[it.Node] is not { } branch || !TreeRules.IsWithin(it.Home, branch.Path),
                    Amendments = [.. history[it.Id]],
                }
            ),
        ];
    }
}
