using System.Text.Json.Serialization;
using Grains.Gatherings;
using Platform.Storage.Journal;

namespace Modules.Registry;

/// <summary>Steps of development (rules §9). The names are stored; never rename one.</summary>
public enum DevelopmentStep
{
    /// <summary>补录: since when the present stage runs, for people who came with a roster.</summary>
    Recorded,

    /// <summary>递交入党申请书</summary>
    Applied,

    /// <summary>确定为积极分子</summary>
    Activist,

    /// <summary>列为发展对象</summary>
    Candidate,

    /// <summary>支部大会接收为预备党员</summary>
    Admitted,

    /// <summary>延长预备期</summary>
    Extended,

    /// <summary>支部大会通过转正</summary>
    Converted,

    /// <summary>退回上一阶段</summary>
    SteppedBack,

    /// <summary>终止: own wish, or the meeting ends a probation.</summary>
    Ended,
}

/// <summary>Takes a step for a member. Admission and the steps after it are voted on, and can only be entered here as history from paper.</summary>
/// <param name="Evidence">A gathering's id, or the name of a paper.</param>
/// <param name="Months">Of an extension.</param>
internal sealed record TakeStep(
    string? RequestId,
    [property: JsonRequired] DevelopmentStep Step,
    [property: JsonRequired] DateOnly Day,
    [Text(200)] string Evidence = "",
    [Text(200)] string Reason = "",
    int Months = 0,
    PaperHistory? Paper = null
)
{
    internal static TakeStep Voted(DevelopmentStep step, DateOnly day, int months) =>
        new(null, step, day, "支部大会决议", "经党委审批", months);
}

/// <summary>The two votes behind a step that was decided on paper, outside the hub.</summary>
internal sealed record PaperHistory(PastVote Branch, PastVote Committee, DateOnly ApprovedOn);

/// <summary>应到, 实到 and 赞成 of a vote on paper.</summary>
internal sealed record PastVote(int Base, int Present, int Ayes);

/// <summary>Where a person stands. Days are of the hub's calendar.</summary>
/// <param name="Version">Grows with each step; 0: nothing is on record yet.</param>
/// <param name="Since">Since when the stage runs; null where a person came with a roster and nobody has said.</param>
/// <param name="Due">The first day on which the next step may be taken; null where no time has to pass.</param>
/// <param name="FullSince">The day from which membership age (党龄) counts.</param>
[method: ExplicitConstructor]
internal sealed record DevelopmentFile(
    string Member,
    long Version,
    Category Stage,
    DateOnly? Since,
    DateOnly? Due,
    bool Extended,
    DateOnly? FullSince
);

/// <summary>One step as it stands on record.</summary>
[method: ExplicitConstructor]
internal sealed record DevelopmentEntry(
    DevelopmentStep Step,
    DateOnly Day,
    string Evidence,
    string Reason,
    int Months,
    long At
);

/// <summary>A person on the way to membership; days are absent where nothing is on record.</summary>
[method: ExplicitConstructor]
internal sealed record DevelopmentLine(
    string Member,
    [property: NameOf("Member", At = "Path")] string Name,
    Category Stage,
    string Node,
    string NodeName,
    [property: JsonIgnore] string Path,
    DateOnly? Since,
    DateOnly? Due,
    bool Extended
)
{
    /// <summary>The last day for the committee's approval, if the branch has voted.</summary>
    public DateOnly? ApproveBy { get; init; }
}

