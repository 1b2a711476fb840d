namespace Modules.Study;

/// <summary>The names are stored; never rename one. An open class is over when its last half-day ends.</summary>
public enum ClassState
{
    Draft,
    Open,
    Cancelled,
}

/// <summary>One session of a class, in Unix milliseconds.</summary>
[method: ExplicitConstructor]
public sealed record HalfDay(long StartsAt, long EndsAt);

/// <summary>What the organiser writes about a class or an online course.</summary>
/// <param name="Curriculum">课程. For an online course, the material to study.</param>
/// <param name="Teachers">师资</param>
/// <param name="Funding">经费</param>
/// <param name="Delivery">实施</param>
/// <param name="Certification">认证</param>
/// <param name="OpenToHeads">Enterprise heads can take part.</param>
/// <param name="Hours">The 学时 that an online course gives.</param>
public sealed record ClassPlan(
    bool Online,
    [Text(60)] string Title,
    [Text(10_000, Lines = true)] string Curriculum,
    [Text(2_000, Lines = true)] string Teachers,
    [Text(2_000, Lines = true)] string Funding,
    [Text(2_000, Lines = true)] string Delivery,
    [Text(2_000, Lines = true)] string Certification,
    int Places,
    bool OpenToHeads,
    HalfDay[] HalfDays,
    double Hours,
    int ExamMinutes,
    string? Base = null
);

/// <summary>A command that needs nothing but its id.</summary>
public sealed record TrainingRequest(string? RequestId);

/// <summary>
/// A stored class. It holds the answer key and the secret of the codes, so it never leaves the server.
/// </summary>
/// <param name="HasRecords">Someone has checked in or started the exam.</param>
[method: ExplicitConstructor]
internal sealed record ClassRow(
    string Id,
    string Node,
    string Path,
    string NodeName,
    bool Online,
    ClassState State,
    long Version,
    string Secret,
    string Title,
    string Curriculum,
    string Teachers,
    string Funding,
    string Delivery,
    string Certification,
    string? Base,
    string? BaseName,
    int Places,
    bool OpenToHeads,
    int CourseMinutes,
    int ExamMinutes,
    string Questions,
    DateTimeOffset? EndsAt,
    string? CancelReason,
    bool HasRecords
)
{
    public HalfDay[] HalfDays { get; init; } = [];

    public ClassPlan Plan =>
        new(
            Online,
            Title,
            Curriculum,
            Teachers,
            Funding,
            Delivery,
            Certification,
            Places,
            OpenToHeads,
            HalfDays,
            CourseMinutes / 60.0,
            ExamMinutes,
            Base
        );

    public bool IsEditable => State != ClassState.Cancelled && !HasRecords;

    public bool IsOpen(DateTimeOffset now) => State == ClassState.Open && (Online || now < EndsAt);

    /// <summary>
    /// Starts a change that relies on this version of the plan. It locks the row but leaves the version alone, so a hundred
    /// people who enrol at once queue up in the database and none of them has to retry.
    /// </summary>
    public Changes Lock() =>
        new Changes().Must($"update training_class set version = version where id = {Id} and version = {Version}");
}

/// <summary>Loads a class for the people who may see it. For everyone else it does not exist.</summary>
public sealed class ClassStore(HubDatabase database) : IFeature, INodeEnds
{
    public void Merges(Changes changes, string node, string into, TreeEvent change) =>
        changes
            .May($"update training_class set node = {into} where node = {node}")
            .May($"update training_base set node = {into} where node = {node}");

    internal static Sql HasRecords(string id) =>
        $"(exists (select 1 from training_check_in where class = {id}) or exists (select 1 from training_attempt where class = {id}))";

    internal async Task<ClassRow?> Organised(Actor actor, string id) =>
        await Find(id, $"1 = 1") is { } row && TrainingRights.Organises(actor, row.Path) ? row : null;

    /// <summary>A class that is meant for the person, or that they took part in before they moved.</summary>
    internal Task<ClassRow?> Visible(Actor actor, string id) =>
        Find(id, $"c.state <> {ClassState.Draft} and ({TrainingRights.IsFor(actor)} or c.id in ({Joined(actor)}))");

    internal static Sql Joined(Actor actor) =>
        $"select class from training_enrolment where member = {actor.Member} union select class from training_attempt where member = {actor.Member}";

    internal static Sql Examiner(string id, string member) =>
        $"select member from training_examiner where class = {id} and member = {member}";

    internal async Task<bool> IsExaminer(string id, string member) =>
        await database.First<string>(Examiner(id, member)) is not null;

    /// <summary>True for a place, false for the waiting list, null if the person has not enrolled.</summary>
    internal async Task<bool?> IsPlaced(string id, string? member) =>
        await database.First<long?>(
            $"select placed from training_enrolment where class = {id} and member = {member ?? ""}"
        )
            is { } placed
            ? placed == 1
            : null;

    private async Task<ClassRow?> Find(string id, Sql condition) =>
        await database.First<ClassRow>(
            $"""
            select c.id, c.node, n.path, n.name as node_name, c.online, c.state, c.version, c.secret, c.title,
                c.curriculum, c.teachers, c.funding, c.delivery,
                c.certification, c.base, b.name as base_name, c.places, c.open_to_heads, c.course_minutes,
                    c.exam_minutes, c.questions, c.ends_at,
                c.cancel_reason, case when {HasRecords(id)} then 1 else 0 end as has_records
            from training_class c join node n on n.id = c.node left join training_base b on b.id = c.base
                where c.id = {id} and {condition}
            """
        )
            is { } row
            ? row with
            {
                HalfDays =
                [
                    .. await database.Query<HalfDay>(
                        $"select starts_at, ends_at from training_half_day where class = {id} order by nth"
                    ),
                ],
            }
            : null;
}
