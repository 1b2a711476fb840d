namespace Web.Tests.Supervision;

/// <summary>A branch's year, invented from a seed, and the files in which an office would have it.</summary>
internal sealed class InventedYear
{
    private static readonly string[] Names =
    [
        "闻人夏",
        "岑溪",
        "乔木",
        "卫长风",
        "沈砚",
        "林望舒",
        "欧阳知秋",
        "张伟",
        "张伟",
    ];

    public InventedYear(int seed, int year, string secretary)
    {
        var random = new Random(seed);
        People =
        [
            new(secretary, "", "书记"),
            .. Names.Select(
                (name, nth) =>
                    new Member(
                        name,
                        nth % 2 == 0 ? "第一党小组" : "第二党小组",
                        nth switch
                        {
                            0 => "组织委员",
                            1 => "宣传委员",
                            _ => "",
                        }
                    )
            ),
        ];
        People[2] = People[2] with { Left = new DateOnly(year + 1, 1, 1) };
        People[3] = People[3] with { Left = new DateOnly(year, random.Next(3, 10), 20) };
        People[4] = People[4] with { Arrived = new DateOnly(year, random.Next(4, 11), 20) };
        (string Kind, string Duty, string Group)[] kinds =
        [
            ("主题党日", "themeDay", ""),
            ("支委会", "committeeMeeting", ""),
            ("党员大会", "branchMeeting", ""),
            ("党小组会", "groupMeeting", "第一党小组"),
            ("党小组会", "groupMeeting", "第二党小组"),
        ];
        foreach (var month in Enumerable.Range(1, 12))
        {
            foreach (var (nth, (kind, duty, group)) in kinds.Index().Where(_ => random.Next(5) < 2))
            {
                var day = new DateOnly(year, month, (5 * nth) + random.Next(1, 6));
                var expected = Array.FindAll(People, it =>
                    it.IsThere(day) && (kind != "支委会" || it.Post != "") && (group == "" || it.Group == group)
                );
                var away = expected
                    .Where(it => it.Name != "张伟" && it.Post != "书记")
                    .OrderBy(_ => random.Next())
                    .Take(random.Next(expected.Length > 5 ? 3 : 2))
                    .ToList();
                Meetings.Add(
                    new Meeting(
                        day,
                        kind,
                        duty,
                        group,
                        expected,
                        away.ElementAtOrDefault(0),
                        away.ElementAtOrDefault(1)
                    )
                );
            }
        }
    }

    /// <summary>The secretary first. One leaves in the year and one just after it, one comes, and two share a name.</summary>
    public Member[] People { get; }

    public List<Meeting> Meetings { get; } = [];

    public string Ledger =>
        "会议时间,会议类型,党小组,会议主题,参加人员,请假人员及原因,缺席人员,应到人数,实到人数\n"
        + string.Join(
            '\n',
            Meetings.Select(static it =>
                $"{it.Day:O} 14:00-15:00,{it.Kind},{it.Group},{it.Topic},全体,{(it.Excused is { } one ? $"{one.Name}（出差）" : "无")},{it.Absent?.Name},{it.Expected.Length},{it.Present}"
            )
        );

    /// <summary>Such as <c>themeDay 2025-03</c>. The groups' duty takes a meeting of each.</summary>
    public IEnumerable<string> DutiesDone =>
        Meetings
            .GroupBy(static it =>
                it.Duty == "branchMeeting"
                    ? $"{it.Duty} {it.Day.Year}-Q{(it.Day.Month + 2) / 3}"
                    : $"{it.Duty} {it.Day:yyyy-MM}"
            )
            .Where(static held => held.First().Group == "" || held.Count() == 2)
            .Select(static held => held.Key);

    public string Roster(string branch) =>
        "所在支部,党小组,姓名,入党时间,转入本支部时间,党内职务\n"
        + string.Join(
            '\n',
            People
                .Skip(1)
                .Select((it, nth) => $"{branch},{it.Group},{it.Name},{2001 + nth}-07-01,{it.Arrived:O},{it.Post}")
        );

    /// <summary>应到|实到|请假|缺席</summary>
    public string CountsOf(Member person)
    {
        var own = Meetings.FindAll(it => it.Expected.Contains(person));
        var (excused, absent) = (own.Count(it => it.Excused == person), own.Count(it => it.Absent == person));
        return $"{own.Count}|{own.Count - excused - absent}|{excused}|{absent}";
    }

    internal sealed record Member(
        string Name,
        string Group,
        string Post,
        DateOnly? Arrived = null,
        DateOnly? Left = null
    )
    {
        public bool IsThere(DateOnly day) => !(Arrived > day) && !(Left < day);
    }

    internal sealed record Meeting(
        DateOnly Day,
        string Kind,
        string Duty,
        string Group,
        Member[] Expected,
        Member? Excused,
        Member? Absent
    )
    {
        public string Topic => $"安全生产之{Day.DayOfYear}";

        public int Present => Expected.Count(it => it != Excused && it != Absent);
    }
}
