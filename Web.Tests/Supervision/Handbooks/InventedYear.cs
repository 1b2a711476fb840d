namespace Web.Tests.Supervision;

/// <summary>A branch's year, invented from a seed, and the files in which an office would have it.</summary>
internal sealed class InventedYear
{
    private const string First = "第一党小组";
    private const string Second = "第二党小组";

    private readonly Random _random;
    private readonly int _year;

    /// <summary>Also moves the days of joining: with the same name and day, two seeds' people would be one.</summary>
    private readonly int _seed;

    public InventedYear(int seed, int year, string secretary)
    {
        (_random, _year, _seed) = (new Random(seed), year, seed);
        var (away, confirmed) = (Day(2, 6), Day(2, 12));
        Secretary = new(secretary, "", "书记") { PostBegan = Day(3, 11) };
        FormerSecretary = new("陆望川", First, "书记") { PostEnded = Secretary.PostBegan!.Value.AddDays(-1) };
        Leaver = new("乔木", First) { Left = Day(3, 10) };
        Mover = new("林望舒", Second) { Left = Day(2, 11) };
        Arrival = new("卫长风", Second) { Arrived = Day(4, 11) };
        Returner = new("沈砚", First) { Left = away, Arrived = away.AddMonths(_random.Next(1, 6)) };
        Confirmed = new("欧阳知秋", First) { Joined = confirmed.AddYears(-1), Confirmed = confirmed };
        Admitted = new("温知许", Second) { Joined = Day(3, 12) };
        LateLeaver = new("岑溪", Second, "宣传委员") { Left = new DateOnly(year + 1, 1, 1) };
        People =
        [
            Secretary,
            FormerSecretary,
            new("闻人夏", First, "组织委员"),
            LateLeaver,
            Leaver,
            Mover,
            Arrival,
            Returner,
            Confirmed,
            Admitted,
            new("张伟", Second),
            new("张伟", First),
        ];
        (string Kind, string Duty, string Group)[] kinds =
        [
            ("主题党日", "themeDay", ""),
            ("支委会", "committeeMeeting", ""),
            ("党员大会", "branchMeeting", ""),
            ("党小组会", "groupMeeting", First),
            ("党小组会", "groupMeeting", Second),
        ];
        foreach (var month in Enumerable.Range(1, 12))
        {
            foreach (var (nth, (kind, duty, group)) in kinds.Index().Where(_ => _random.Next(5) < 2))
            {
                Meetings.Add(Hold(new DateOnly(year, month, (5 * nth) + _random.Next(1, 6)), kind, duty, group));
            }
        }
    }

    /// <summary>The secretary first. Two share a name.</summary>
    public Member[] People { get; }

    public Member Secretary { get; }

    /// <summary>Stays in the branch.</summary>
    public Member FormerSecretary { get; }

    public Member Leaver { get; }

    /// <summary>Leaves just after the year, which is entered by hand.</summary>
    public Member LateLeaver { get; }

    /// <summary>Goes to another branch of the same roster.</summary>
    public Member Mover { get; }

    public Member Arrival { get; }

    public Member Returner { get; }

    public Member Confirmed { get; }

    public Member Admitted { get; }

    public List<Meeting> Meetings { get; } = [];

