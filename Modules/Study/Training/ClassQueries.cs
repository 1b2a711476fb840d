using Platform.Storage.Queries;

namespace Modules.Study;

/// <summary>Where the reader stands with a class or course.</summary>
public enum ClassStanding
{
    None,
    Offered,
    Waiting,
    Placed,
    Passed,
}

/// <summary>A class or course in a list.</summary>
/// <param name="CourseMinutes">The 学时 of an online course, times 60.</param>
[method: ExplicitConstructor]
public sealed record ClassBrief(
    string Id,
    string Title,
    string NodeName,
    bool Online,
    ClassState State,
    DateTimeOffset? StartsAt,
    DateTimeOffset? EndsAt,
    int CourseMinutes,
    int Places,
    int Placed,
    int Waiting,
    ClassStanding Standing
);

/// <summary>A class as a participant sees it.</summary>
/// <param name="Position">On the waiting list, from 1; otherwise 0.</param>
/// <param name="CheckedIn">Indexes of the half-days attended.</param>
/// <param name="CurrentHalfDay">The half-day open for check-in.</param>
public sealed record ClassView(
    ClassBrief Brief,
    ClassPlan Plan,
    string? BaseName,
    string? CancelReason,
    long Position,
    IReadOnlyList<long> CheckedIn,
    int? CurrentHalfDay,
    ExamView? Exam,
    Certificate? Certificate
)
{
    public Amendment[]? Amendments { get; init; }
}

/// <summary>A line of the class desk. It has no exam result. The name is absent if the person hides it from this officer.</summary>
public sealed record Participant(
    string Member,
    [property: NameOf("Member", Also = ["Unit", "Certificate"], KeepsId = true)] string? Name,
    string? Unit,
    int[] CheckedIn,
    Certificate? Certificate
);

/// <summary>A class as its organiser sees it: participants by name, and the waiting list in its order.</summary>
/// <param name="Questions">Only for officers who wrote them or asked for the key, and only while the plan can be edited.</param>
public sealed record ClassDesk(
    ClassBrief Brief,
    string Node,
    long Version,
    ClassPlan Plan,
    string? BaseName,
    string? CancelReason,
    bool Editable,
    QuizQuestion[]? Questions,
    Participant[] Participants,
    Participant[] Waiting
)
{
    public Amendment[]? Amendments { get; init; }

    /// <summary>The ways back that are open to the reader.</summary>
    public AmendmentKind[]? MayAmend { get; init; }
}

/// <summary>Classes that have started, and their 人次: each person who checked in counts once per class.</summary>
[method: ExplicitConstructor]
public sealed record ClassTotals(long Classes, long PersonTimes, long Certificates);

/// <summary>The classes of a node and of all nodes below it, newest first.</summary>
/// <param name="Next">The offset of the next page.</param>
public sealed record ClassList(ClassTotals Total, ClassTotals ThisYear, ClassBrief[] Classes, int? Next);