/// <summary>A step and the file it leads to. Written only if nobody took another step since.</summary>
internal sealed record DevelopmentTaken(DevelopmentFile File, TakeStep Step, string By, DateTimeOffset At)
    : RelationWrite
{
    public override IEnumerable<RowWrite> Rows() =>
        new Changes()
            .Must(
                $"""
                insert into development (member, version, stage, since, due, extended, full_since)
                values ({File.Member}, {File.Version}, {File.Stage}, {File.Since}, {File.Due}, {File.Extended},
                    {File.FullSince})
                on conflict (member) do update set version = excluded.version, stage = excluded.stage,
                    since = excluded.since, due = excluded.due,
                    extended = excluded.extended, full_since = excluded.full_since
                where development.version = excluded.version - 1
                """
            )
            .Must(
                $"""
                insert into development_step (member, version, step, day, evidence, reason, months, actor, at, was_joined, was_confirmed)
                select {File.Member}, {File.Version}, {Step.Step}, {Step.Day}, {Step.Evidence}, {Step.Reason},
                    {(Step.Step == DevelopmentStep.Extended ? Step.Months : 0)}, {By}, {At}, joined_on, confirmed_on
                from member where id = {File.Member}
                """
            )
            .Then(Dates is { } dates ? new Changes().May(dates) : new Changes())
            .Rows;

    /// <summary>入党日期 and 转正日期 in the member's own row, which the roster, the handbook and the statistics read.</summary>
    private Sql? Dates =>
        (Step.Step, File.Stage) switch
        {
            (DevelopmentStep.Admitted, _) => MemberRows.SetDates(File.Member, $"{Step.Day}", $"null"),
            (DevelopmentStep.Recorded, Category.Probationary) => MemberRows.SetDates(
                File.Member,
                $"coalesce(joined_on, {Step.Day})",
                $"confirmed_on"
            ),
            (DevelopmentStep.Extended, _) => MemberRows.SetDates(File.Member, $"joined_on", $"{File.Due}"),
            (DevelopmentStep.Converted, _) => MemberRows.SetDates(File.Member, $"joined_on", $"{File.FullSince}"),
            (DevelopmentStep.Ended, _) =>
                $"{MemberRows.SetDates(File.Member, $"null", $"null")} and category = 'Probationary'",
            _ => null,
        };

    /// <summary>Puts both dates back to what they were before a step.</summary>
    internal static Sql DatesBefore(string member, long version)
    {
        Sql step = $"development_step where member = {member} and version = {version}";
        Sql joined = $"(select was_joined from {step})";
        Sql confirmed = $"(select was_confirmed from {step})";
        return MemberRows.SetDates(member, joined, confirmed);
    }
}

