using System.Text.Json.Serialization;
using Grains.Gatherings;

namespace Modules.Registry;

/// <summary>The names are stored; never rename one.</summary>
internal enum AdmissionState
{
    Waiting,
    Approved,
    Rejected,
    Lapsed,
}

/// <summary>A branch's 决议 on one person, and what the approving committee made of it.</summary>
/// <param name="Step">What it decides: admission, conversion, extension, or the end of the probation.</param>
/// <param name="Day">Of the branch's meeting.</param>
/// <param name="Due">The last day on which the committee may approve it without giving a reason for the delay.</param>
[method: ExplicitConstructor]
internal sealed record Admission(
    string Id,
    string Member,
    string Name,
    DevelopmentStep Step,
    int Months,
    string NodeName,
    [property: JsonIgnore] string Path,
    DateOnly Day,
    DateOnly Due,
    string Resolution,
    AdmissionState State,
    DateTimeOffset At,
    DateTimeOffset? DecidedAt
)
{
    /// <summary>After this day the branch has to vote again.</summary>
    public DateOnly LastDay => Day.AddMonths(Admissions.MaxMonthsToApprove);

    /// <summary>The day and the reference of a decision from outside Hub.</summary>
    public DateOnly? DecidedOn { get; init; }
    public string? Reference { get; init; }
    public string? LateReason { get; init; }
}

/// <summary>The 党委 that approves a branch's resolutions.</summary>
/// <param name="IsSure">Its officers have said that it has this authority.</param>
[method: ExplicitConstructor]
internal sealed record ApprovingCommittee(string Id, string Name, bool IsSure);

