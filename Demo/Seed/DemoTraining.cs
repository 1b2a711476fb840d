using Microsoft.Extensions.Logging.Abstractions;
using Modules.Study;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Platform.Storage.Journal;

namespace Demo.Seed;

/// <summary>
/// The headquarters' training: a base, an online course, and three classes: one finished, one running, one full.
/// </summary>
internal static class DemoTraining
{
    private const string Base = "tb-demo";
    private const string Finished = "tc-demo-finished";
    private const string Running = "tc-demo-running";
    private const string Full = "tc-demo-full";
    private const string Material = """
        “三会一课”是党的组织生活的基本制度，指支部党员大会、支部委员会会议、党小组会和党课。

        - 支部党员大会一般每季度召开 1 次。
        - 支部委员会会议和党小组会一般每月召开 1 次。
        - 党支部每月相对固定 1 天开展主题党日。

        党员每年集中学习培训的时间一般不少于 32 学时。
        """;

    private static readonly QuizQuestion[] Questions =
    [
        new(
            "q1",
            "支部党员大会一般多久召开一次？",
            ["每月", "每季度", "每年"],
            1,
            "见《中国共产党支部工作条例（试行）》。"
        ),
        new("q2", "主题党日多久开展一次？", ["每月", "每季度", "每半年"], 0, "党支部每月相对固定 1 天开展主题党日。"),
        new(
            "q3",
            "党员每年集中学习培训一般不少于多少学时？",
            ["16 学时", "24 学时", "32 学时"],
            2,
            "见《中国共产党党员教育管理工作条例》。"
        ),
    ];

    private static readonly ClassPlan Plan = new(
        Online: false,
        "",
        "支部工作条例、“三会一课”实务、发展党员流程，最后半天分组研讨。",
        "区委党校讲师周岚，总部党委组织委员",
        "从党建工作经费中列支，学员不交费。",
        "总部党委主办，在党群服务中心二层教室上课。",
        "考试合格的，由总部党委颁发结业证书。",
        Places: 24,
        OpenToHeads: false,
        [],
        Hours: 0,
        ExamMinutes: 10,
        Base
    );

    /// <param name="learner">
    /// A member who can sign in. They hold a certificate and have a place in the running class.
    /// </param>
    public static async Task RecordAsync(
        HubDatabase database,
        RosterPlan roster,
        RosterMember learner,
        DateTimeOffset now
    )
    {
        var calendar = new HubCalendar();
        var node = roster.Nodes.First(static it => it.Name == DemoTree.Headquarters).Id;
        string[] others =
        [
            .. roster.Members.Where(it => it.Node == learner.Node && it.Id != learner.Id).Select(static it => it.Id),
        ];
        string[] graduates = [learner.Id, .. others.Take(17)];
        var start = now.AddTicks(-(now.Ticks % TimeSpan.TicksPerHour));
        var changes = new Changes().Must(
            $"""
            insert into training_base (id, node, name, address, about, hosts)
            values ({Base}, {node}, '园区党群服务中心', '总部园区 3 号楼', '设有党史展厅和两间教室。参观约 1 小时，可以支部为单位预约。', {"周岚\n陈志远"})
            """
        );
        foreach (var (days, host) in new[] { (3, "周岚"), (10, "陈志远") })
        {
            changes.Must(
                $"insert into training_visit (id, base, starts_at, host, places) values ({"tv-demo-" + days}, {Base}, {At(days, 14)}, {host}, 30)"
            );
        }

        Add(
            Finished,
            Plan with
            {
                Title = "党务工作者培训班（第 1 期）",
                HalfDays = [.. Day(-13), .. Day(-12)],
            },
            graduates
        );
        Add(
            Running,
            Plan with
            {
                Title = "支部工作实务专题班",
                HalfDays = [From(start)],
            },
            [learner.Id, .. others.TakeLast(11)]
        );
        Add(
            Full,
            Plan with
            {
                Title = "新生代出资人和党员骨干培训班",
                HalfDays = Day(14),
                Places = 12,
                OpenToHeads = true,
            },
            [.. others.TakeLast(14)]
        );
        Add(
            "tc-demo-course",
            new ClassPlan(
                Online: true,
                "“三会一课”怎么开",
                Material,
                "",
                "",
                "",
                "",
                0,
                false,
                [],
                Hours: 1,
                ExamMinutes: 10
            ),
            []
        );
        changes
            .Must(
                $"""
                insert into training_check_in (class, member, nth, at)
                select e.class, e.member, h.nth, h.starts_at from training_enrolment e
                    join training_half_day h on h.class = e.class
                where e.class = {Finished} or (e.class = {Running} and e.nth > 3)
                """
            )
            .Must(
                $"""
                insert into training_attempt (class, member, nth, started_at, ends_at, answers, score)
                select class, member, 0, {At(-12, 17).AddMinutes(-Plan.ExamMinutes)}, {At(-12, 17)}, '102', 100
                from training_enrolment where class = {Finished}
                """
            );
        foreach (var member in graduates)
        {
            changes.Must(Certificates.IssueIfEarned(Finished, member, At(-12, 17), At(-12, 17).AddYears(3)));
        }

        await using var journal = new JournalWriter(database, NullLogger<JournalWriter>.Instance);
        if (
            await journal.AppendAsync(new RelationWrites { Writes = changes.Writes }) is var outcome and not Commit.Done
        )
        {
            throw new InvalidOperationException($"The demo's training could not be recorded: {outcome}.");
        }

        DateTimeOffset At(int days, int hour) => calendar.At(calendar.DateOf(now).AddDays(days), new TimeOnly(hour, 0));

        HalfDay[] Day(int days) => [From(At(days, 9)), From(At(days, 14))];

        void Add(string id, ClassPlan plan, string[] people)
        {
            changes.Then(Classes.Insert(id, node, ClassState.Open, plan, Questions, null, At(-20, 9)));
            foreach (var (nth, member) in people.Index())
            {
                changes.Must(
                    $"insert into training_enrolment (class, member, nth, placed, at) values ({id}, {member}, {nth}, {nth < plan.Places}, {At(-19, 9)})"
                );
            }
        }
    }

    private static HalfDay From(DateTimeOffset start) =>
        new(start.ToUnixTimeMilliseconds(), start.AddHours(3).ToUnixTimeMilliseconds());
}