/// <summary>Reads classes for participants and organisers.</summary>
public sealed class ClassQueries(
    HubDatabase database,
    NodeArchive archive,
    ClassStore store,
    ClassRestoring restoring,
    Amendments amendments,
    Exams exams,
    Certificates certificates,
    Hours hours,
    ShownPeople shown,
    TimeProvider clock
) : IFeature
{
    private Sql IsOpen => $"c.state = {ClassState.Open} and (c.online = 1 or c.ends_at > {clock.Now()})";

    /// <summary>What the person can join, and what they have joined.</summary>
    public Task<IReadOnlyList<ClassBrief>> Catalogue(Actor actor) =>
        Briefs(actor, $"({IsOpen} and {TrainingRights.IsFor(actor)}) or c.id in ({ClassStore.Joined(actor)})");

    public async Task<ClassView?> View(Actor actor, string id) =>
        await store.Visible(actor, id) is not { } row
            ? null
            : new ClassView(
                (await Briefs(actor, $"c.id = {id}"))[0],
                row.Plan,
                row.BaseName,
                row.CancelReason,
                await database.First<long>(
                    $"""
                    select count(*) from training_enrolment where class = {id} and placed = 0
                        and nth <= (select nth from training_enrolment where class = {id} and member = {actor.Member}
                            and placed = 0)
                    """
                ),
                await database.Query<long>(
                    $"select nth from training_check_in where class = {id} and member = {actor.Member} order by nth"
                ),
                ClassRules.CurrentHalfDay(row.HalfDays, clock.Now()),
                await exams.View(row, actor.Member),
                (await certificates.OfMember(actor.Member)).FirstOrDefault(it => it.Class == id)
            )
            {
                Amendments = await amendments.GetAll(id),
            };

    public async Task<ClassDesk?> Desk(Actor actor, string id)
    {
        if (await store.Organised(actor, id) is not { } row || await Briefs(actor, $"c.id = {id}") is not [var brief])
        {
            return null;
        }

        var people = await database.Query<(string Id, string Name, string Unit, bool Placed)>(
            $"""
            select m.id, m.name,
                {BranchOfGroup.PlaceName($"n")} as unit, e.placed from training_enrolment e
                join member m on m.id = e.member join node n on n.id = m.node
            where e.class = {id} order by e.nth
            """
        );
        var checkIns = (
            await database.Query<(string Member, int Nth)>(
                $"select member, nth from training_check_in where class = {id} order by nth"
            )
        ).ToLookup(static it => it.Member, static it => it.Nth);
        var issued = (await certificates.OfClass(id)).ToDictionary(static it => it.Member);
        var named = await shown.To(
            TrainingRights.ReaderOf(actor, row.Node),
            people
                .Select(it => new Participant(
                    it.Id,
                    it.Name,
                    it.Unit,
                    [.. checkIns[it.Id]],
                    issued.GetValueOrDefault(it.Id)
                ))
                .ToArray()
        );
        var lines = people.Zip(named).ToLookup(static it => it.First.Placed, static it => it.Second);
        var questions = QuizRules.Read(row.Questions);
        var showsKey = row.IsEditable && (questions.Length == 0 || await store.IsExaminer(id, actor.Member));
        return new ClassDesk(
            brief,
            row.Node,
            row.Version,
            row.Plan,
            row.BaseName,
            row.CancelReason,
            row.IsEditable,
            showsKey ? questions : null,
            [.. lines[true].OrderBy(static it => it.Name, StringComparer.Ordinal)],
            [.. lines[false]]
        )
        {
            Amendments = await amendments.GetAll(id),
            MayAmend = await restoring.Check(row, clock.Now()) is null ? [AmendmentKind.ClassRestored] : [],
        };
    }

    public async Task<ClassList?> List(Actor caller, string node, int offset = 0)
    {
        if (
            await archive.Open(caller, node) is not ({ Path: var path }, var actor)
            || !TrainingRights.Organises(actor, path)
        )
        {
            return null;
        }

        Sql below = $"n.path >= {path} and n.path < {Paths.End(path)}";
        var page = await Briefs(actor, below, Paging.Default + 1, offset);
        return new ClassList(
            await Totals(below, DateTimeOffset.UnixEpoch),
            await Totals(below, hours.Span(hours.ThisYear).From),
            [.. page.Take(Paging.Default)],
            page.Count > Paging.Default ? offset + Paging.Default : null
        );
    }

    /// <summary>What the members of a branch can join now.</summary>
    internal Task<IReadOnlyList<ClassBrief>> OpenTo(Actor actor, string node) =>
        Briefs(actor, $"{IsOpen} and c.node in ({NodeLines.Get([node])})");

    private async Task<ClassTotals> Totals(Sql below, DateTimeOffset since) =>
        (
            await database.First<ClassTotals>(
                $"""
                with held as (
                    select c.id from training_class c join node n on n.id = c.node
                    where {below} and c.state = {ClassState.Open} and c.starts_at >= {since}
                        and c.starts_at <= {clock.Now()})
                select (select count(*) from held) as classes,
                    (select count(*) from (select distinct class, member from training_check_in
                        where class in (select id from held)) attended) as person_times,
                    (select count(*) from training_certificate where class in (select id from held)
                        and revoked_at is null) as certificates
                """
            )
        )!;

    private Task<IReadOnlyList<ClassBrief>> Briefs(
        Actor actor,
        Sql condition,
        int limit = Paging.Max,
        int offset = 0
    ) =>
        database.Query<ClassBrief>(
            $"""
            select c.id, c.title, n.name as node_name, c.online, c.state, c.starts_at, c.ends_at, c.course_minutes,
                c.places,
                (select count(*) from training_enrolment where class = c.id and placed = 1) as placed,
                (select count(*) from training_enrolment where class = c.id and placed = 0) as waiting,
                coalesce(
                    (select case when placed = 1 then 'Placed' else 'Waiting' end from training_enrolment
                        where class = c.id and member = {actor.Member}),
                    (select 'Passed' from training_attempt where class = c.id and c.online = 1 and member = {actor.Member}
                        and score >= {ClassRules.PassMark}),
                    (select 'Offered' from training_notice where member = {actor.Member} and subject = c.id
                        and kind = {TrainingNoticeKind.Offered}),
                    'None') as standing
            from training_class c join node n on n.id = c.node
            where {condition} order by coalesce(c.starts_at, c.created_at) desc, c.id limit {limit} offset {offset}
            """
        );
}
