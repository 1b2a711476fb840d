namespace Platform.Organisation;

/// <summary>The names are stored; never rename one.</summary>
public enum JobFamily
{
    Technology,
    Product,
    Operations,
    Sales,
    Production,
    Support,
    Management,
    Other,
}

/// <summary>What a member says of their own work. Nobody else can enter or change it.</summary>
/// <param name="KeySince">The year in which they became key staff (业务骨干).</param>
/// <param name="KeyBeforeJoining">They were key staff when the Party admitted them.</param>
[method: ExplicitConstructor]
public sealed record WorkStatement(JobFamily? Family = null, int? KeySince = null, bool KeyBeforeJoining = false);

/// <summary>
/// Job families and 双培养, counted from what members state. They are of today's roster, whatever the period.
/// </summary>
public sealed class StatedFigures(
    CommandRunner commands,
    HubDatabase database,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, IFigures
{
    /// <summary>Among fewer people than this, 双培养 would tell who said what.</summary>
    public const int Fewest = 5;
    private const int FirstYear = 1950;
    private const string MembersZh = "在本组织及所属组织过组织生活的全部党员",
        MembersEn = "all Party members who take part here";

    public static readonly Definition BecameKey = new(
        "becameKeyStaff",
        "党员培养成骨干",
        "Members who became key staff",
        "自述在本年度成为业务骨干的党员",
        "Party members who state that they became key staff this year",
        $"{MembersZh}；满 5 人才显示",
        $"{MembersEn}; shown from 5 people"
    );

    public static readonly Definition KeyAdmitted = new(
        "keyStaffAdmitted",
        "骨干培养成党员",
        "Key staff admitted to the Party",
        "本年度入党、自述入党时已是业务骨干的人",
        "people admitted this year who state that they were key staff by then",
        "本年度入党的全部人员；满 5 人才显示",
        "all people admitted this year; shown from 5 people"
    );

    private static readonly (JobFamily? Family, Definition Definition)[] Jobs =
    [
        Job(JobFamily.Technology, "技术研发", "Technology"),
        Job(JobFamily.Product, "产品设计", "Product and design"),
        Job(JobFamily.Operations, "运营市场", "Operations and marketing"),
        Job(JobFamily.Sales, "销售客服", "Sales and service"),
        Job(JobFamily.Production, "生产一线", "Production and delivery"),
        Job(JobFamily.Support, "职能支持", "Support functions"),
        Job(JobFamily.Management, "管理", "Management"),
        Job(JobFamily.Other, "其他", "Other"),
        (
            null,
            new(
                "jobUnknown",
                "岗位：未填",
                "Job: unknown",
                "没有填写岗位类别的党员",
                "Party members who have stated no job family",
                MembersZh,
                MembersEn
            )
        ),
    ];

    public int Position => 10;

    public IReadOnlyList<Definition> Defines { get; } =
    [BecameKey, KeyAdmitted, .. Jobs.Select(static it => it.Definition)];

    public async Task<WorkStatement> Get(string member, CancellationToken cancellation = default) =>
        await database.First<WorkStatement>(
            $"select family, key_since, key_before_joining from work_statement where member = {member}",
            cancellation
        ) ?? new WorkStatement(null, null, false);

    public async Task<Refusal?> State(Actor actor, WorkStatement said) =>
        said.KeySince < FirstYear
        || said.KeySince > calendar.DateOf(clock.Now()).Year
        || (said.Family is { } family && !Enum.IsDefined(family))
            ? CommonRefusals.Invalid
            : await commands.Run(
                new Changes().Must(
                    $"""
                    insert into work_statement (member, family, key_since, key_before_joining, at)
                    values ({actor.Member}, {said.Family}, cast({said.KeySince} as bigint),
                        {said.KeySince is not null && said.KeyBeforeJoining}, {clock.Now()})
                    on conflict (member) do update set family = excluded.family, key_since = excluded.key_since,
                        key_before_joining = excluded.key_before_joining, at = excluded.at
                    """
                ),
                actor.Member
            );

    public async Task<IReadOnlyList<NodeShare>> Shares(
        Definition figure,
        Stretch stretch,
        Period period,
        CancellationToken cancellation
    ) => (await AllShares(stretch, period, cancellation))(figure);

    /// <summary>One reading of the roster serves all of these figures.</summary>
    internal async Task<Func<Definition, IReadOnlyList<NodeShare>>> AllShares(
        Stretch stretch,
        Period period,
        CancellationToken cancellation
    )
    {
        var year = Period.From(Cycle.Year, period.First);
        Sql admitted = $"m.joined_on >= {year.First} and m.joined_on <= {year.Last}";
        var nodes = (
            await database.Query<Roster>(
                $"""
                select n.id as node, n.path, s.family, count(*) as members,
                    count(case when s.key_since = {year.First.Year} and s.key_before_joining = 0
                    then 1 end) as became_key,
                    count(case when {admitted} then 1 end) as admitted,
                    count(case when {admitted} and (s.key_before_joining = 1 or s.key_since < {year.First.Year})
                        then 1 end) as key_admitted
                from node n join member m on m.node = n.id left join work_statement s on s.member = m.id
                where {stretch.Holds} and n.dissolved_at is null and m.category in ('Full', 'Probationary',
                    'Disciplined')
                group by n.id, n.path, s.family
                """,
                cancellation
            )
        ).ToLookup(static it => (it.Node, it.Path));
        return figure =>
        {
            var family = Array.Find(Jobs, it => it.Definition == figure).Family;
            Func<Roster, long> above =
                figure == BecameKey ? static it => it.BecameKey
                : figure == KeyAdmitted ? static it => it.KeyAdmitted
                : it => it.Family == family ? it.Members : 0;
            Func<Roster, long> below = figure == KeyAdmitted ? static it => it.Admitted : static it => it.Members;
            return
            [
                .. nodes
                    .Select(it => new NodeShare(it.Key.Node, it.Key.Path, it.Sum(above), it.Sum(below)))
                    .Where(static it => it.Denominator > 0),
            ];
        };
    }

    private static (JobFamily?, Definition) Job(JobFamily family, string zh, string en) =>
        (
            family,
            new Definition(
                $"job{family}",
                $"岗位：{zh}",
                $"Job: {en}",
                $"自述岗位类别为“{zh}”的党员",
                $"Party members who state the job family “{en}”",
                MembersZh,
                MembersEn
            )
        );

    [method: ExplicitConstructor]
    private sealed record Roster(
        string Node,
        string Path,
        JobFamily? Family,
        long Members,
        long BecameKey,
        long Admitted,
        long KeyAdmitted
    );
}