    public string Ledger =>
        "会议时间,会议类型,党小组,会议主题,主持人,参加人员,请假人员及原因,缺席人员,应到人数,实到人数\n"
        + string.Join(
            '\n',
            Meetings.Select(static it =>
                $"{it.Day:O} 14:00-15:00,{it.Kind},{it.Group},{it.Topic},{it.Chair?.Name},全体,{(it.Excused is { } one ? $"{one.Name}（出差）" : "无")},{it.Absent?.Name},{it.Expected.Length},{it.Present}"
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

    /// <summary>Some of those who have a history.</summary>
    public Member[] Forgotten() =>
        [
            .. new[] { FormerSecretary, Leaver, Mover, Arrival, Returner }
                .OrderBy(_ => _random.Next())
                .Take(_random.Next(1, 6)),
        ];

    /// <param name="forgotten">Of these, the file says only where they are today.</param>
    public string Roster(string branch, string sister, params Member[] forgotten)
    {
        var lines = new List<string>
        {
            "所在支部,党小组,姓名,入党时间,转正时间,转入本支部时间,转出时间,党内职务,曾任职务,备注",
        };
        foreach (var (nth, it) in People.Index().Skip(1))
        {
            var joined = it.Joined ?? new DateOnly(_year - 25 + nth, 1, 1).AddMonths(_seed);
            var who = $"{it.Name},{joined:O},{it.Confirmed ?? joined.AddYears(1):O}";
            var (post, former) = it.PostEnded is { } ended
                ? ("", $"支部书记（{_year - 3}.05.06-{ended:yyyy.MM.dd}）")
                : (it.Post, "");
            if (it == Mover)
            {
                lines.Add($"{sister},,{who},{it.Left!.Value.AddDays(1):O},,,,");
            }

            if (!forgotten.Contains(it))
            {
                var left = it == LateLeaver ? null : it.Left;
                lines.Add(
                    $"{branch},{it.Group},{who},{it.Arrived:O},{left:O},{post},{former},{(it == Returner ? "挂职后转回" : "")}"
                );
            }
            else if (it != Mover && it != Leaver)
            {
                lines.Add($"{branch},{it.Group},{who},,,{post},,");
            }
        }

        return string.Join('\n', lines);
    }

    /// <summary>应到|实到|请假|缺席</summary>
    public string CountsOf(Member person)
    {
        var own = Meetings.FindAll(it => it.Expected.Contains(person));
        var (excused, absent) = (own.Count(it => it.Excused == person), own.Count(it => it.Absent == person));
        return $"{own.Count}|{own.Count - excused - absent}|{excused}|{absent}";
    }

    /// <summary>Any day of these months, so that some changes fall on the day of a meeting.</summary>
    private DateOnly Day(int firstMonth, int endMonth) =>
        new(_year, _random.Next(firstMonth, endMonth), _random.Next(1, 28));

    private Meeting Hold(DateOnly day, string kind, string duty, string group)
    {
        var expected = Array.FindAll(People, it =>
            it.IsThere(day) && (kind != "支委会" || it.HoldsPost(day)) && (group == "" || it.Group == group)
        );
        var away = expected
            .Where(it => it.Name != "张伟" && it.Post != "书记")
            .OrderBy(_ => _random.Next())
            .Take(
                _random.Next(
                    expected.Length > 5 ? 3
                    : expected.Length > 2 ? 2
                    : 1
                )
            )
            .ToList();
        return new Meeting(day, kind, duty, group, expected, away.ElementAtOrDefault(0), away.ElementAtOrDefault(1))
        {
            Chair =
                group != "" ? null
                : Secretary.HoldsPost(day) ? Secretary
                : FormerSecretary,
        };
    }

    internal sealed record Member(string Name, string Group, string Post = "")
    {
        public DateOnly? Joined { get; init; }

        public DateOnly? Confirmed { get; init; }

        /// <summary>After <see cref="Left"/>, it is a return.</summary>
        public DateOnly? Arrived { get; init; }

        public DateOnly? Left { get; init; }

        public DateOnly? PostBegan { get; init; }

        public DateOnly? PostEnded { get; init; }

        public bool IsThere(DateOnly day) =>
            !(Joined >= day) && (Arrived > Left ? day <= Left || day >= Arrived : !(Arrived > day) && !(Left < day));

        public bool HoldsPost(DateOnly day) => Post != "" && !(PostBegan > day) && !(PostEnded < day);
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
        public Member? Chair { get; init; }

        public string Topic => $"安全生产之{Day.DayOfYear}";

        public int Present => Expected.Count(it => it != Excused && it != Absent);

        /// <summary>Such as <c>乔木 excused</c>, in order.</summary>
        public string[] Marks =>
            [
                .. Expected
                    .Select(it => $"{it.Name} {(it == Excused ? "excused" : it == Absent ? "absent" : "present")}")
                    .Order(),
            ];
    }
}
