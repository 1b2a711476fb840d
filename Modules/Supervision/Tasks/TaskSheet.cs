using System.Globalization;

namespace Modules.Supervision;

/// <summary>What became of a file. With any problem, nothing was added.</summary>
/// <param name="Known">Measures that the book had already.</param>
internal sealed record TaskImport(int Added, int Known, TableProblem[] Problems, TablePreview Preview);

/// <summary>
/// Reads a task book from a table, one measure a line. An empty area or task continues the one above, as merged cells
/// do.
/// </summary>
internal sealed class TaskSheet(
    HubDatabase database,
    TaskService tasks,
    Proofs proofs,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    /// <summary>Of the template.</summary>
    public static readonly string[] Columns =
    [
        "领域",
        "任务",
        "举措",
        "牵头组织",
        "牵头岗位",
        "配合岗位",
        "期限",
        "凭据",
        "目标",
    ];

    public static readonly (string Word, Role Role)[] Posts =
    [
        ("书记", Role.Secretary),
        ("副书记", Role.Deputy),
        ("组织委员", Role.Organisation),
        ("宣传委员", Role.Publicity),
        ("纪检委员", Role.Discipline),
        ("委员", Role.CommitteeMember),
        ("党小组组长", Role.GroupLeader),
        ("党建指导员", Role.Instructor),
    ];

    private const int MaxProblems = 50;

    private static readonly TableField Area = new(
        "area",
        "领域",
        "area",
        "(工作|任务|重点|所属)?(领域|方面|板块)|area",
        "(工作|任务)?(类别|分类)"
    );
    private static readonly TableField Job = new(
        "task",
        "任务",
        "task",
        "(重点|主要|工作|年度)*任务(名称|事项|内容)?|task",
        "(重点|工作)(事项|项目|工作)|目标任务"
    );
    private static readonly TableField Measure = new(
        "measure",
        "举措",
        "measure",
        "(具体|主要|工作|落实|推进|整改)*(举措|措施)(内容|及要求)?|measure",
        "(具体|工作|主要)(内容|要求|安排)"
    );
    private static readonly TableField Unit = new(
        "organisation",
        "牵头组织",
        "leading organisation",
        "(牵头|责任|负责|承办|主责|主办|落实)(党?组织|单位|部门|党?支部|党委)|organi[sz]ation"
    )
    {
        Resembles = static cell => RosterPath.Split(cell)[^1].Kind is not null,
    };
    private static readonly TableField Lead = new(
        "post",
        "牵头岗位",
        "leading post",
        "(牵头|责任|负责)(岗位|职务)|post",
        "(牵头|责任|负责)(人|领导)"
    );
    private static readonly TableField Support = new(
        "support",
        "配合岗位",
        "supporting posts",
        "(配合|协助|协办|协同)(岗位|职务)|support",
        "(配合|协助|协办|协同)人员?"
    );
    private static readonly TableField Deadline = new(
        "deadline",
        "期限",
        "deadline",
        "(计划|要求|预计)?(完成|截止|办结)?(期限|时限)|(计划|要求|预计)?(完成|截止|办结)(时间|日期)|时间(节点|要求|安排)|deadline|due"
    )
    {
        Unless = ["开始", "起始", "启动", "实际"],
        Prefers = ["结束", "止"],
        NeedsChoice = true,
    };

    private static readonly TableField Evidence = new("proof", "凭据", "proof", "(完成)?凭据(类型)?|proof");
    private static readonly TableField Target = new("target", "目标", "target", "目标值?|指标值|target");

    private static readonly TableKind Kind = new(
        TaskService.MaxMeasures,
        new TableShape([Measure], [Area, Job, Unit, Lead, Support, Deadline, Evidence, Target])
    )
    {
        Signs = new(
            states: "^(已完成|已办结|已销号|已?(暂缓|暂停|终止|中止)|不再)",
            captions: "已完成|已销号",
            harmless: "配合|协[助办同]"
        ),
    };

    /// <summary>What the column 凭据 may say.</summary>
    public IEnumerable<(string Word, ProofPlan Plan)> ProofWords =>
        [
            ("书面说明", new(ProofKind.Account)),
            ("成果", new(ProofKind.Results)),
            ("党务公开", new(ProofKind.Bulletins)),
            ("走访", new(ProofKind.Visits)),
            .. Proofs.Gatherings.Select(static it =>
                (it.Kind.Word(), new ProofPlan(ProofKind.Gatherings, it.Kind.ToString()))
            ),
            .. proofs.Ratios.Select(static it => (it.Zh, new ProofPlan(ProofKind.Ratio, it.Id))),
        ];

    /// <param name="write">False only checks the file, and answers whatever is wrong with it as a problem.</param>
    public async Task<(Refusal? Refusal, TaskImport? Result)> Import(
        Actor actor,
        TaskBook book,
        string? request,
        TableFile file,
        TableChoices? choices = null,
        bool write = true
    )
    {
        var nodes = await database.Query<NodeRow>(
            $"select id, parent, kind, name, path from node where path >= {book.Path} and path < {Paths.End(book.Path)} and dissolved_at is null"
        );
        var (units, paths) = (
            new Units(book.Node, nodes),
            nodes.ToDictionary(static it => it.Id, static it => it.Path)
        );
        var (reading, plans) = (new TableReading(file, Kind, choices), new List<MeasurePlan>());
        reading.Need(Area, Job, Lead, Deadline);
        var above = (Area: "", Task: "");
        foreach (var row in reading.WithDoubtful())
        {
            above = Continued(row, above);
            if (row.IsHeld)
            {
                continue;
            }

            var before = reading.Problems.Count;
            plans.Add(Plan(row, above.Area, above.Task, units, reading));
            if (
                reading.Problems.Count == before
                && tasks.Validate(plans[^1], paths, calendar.DateOf(clock.Now())) is { } wrong
            )
            {
                var field =
                    wrong == TaskRefusals.DeadlinePast ? Deadline
                    : wrong == TaskRefusals.Proof ? Evidence
                    : null;
                reading.Problems.Add(new TableProblem(row.Line, wrong.Rule, wrong.Zh, wrong.En) { Field = field?.Id });
            }
        }

        reading.Problems.AddRange(
            plans.Count + reading.Problems.Count == 0
                ? [new(1, "empty", "表格里没有举措", "the table holds no measures")]
                : []
        );
        var problems = reading.OrderedProblems();
        if (write && problems is [{ Kind: "too-many" or "empty" or "headings" or "column-missing" } first, ..])
        {
            return (first.Kind == "too-many" ? TaskRefusals.BookSize : first.Refusing(TaskRefusals.File), null);
        }

        if (problems.Count > 0 || !write)
        {
            return (null, new TaskImport(0, 0, [.. problems.Take(MaxProblems)], reading.Preview()));
        }

        var (refusal, result) = await tasks.Add(actor, book.Id, new AddMeasures(request, [.. plans]));
        return int.TryParse(result, CultureInfo.InvariantCulture, out var added)
            ? (null, new TaskImport(added, plans.Count - added, [], reading.Preview()))
            : (refusal, null);
    }

    // A merged area is repeated in every line, and begins no new task there.
    private static (string Area, string Task) Continued(TableRecord row, (string Area, string Task) above)
    {
        var (area, task) = (row.Text(Area), row.Text(Job));
        return (
            area.Length > 0 ? area : above.Area,
            task.Length > 0 || (area.Length > 0 && area != above.Area) ? task : above.Task
        );
    }

    private MeasurePlan Plan(TableRecord row, string area, string task, Units units, TableReading reading)
    {
        var unit = row.Text(Unit);
        var plan = new MeasurePlan(
            area,
            task,
            row.Text(Measure),
            Post(unit, row.Plain(Lead), Lead),
            [
                .. row.Plain(Support)
                    .Split(['、', ';', ',', ' '], StringSplitOptions.RemoveEmptyEntries)
                    .Select(it =>
                        it.LastIndexOf('/') is var cut and >= 0
                            ? Post(it[..cut], it[(cut + 1)..], Support)
                            : Post(unit, it, Support)
                    ),
            ],
            Day(),
            Proof(row.Plain(Evidence), row.Plain(Target))
        );
        (TableField Field, string? Text)[] needed =
        [
            (Area, plan.Area),
            (Job, plan.Task),
            (Measure, plan.Title),
            (Deadline, row.Plain(Deadline)),
        ];
        reading.Problems.AddRange(
            needed
                .Where(static it => string.IsNullOrEmpty(it.Text))
                .Select(it => TableProblem.Blank(row.Line, it.Field))
        );
        if (unit.Length == 0)
        {
            reading.Note(
                "unit",
                "{n} 项举措没有写牵头组织，由下达任务的组织牵头",
                "Measures without an organisation are led by the one that issues the book: {n}"
            );
        }

        return plan;

        DateOnly? Day()
        {
            var cell = row.Plain(Deadline);
            if (
                cell.Length > 0
                && TableDate.Read(cell) is null
                && Deadlines.LastDay(cell, row.Sheet.Titles) is { } last
            )
            {
                reading.Note(
                    "deadline",
                    "{n} 项举措的期限按下面的日期计",
                    "Deadlines that are taken for these days: {n}",
                    $"{cell} → {last:O}"
                );
                return last;
            }

            var date = row.Date(Deadline, reading.Problems);
            if (date is { IsDay: false })
            {
                reading.Note(
                    "last-day",
                    "{n} 项举措的期限没有写到日，按最后一天计",
                    "Deadlines without a day end on their last day: {n}"
                );
            }

            return date?.Last;
        }

        TaskPost Post(string name, string word, TableField field)
        {
            var role = Posts
                .Where(it => it.Word == word || word.Equals($"{it.Role}", StringComparison.OrdinalIgnoreCase))
                .Select(static it => (Role?)it.Role)
                .FirstOrDefault()
                ?? (RosterPost.Read(word, isParty: true).Posts is [{ Name: null } post] ? post.Role : null);
            var found = units.Named(name);
            TableProblem? problem =
                found.Count != 1
                    ? new TableProblem(
                        row.Line,
                        "organisation",
                        found.Count == 0 ? "任务书的范围里没有这个组织" : "有同名的组织，请写成“上级/组织”",
                        found.Count == 0
                            ? "the book covers no organisation of this name"
                            : "two organisations have this name; write “parent/organisation”"
                    ).In(name == unit ? Unit : field)
                : role is null
                    ? new TableProblem(
                        row.Line,
                        "post",
                        $"“{field.Zh}”应写岗位，如书记、组织委员，不写人名",
                        $"{field.Zh} names a post such as 书记 or 组织委员, not a person"
                    ).In(field)
                : null;
            reading.Problems.AddRange(problem is null || reading.Problems.LastOrDefault() == problem ? [] : [problem]);
            return new TaskPost(found.FirstOrDefault() ?? "", role ?? default);
        }
    }

    private ProofPlan? Proof(string word, string target)
    {
        var plan =
            word.Length == 0 ? new ProofPlan(ProofKind.Account) : ProofWords.FirstOrDefault(it => it.Word == word).Plan;
        decimal? number =
            decimal.TryParse(
                target.TrimEnd('%', '次', '场', ' '),
                NumberStyles.AllowDecimalPoint,
                CultureInfo.InvariantCulture,
                out var value
            )
            && value < 10_000
                ? value
                : null;
        // Saved as text, a percentage may be 0.9 for 90 %.
        return plan?.Kind == ProofKind.Ratio
                ? plan with
                {
                    Target = (int?)(number <= 1 && target[^1] != '%' ? number * 1_000 : number * 10),
                }
            : plan is null ? null
            : plan with
            {
                Target =
                    target.Length == 0 ? 1
                    : number % 1 == 0 ? (int?)number
                    : null,
            };
    }

    /// <summary>An organisation goes by its name, or by the end of its path. No name at all means the book's.</summary>
    private sealed class Units(string own, IReadOnlyList<NodeRow> nodes)
    {
        private readonly ILookup<string, NodeRow> _alike = nodes.ToLookup(static it => RosterPath.Likeness(it.Name));
        private readonly Dictionary<string, string> _names = nodes.ToDictionary(
            static it => it.Id,
            static it => it.Name
        );

        public List<string> Named(string path)
        {
            var levels = RosterPath.Split(path);
            var alike = _alike[RosterPath.Likeness(levels[^1].Name)]
                .Where(it =>
                    levels.Length == 1
                    || !_names.TryGetValue(it.Parent ?? "", out var parent)
                    || RosterPath.Likeness(parent) == RosterPath.Likeness(levels[^2].Name)
                )
                .ToList();
            return path.Length == 0
                ? [own]
                : (alike.FindAll(it => it.Name == levels[^1].Name) is { Count: > 0 } same ? same : alike).ConvertAll(
                    static it => it.Id
                );
        }
    }
}
