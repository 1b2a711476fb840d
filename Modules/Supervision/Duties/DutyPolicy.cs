using System.Text.Json.Serialization;

namespace Modules.Supervision;

/// <summary>Ids of the duties that the hub knows how to prove. They are stored; never rename one.</summary>
internal static class DutyIds
{
    public const string BranchMeeting = "branchMeeting";
    public const string Lesson = "lesson";
    public const string ThemeDay = "themeDay";
    public const string CommitteeMeeting = "committeeMeeting";
    public const string GroupMeeting = "groupMeeting";
    public const string Life = "life";
    public const string Evaluation = "evaluation";
    public const string Talks = "talks";
    public const string Dues = "dues";
    public const string Reviews = "reviews";
    public const string Bulletin = "bulletin";
    public const string Election = "election";
    public const string Debrief = "debrief";

    /// <summary>The one duty of a committee.</summary>
    public const string SecretaryLesson = "secretaryLesson";
}

/// <summary>A duty on the list. One that was added is done by a valid gathering that has its name on the agenda.</summary>
/// <param name="Measured">False: it is kept outside the hub, so it is 未计量 and never late.</param>
internal sealed record DutyRule(
    string Id,
    [Text(40)] string Zh,
    [Text(40)] string En,
    Cycle Cycle,
    bool Measured = true
)
{
    [JsonIgnore]
    public bool IsAdded => !DutyPolicy.Default.Duties.Any(it => it.Id == Id);
}

/// <summary>The duties and their figures. A period follows the version that holds on its first day.</summary>
/// <param name="Version">0 for the defaults.</param>
/// <param name="ShortestMinutes">Of a valid gathering.</param>
/// <param name="SignDays">After so many days, minutes that wait for their signature are late.</param>
/// <param name="LineMonths">After so many months without being seen a member gets a line; after <paramref name="CaseMonths"/>, a case.</param>
internal sealed record DutyPolicy(
    int Version,
    DateOnly Since,
    string Source,
    int ShortestMinutes,
    int SignDays,
    int DuesPercent,
    int LineMonths,
    int CaseMonths,
    DutyRule[] Duties
)
{
    public static readonly DutyPolicy Default = new(
        0,
        new DateOnly(2018, 10, 28),
        "中国共产党支部工作条例（试行）",
        ShortestMinutes: 20,
        SignDays: 7,
        DuesPercent: 90,
        LineMonths: 3,
        CaseMonths: 6,
        [
            new(DutyIds.BranchMeeting, "党员大会", "Members' meeting", Cycle.Quarter),
            new(DutyIds.Lesson, "党课", "Party lesson", Cycle.Quarter),
            new(DutyIds.ThemeDay, "主题党日", "Theme day", Cycle.Month),
            new(DutyIds.CommitteeMeeting, "支委会", "Committee meeting", Cycle.Month),
            new(DutyIds.GroupMeeting, "党小组会", "Group meetings", Cycle.Month),
            new(DutyIds.Life, "组织生活会", "Organisational life meeting", Cycle.Year),
            new(DutyIds.Evaluation, "民主评议", "Evaluation of members", Cycle.Year),
            new(DutyIds.Talks, "谈心谈话", "Talks with members", Cycle.Year),
            new(DutyIds.Dues, "党费收缴", "Dues collected", Cycle.Month),
            new(DutyIds.Reviews, "积极分子考察", "Review of activists", Cycle.HalfYear),
            new(DutyIds.Bulletin, "党务公开", "Bulletin", Cycle.Quarter),
            new(DutyIds.Election, "换届", "Election", Cycle.Year),
            new(DutyIds.Debrief, "书记述职", "Secretary's debrief", Cycle.Year),
            new(DutyIds.SecretaryLesson, "书记讲党课", "Lesson by the secretary", Cycle.Year),
        ]
    );
}

/// <summary>Every version of the policy, the oldest first.</summary>
internal sealed record DutyVersions(DutyPolicy[] All)
{
    public PartStates Parts { get; init; } = PartStates.AllOn;

    /// <summary>False for a duty whose proof comes from a part that is switched off.</summary>
    public bool Applies(string duty) =>
        duty switch
        {
            DutyIds.Dues => Parts.IsOn(OptionalPart.Dues),
            DutyIds.Evaluation or DutyIds.Election => Parts.IsOn(OptionalPart.Elections),
            _ => true,
        };

    public DutyPolicy On(DateOnly day) => Array.FindLast(All, it => it.Since <= day) ?? DutyPolicy.Default;

    /// <summary>Each duty with each of its periods in a year.</summary>
    public IEnumerable<(DutyRule Rule, Period Period)> Schedule(Period year) =>
        from cycle in Enum.GetValues<Cycle>()
        from period in year.Parts(cycle)
        from rule in On(period.First).Duties
        where rule.Cycle == cycle && !CutsIn(rule, period)
        select (rule, period);

    /// <summary>The duties whose running period holds this day.</summary>
    public DutyRule[] Running(DateOnly day) =>
        [
            .. Schedule(Period.From(Cycle.Year, day))
                .Where(it => it.Period.Holds(day))
                .Select(static it => it.Rule)
                .DistinctBy(static it => it.Id),
        ];

    /// <summary>
    /// How long a gathering on this day must last: as when the running period of the duties that it serves began.
    /// </summary>
    public int ShortestMinutes(DateOnly day, Func<DutyRule[], IEnumerable<string>> serves)
    {
        var running = All.Length > 1 ? Running(day) : [];
        var starts = running
            .IntersectBy(serves(running), static it => it.Id)
            .Select(it => Period.From(it.Cycle, day).First);
        return On(starts.Append(day).Min()).ShortestMinutes;
    }

    /// <summary>A longer period of the same duty, begun under an earlier version, is still running.</summary>
    private bool CutsIn(DutyRule rule, Period period) =>
        All.Length > 1
        && Enum.GetValues<Cycle>()
            .Any(longer =>
                longer > rule.Cycle
                && On(Period.From(longer, period.First).First).Duties.Any(it => it.Id == rule.Id && it.Cycle == longer)
            );
}