/// <summary>Keeps the branches' resolutions on people, and knows which committee approves them.</summary>
internal sealed class Admissions(
    HubDatabase database,
    MeetingPolicies policies,
    OfficeService offices,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, IWorklistSource, IFlowDeciders
{
    /// <summary>发展党员工作细则 (2014) gives three months, and six in a special case.</summary>
    public const int MonthsToApprove = 3;
    public const int MaxMonthsToApprove = 6;

    Flow IFlowDeciders.Flow => Flow.Admission;

    public Task<IReadOnlyList<Admission>> GetAll(string member, DateOnly day) =>
        Read($"a.member = {member} order by a.at, a.day", day);

    public Task<IReadOnlyList<Admission>> Decided(string member, DateTimeOffset since) =>
        Read($"a.member = {member} and a.decided_at > {since}", calendar.DateOf(since));

    /// <summary>
    /// Who was at the meetings of the branch and of the committee, for the resolution that was decided at this moment.
    /// </summary>
    internal Task<IReadOnlyList<string>> Deciders(string member, DateTimeOffset at) =>
        database.Query<string>(
            $"select distinct k.member from admission a join attendance_mark k on k.gathering in (a.gathering, a.decided_in) where a.member = {member} and a.decided_at = {at}"
        );

    /// <summary>What waits for approval in a subtree, oldest first.</summary>
    public async Task<Admission[]> Waiting(string path, DateOnly day) =>
        [
            .. (
                await Read(
                    $"""
                    a.state = 'Waiting' and a.day <= {day} and n.path >= {path} and n.path < {Paths.End(path)}
                    order by a.day, a.at, a.id
                    """,
                    day
                )
            ).Where(static one => one.State == AdmissionState.Waiting),
        ];

    /// <summary>What waits for this committee itself, oldest first. The root also gets what is decided outside Hub.</summary>
    public async Task<Admission[]> WaitingFor(string node, string path, DateOnly day)
    {
        var waiting = await Waiting(path, day);
        var committees = waiting.Length == 0 ? [] : await Committees(waiting.Select(static one => one.Path), day);
        return [.. waiting.Where(one => (Nearest(one.Path, committees)?.Id ?? Steps(one.Path)[0]) == node)];
    }

    /// <summary>The nearest 党委 on the path that may approve; never a 总支. Null: it is outside Hub.</summary>
    public async Task<ApprovingCommittee?> Approver(string path, DateOnly day) =>
        Nearest(path, await Committees([path], day));

    /// <summary>Whether the officer keeps the files of the approving committee, or of the root if that committee is outside Hub.</summary>
    public async Task<bool> SpeaksForApprover(Actor actor, string path, DateOnly day)
    {
        var node = (await Approver(path, day))?.Id ?? Steps(path)[0];
        return Rights.AuthorizePersonnel(
            actor with
            {
                Offices = [.. actor.Offices.Where(office => office.Node == node)],
            },
            path
        )
            is null;
    }

    async Task<WaitsFor?> IFlowDeciders.WaitsFor(Actor asker, NodeRow node) =>
        await Approver(node.Path, calendar.DateOf(clock.Now())) is { } committee
            ? await FlowQueries.Holders(
                database,
                Flow.Admission,
                $"o.node = {committee.Id} and {Flow.Admission.Decides($"o", $"''")}"
            )
                is { Node: not null } holders
                ? holders
                : new WaitsFor(committee.Id, committee.Name, [], Recourse.Appoint)
            : WaitsFor.Nobody(Flow.Admission);

    /// <summary>Tells those who keep the files of the person's branch.</summary>
    internal async Task<Changes> NotifyBranch(
        Actor person,
        Flow flow,
        bool isGranted,
        string actorId,
        DateTimeOffset now
    )
    {
        var branch = person.Branch.Id;
        var name = await database.First<string>($"select name from node where id = {branch}");
        return new FlowNotice(flow, isGranted, name!, $"/org/development?node={branch}").Send(
            (await offices.Keepers([branch], now, default)).Select(static it => it.Member),
            actorId,
            now
        );
    }

    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var items = new List<WorkItem>();
        foreach (
            var office in officer
                .Offices.Where(office => Rights.AuthorizePersonnel(officer, office.Path) is null)
                .DistinctBy(static office => office.Node)
        )
        {
            items.AddRange(
                (await WaitingFor(office.Node, office.Path, calendar.DateOf(now))).Select(one => new WorkItem(
                    WorkItemKind.Admission,
                    one.Member,
                    one.NodeName,
                    one.At,
                    calendar.At(one.Due, TimeOnly.MaxValue)
                ))
            );
        }

        return items;
    }

    /// <summary>
    /// Stores a resolution. An earlier one that is still marked as waiting has lapsed, or this one could not have been
    /// made.
    /// </summary>
    internal static Changes Store(
        DevelopmentFile file,
        TakeStep step,
        string node,
        string gathering,
        string resolution,
        AdmissionState state,
        DateTimeOffset now
    ) =>
        new Changes()
            .May(
                $"update admission set state = {AdmissionState.Lapsed} where member = {file.Member} and state = 'Waiting'"
            )
            .Must(
                $"""
                insert into admission (id, member, step, months, stage, file_version, node, gathering, day, due,
                    resolution, state, at)
                values ({Ids.New("ad-")}, {file.Member}, {step.Step}, {step.Months}, {file.Stage}, {file.Version},
                    {node}, {gathering},
                    {step.Day}, {step.Day.AddMonths(MonthsToApprove)}, {resolution}, {state}, {now})
                """
            );

    // A resolution lapses after six months, or when the person moves away or their file changes.
    private async Task<IReadOnlyList<Admission>> Read(Sql which, DateOnly day) =>
        [
            .. from it in await database.Query<Admission>(
                $"""
                select a.id, a.member, m.name, a.step, a.months, n.name as node_name, n.path, a.day, a.due, a.resolution,
                    case when a.state = 'Waiting' and (a.stage <> m.category or a.file_version <> coalesce(d.version, 0)
                        or (h.id <> a.node and coalesce(h.parent, '') <> a.node)) then 'Lapsed' else a.state end as state,
                    a.at, a.decided_at, a.decided_on, a.reference, a.late_reason
                from admission a join member m on m.id = a.member join node h on h.id = m.node join node n on n.id = a.node
                left join development d on d.member = a.member
                where {which}
                """
            )
            select it.State == AdmissionState.Waiting && it.LastDay < day
                ? it with
                {
                    State = AdmissionState.Lapsed,
                }
                : it,
        ];

    private async Task<Dictionary<string, ApprovingCommittee>> Committees(IEnumerable<string> paths, DateOnly day)
    {
        string[] nodes = [.. paths.SelectMany(Steps).Except((await policies.On(day)).NotApproving)];
        var committees = await database.Query<ApprovingCommittee>(
            $"""
            select n.id, n.name, coalesce(a.approves, 0) as is_sure from node n left join admission_authority a on a.node = n.id
            where n.id in {nodes} and n.kind = {NodeKind.Committee} and coalesce(a.approves, 1) = 1
            """
        );
        return committees.ToDictionary(static it => it.Id);
    }

    private static ApprovingCommittee? Nearest(string path, Dictionary<string, ApprovingCommittee> committees) =>
        Steps(path).Select(committees.GetValueOrDefault).LastOrDefault(static it => it is not null);

    private static string[] Steps(string path) => path.Split('/', StringSplitOptions.RemoveEmptyEntries);
}
