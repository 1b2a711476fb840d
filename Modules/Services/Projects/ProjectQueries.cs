using Platform.Storage.Queries;

namespace Modules.Services;

internal sealed record ProjectBrief(
    string Id,
    string Title,
    string NodeName,
    ProjectState State,
    string? UnitName,
    bool IsLong,
    bool IsOurs
);

/// <param name="Units">In whose name the reader may offer one.</param>
internal sealed record ProjectsView(ProjectBrief[] Projects, IReadOnlyList<HostUnit> Units);

[method: ExplicitConstructor]
internal sealed record ProjectStepView(DateOnly Day, string Title, bool Reported);

internal sealed record ProjectEntry(
    long Seq,
    ProjectEntryKind Kind,
    string? UnitName,
    string Text,
    DateTimeOffset At,
    string[] Pictures
);

/// <param name="Units">For which the reader may claim it.</param>
internal sealed record ProjectRights(HostUnit[] Units, bool Decides, bool Withdraws)
{
    public bool Corrects { get; init; }

    public bool Reopens { get; init; }
}

/// <param name="Step">The date that the unit reports on next.</param>
/// <param name="DueAt">When the unit is asked; once it is, until when it has time.</param>
internal sealed record ProjectView(
    ProjectBrief Brief,
    string About,
    string Sites,
    string Partners,
    int Places,
    int Taken,
    bool Joined,
    IReadOnlyList<ProjectStepView> Steps,
    DateOnly? Step,
    DateTimeOffset? DueAt,
    ProjectEntry[] Entries,
    ProjectRights May
)
{
    /// <summary>What was corrected or taken back.</summary>
    public Amendment[] Amendments { get; init; } = [];
}

/// <summary>Projects are shown to everybody in the organisation that offers them.</summary>
[PartOf(OptionalPart.Activities)]
internal sealed class ProjectQueries(HubDatabase database, Hosts hosts, Amendments amendments)
    : IFeature,
        IWorklistSource
{
    public async Task<ProjectsView> List(Actor actor) =>
        new(
            [
                .. (
                    await Read(
                        $"p.state <> {ProjectState.Withdrawn} and (p.node in ({Hosts.Lines(actor)}) or p.unit in {Hosts.UnitsOf(actor)})"
                    )
                ).Select(it => Brief(actor, it)),
            ],
            await database.Query<HostUnit>(
                $"select id, name from node where id in {Hosts.UnitsOf(actor)} order by length(path), id"
            )
        );

    public async Task<ProjectView?> View(Actor actor, string id)
    {
        if (await Visible(actor, id) is not { } row)
        {
            return null;
        }

        var pictures = (
            await database.Query<(long Seq, string Media)>(
                $"""
                select c.seq, c.media from project_picture c join media m on m.id = c.media where c.project = {id}
                    order by m.created_at, m.id
                """
            )
        ).ToLookup(static it => it.Seq, static it => it.Media);
        var entries = await database.Query<(
            long Seq,
            ProjectEntryKind Kind,
            string? Unit,
            string Text,
            DateTimeOffset At
        )>(
            $"""
            select e.seq, e.kind, n.name, e.text, e.at from project_entry e left join node n on n.id = e.unit
                where e.project = {id} order by e.seq desc limit {Paging.Max}
            """
        );
        return new ProjectView(
            Brief(actor, row),
            row.About,
            row.Sites,
            row.Partners,
            row.Places,
            row.Taken,
            await HasPlace(actor.Member, id),
            await database.Query<ProjectStepView>(
                $"select day, title, reported from project_step where project = {id} order by day"
            ),
            row.Step,
            row.DueAt,
            [
                .. entries.Select(it => new ProjectEntry(
                    it.Seq,
                    it.Kind,
                    it.Unit,
                    it.Text,
                    it.At,
                    [.. pictures[it.Seq]]
                )),
            ],
            new ProjectRights(
                row.State == ProjectState.Free ? await hosts.Below(actor, row.Node) : [],
                row.State == ProjectState.Overdue && row.IsAbove(actor),
                row.State is not (ProjectState.Done or ProjectState.Withdrawn) && Hosts.Organises(actor, row.Path)
            )
            {
                Corrects = row.State != ProjectState.Withdrawn && Hosts.ActsFor(actor, row.Node),
                Reopens = row.MayReopen(actor),
            }
        )
        {
            Amendments = await amendments.GetAll(id),
        };
    }

    /// <summary>For the unit that has the project.</summary>
    public async Task<SignUpList?> Roster(Actor actor, string id) =>
        await Visible(actor, id) is { } row && row.IsHeldBy(actor)
            ? new SignUpList(
                row.Unit!,
                await database.Query<SignedUpPerson>(
                    $"""
                    select p.member, m.name,
                        {BranchOfGroup.PlaceName($"n")} as unit, 1 as placed from project_place p
                        join member m on m.id = p.member join node n on n.id = m.node
                    where p.project = {id} order by p.at, p.member
                    """
                )
            )
            : null;

    public async Task<bool> MayReport(Actor actor, string id) => (await Visible(actor, id))?.IsHeldBy(actor) == true;

    public async Task<bool> Shows(Actor actor, string id, string picture) =>
        await Visible(actor, id) is not null
        && await database.First<string>($"select media from project_picture where media = {picture} and project = {id}")
            is not null;

    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        Hosts.UnitsOf(officer) is not { Length: > 0 } units
            ? []
            : (
                await Read(
                    $"""
                    (p.state in ('Asked', 'Overdue') and p.unit in {units}) or (p.state = 'Overdue' and (p.node in {units} or u.parent in {units}))
                    """
                )
            ).Select(it => new WorkItem(WorkItemKind.Project, it.Id, it.Title, null, it.DueAt)
            {
                Variant = it.IsHeldBy(officer) ? "report" : "decide",
                To = $"/activities/projects/{it.Id}",
            });

    internal async Task<ProjectRow?> Visible(Actor actor, string id) =>
        await Read(
            $"p.id = {id} and (p.node in ({Hosts.Lines(actor)}) or {Hosts.Organised(actor)} or p.unit in {Hosts.UnitsOf(actor)} or u.parent in {Hosts.UnitsOf(actor)})"
        )
            is [var row]
            ? row
            : null;

    internal async Task<bool> HasPlace(string member, string id) =>
        await database.First<string>($"select member from project_place where project = {id} and member = {member}")
            is not null;

    internal Task<IReadOnlyList<ProjectRow>> Read(Sql which) =>
        database.Query<ProjectRow>(
            $"""
            select p.*, n.name as node_name, n.path, u.name as unit_name, u.path as unit_path, (select count(*)
                from project_place where project = p.id) as taken,
                case when exists (select 1 from project_step where project = p.id) then 1 else 0 end as is_long
            from project p join node n on n.id = p.node left join node u on u.id = p.unit
            where {which} order by case p.state when 'Free' then 0 when 'Done' then 2 else 1 end, p.at desc,
                p.id limit {Paging.Max}
            """
        );

    private static ProjectBrief Brief(Actor actor, ProjectRow row) =>
        new(row.Id, row.Title, row.NodeName, row.State, row.UnitName, row.IsLong, row.IsHeldBy(actor));
}