/// <summary>
/// The way of people to membership. A step that changes the category changes the standing with it, so rights and file
/// never differ.
/// </summary>
internal sealed class DevelopmentService(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    Admissions admissions,
    MeetingPolicies policies,
    HubCalendar calendar
) : IFeature, IWorklistSource
{
    /// <summary>People whom one board shows.</summary>
    public const int MaxBoard = 500;

    /// <summary>Steps that may be taken within this time are brought to mind.</summary>
    private const int DaysAhead = 30;

    public Task<Refusal?> Take(Actor actor, string member, TakeStep request) =>
        commands.Run(actor.Member, request.RequestId, $"{member}/{request.Step}/{request.Day:yyyy-MM-dd}", async now =>
        {
            if (
                await organisation.Actor(member, default) is not { } person
                || await organisation.Node(person.Node, default) is not { } node
                || Rights.AuthorizePersonnel(actor, person.Path) is not null
            )
            {
                return CommonRefusals.NotFound;
            }

            if (Approval.Bars(actor, member))
            {
                return DevelopmentRefusals.Self;
            }

            var step = request with
            {
                Evidence = PlainText.Clean(request.Evidence),
                Reason = PlainText.Clean(request.Reason),
            };
            var file = await File(member, person.Category);
            var changes = await Apply(person, step, actor.Member, now);
            if (changes.Refusal is not null)
            {
                return changes;
            }

            var dates = (
                await database.First<DatesRow>(
                    $"select created_at, joined_on, confirmed_on from member where id = {member}"
                )
            )!;
            var known = calendar.DateOf(dates.CreatedAt);
            if (DataRights.AuthorizeStanding(actor, node.Kind, node.Path) is not null)
            {
                return DevelopmentRules.ValidateBranch(file, step, known) ?? changes;
            }

            return DevelopmentRules.ValidateJoined(file, step, dates.JoinedOn)
                ?? (
                    DevelopmentRules.NeedsVote(file, step.Step)
                        ? changes.Then(await History(actor, person, file, step, known, now))
                        : changes
                );
        });

    /// <summary>The step with its change of standing. Callers check who may take it.</summary>
    internal async Task<Changes> Apply(Actor person, TakeStep step, string actorId, DateTimeOffset now)
    {
        var (member, standing) = (person.Member, (await organisation.Standing(person.Member, default))!);
        var policy = await policies.On(step.Day);
        // A roster may give only the month, so the exact day can still be recorded.
        var file = await (
            step.Step == DevelopmentStep.Recorded
                ? Recorded(member, standing.Category)
                : File(member, standing.Category)
        );
        var (refusal, next) = DevelopmentRules.Decide(file, step, calendar.DateOf(now), policy.AgeFromMeeting);
        if (refusal is not null)
        {
            return refusal;
        }

        var changes = Notify(person)
            .TouchDuties(person.Node, step.Day.Year)
            .Write(new DevelopmentTaken(next, step, actorId, now))
            .Audit(DevelopmentActions.Step, member, $"{step.Step} version {next.Version}");
        // A new member is registered with the branch that admitted them.
        var relation = next.Stage == Category.Probationary ? Relation.Registered : standing.Relation;
        return next.Stage == standing.Category
            ? changes
            : changes
                .May(AdmissionReviews.Clear(member, step.Step))
                .Write(
                    new StandingChange(
                        member,
                        standing.Version,
                        standing.Node,
                        next.Stage,
                        relation,
                        now,
                        "development",
                        $"{member}/{next.Version}",
                        actorId
                    )
                );
    }

    /// <summary>Updates the person's own pages and the boards of every level above them.</summary>
    internal static Changes Notify(Actor person) =>
        person
            .Path.Split('/', StringSplitOptions.RemoveEmptyEntries)
            .Aggregate(new Changes().Push(person.Member, NoticeKinds.Me, person.Member), static (changes, above) =>
                changes.NotifyPage(above, NoticeKinds.Development, above)
            );

    private async Task<Changes> History(
        Actor actor,
        Actor person,
        DevelopmentFile file,
        TakeStep step,
        DateOnly known,
        DateTimeOffset now
    )
    {
        var today = calendar.DateOf(now);
        if (!await admissions.SpeaksForApprover(actor, person.Path, today))
        {
            return DevelopmentRefusals.AdmissionApprover;
        }

        // Paper must not overrule or replace a vote held here.
        var since = calendar.At(step.Day, TimeOnly.MinValue);
        if (
            (await admissions.GetAll(person.Member, today)).Any(static one => one.State == AdmissionState.Waiting)
            || await database.First<long>(
                $"select count(*) from vote where subject = {person.Member} and state <> 'Void' and opened_at >= {since}"
            ) > 0
        )
        {
            return DevelopmentRefusals.AdmissionDecided;
        }

        return DevelopmentRules.ValidateHistory(step, known)
            ?? Admissions.Store(
                file,
                step,
                person.Node,
                gathering: "",
                Resolutions.FromPaper(step, step.Paper!, person.Name),
                AdmissionState.Approved,
                now
            );
    }

    /// <summary>
    /// The file of a member who is in this category now. A probation that nobody has dated runs from the joining date, and a corrected
    /// 转正日期 holds here too.
    /// </summary>
    public async Task<DevelopmentFile> File(string member, Category category, CancellationToken cancellation = default)
    {
        var file = await Recorded(member, category, cancellation);
        var dates = await database.First<DatesRow>(
            $"select created_at, joined_on, confirmed_on from member where id = {member}",
            cancellation
        );
        return (file, dates) switch
        {
            ({ Stage: Category.Probationary, Since: null }, { JoinedOn: { } day }) => file with
            {
                Since = day,
                Due = dates.ConfirmedOn ?? DevelopmentRules.DueOf(category, day),
            },
            ({ FullSince: not null }, { ConfirmedOn: { } day }) => file with { FullSince = day },
            _ => file,
        };
    }

    private async Task<DevelopmentFile> Recorded(
        string member,
        Category category,
        CancellationToken cancellation = default
    ) =>
        DevelopmentRules.Present(
            await database.First<DevelopmentFile>(
                $"select member, version, stage, since, due, extended, full_since from development where member = {member}",
                cancellation
            ),
            member,
            category
        );

    /// <summary>入党日期 and 转正日期.</summary>
    public Task<(DateOnly? Joined, DateOnly? Confirmed)> Dates(string member) =>
        database.First<(DateOnly?, DateOnly?)>($"select joined_on, confirmed_on from member where id = {member}");

    /// <summary>Every step of a member, in order.</summary>
    public Task<IReadOnlyList<DevelopmentEntry>> Steps(string member, CancellationToken cancellation) =>
        database.Query<DevelopmentEntry>(
            $"select step, day, evidence, reason, months, at from development_step where member = {member} order by version",
            cancellation
        );

    // A cross join begins with those who are due, not with everybody in the subtree.
    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        (
            await database.Query<DueRow>(
                $"""
                select d.member, d.due, m.node, m.name, m.category from development d cross join member m
                where m.id = d.member and m.category = d.stage
                    and d.due <= {calendar.DateOf(now).AddDays(DaysAhead)} and m.id <> {officer.Member}
                    and not {AwaitsApproval(calendar.DateOf(now))}
                    and m.node in ({OfficerScope.Near(OfficerScope.NodesOf(officer))})
                order by d.due, d.member limit {MaxBoard}
                """,
                cancellation
            )
        )
            .Concat(await ImportedProbations(officer, now, cancellation))
            .Select(row => new WorkItem(
                WorkItemKind.Development,
                row.Member,
                null,
                null,
                new DateTimeOffset(row.Due, TimeOnly.MaxValue, calendar.Offset)
            )
            {
                At = row.Node,
                Variant = row.Category switch
                {
                    Category.Probationary => row.Due <= calendar.DateOf(now) ? "probationOver" : "probation",
                    Category.Applicant => "applicant",
                    Category.Activist => "activist",
                    _ => "candidate",
                },
                Name = new WorkItemName(row.Name, row.Member),
            });

    /// <summary>
    /// People in development in the subtree, the earliest date first. What is on record counts only for the stage that
    /// the person is in.
    /// </summary>
    public async Task<IReadOnlyList<DevelopmentLine>> Board(
        string path,
        CancellationToken cancellation,
        string[]? only = null
    ) =>
        [
            .. (await Lines(path, only is null ? (Sql)$"1 = 1" : $"m.id in {only}", cancellation))
                .Select(static it =>
                    it is { Since: { } since, Due: null }
                        ? it with
                        {
                            Due = DevelopmentRules.DueOf(it.Stage, since),
                        }
                        : it
                )
                .OrderBy(static it => it.Due ?? DateOnly.MaxValue),
        ];

    /// <summary>The branch has voted on the member <c>m</c>, so the next step is the committee's.</summary>
    private static Sql AwaitsApproval(DateOnly today) =>
        $"exists (select 1 from admission a where a.member = m.id and a.state = 'Waiting' and a.day >= {today.AddMonths(-6)})";

    /// <summary>A probationer who came with a roster has no steps on record, only the day of joining and perhaps the end of probation.</summary>
    private async Task<IEnumerable<DueRow>> ImportedProbations(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        (
            await database.Query<(
                string Member,
                DateOnly Day,
                string Node,
                string Name,
                Category Category,
                bool IsStated
            )>(
                $"""
                select m.id as member, coalesce(m.confirmed_on, m.joined_on) as due, m.node, m.name, m.category,
                    case when m.confirmed_on is null then 0 else 1 end as is_stated
                from member m
                where m.node in ({OfficerScope.Near(OfficerScope.NodesOf(officer))}) and m.category = 'Probationary'
                    and (m.confirmed_on <= {calendar.DateOf(now).AddDays(DaysAhead)}
                        or (m.confirmed_on is null and m.joined_on <= {calendar.DateOf(now).AddDays(DaysAhead).AddYears(
                    -1
                )}))
                    and m.id <> {officer.Member}
                    and not exists (select 1 from development d where d.member = m.id and d.stage = m.category)
                    and not {AwaitsApproval(calendar.DateOf(now))}
                order by m.joined_on, m.id limit {MaxBoard}
                """,
                cancellation
            )
        ).Select(static row => new DueRow(
            row.Member,
            row.IsStated ? row.Day : DevelopmentRules.DueOf(row.Category, row.Day)!.Value,
            row.Node,
            row.Name,
            row.Category
        ));

    private Task<IReadOnlyList<DevelopmentLine>> Lines(string path, Sql which, CancellationToken cancellation) =>
        database.Query<DevelopmentLine>(
            $"""
            select m.id as member, m.name, m.category as stage, m.node,
                {BranchOfGroup.PlaceName($"n")} as node_name, n.path,
                coalesce(d.since, case when m.category = 'Probationary' then m.joined_on end) as since,
                    case when d.member is null and m.category = 'Probationary' then m.confirmed_on else d.due end as due,
                    coalesce(d.extended, 0) as extended
            from member m
            join node n on n.id = m.node
            left join development d on d.member = m.id and d.stage = m.category
            where n.path >= {path} and n.path < {Paths.End(path)} and n.dissolved_at is null
                and m.category in ('Applicant', 'Activist', 'Candidate', 'Probationary') and {which}
            order by case when d.due is null then 1 else 0 end, d.due, n.path, m.name, m.id limit {MaxBoard}
            """,
            cancellation
        );

    [method: ExplicitConstructor]
    private sealed record DueRow(string Member, DateOnly Due, string Node, string Name, Category Category);

    [method: ExplicitConstructor]
    private sealed record DatesRow(DateTimeOffset CreatedAt, DateOnly? JoinedOn, DateOnly? ConfirmedOn);
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
internal static class DevelopmentActions
{
    public const string Approval = "development.approval";
    public const string Authority = "development.authority";
    public const string Introducers = "development.introducers";
    public const string Look = "development.look";
    public const string Review = "development.review";
    public const string Step = "development.step";
}
