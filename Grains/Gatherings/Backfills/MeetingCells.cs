using System.Globalization;
using System.Text.RegularExpressions;

namespace Grains.Gatherings;

/// <summary>Reads the cells of a table of past meetings as offices write them.</summary>
public static class MeetingCells
{
    /// <summary>The usual word comes first.</summary>
    private static readonly (GatheringType Type, string[] Words)[] Kinds =
    [
        (GatheringType.DemocraticLife, ["民主生活会"]),
        (GatheringType.OrganisationalLife, ["组织生活会"]),
        (GatheringType.BranchMeeting, ["党员大会", "支部大会"]),
        (GatheringType.BranchCommittee, ["支委会", "支部委员会"]),
        (GatheringType.PartyCommittee, ["党委会"]),
        (GatheringType.GroupMeeting, ["党小组会", "小组会"]),
        (GatheringType.Lesson, ["党课"]),
        (GatheringType.ThemeDay, ["主题党日", "党日"]),
        (GatheringType.Secretaries, ["书记联席会"]),
    ];

    public static IEnumerable<string> KindWords => Kinds.Select(static it => it.Words[0]);

    internal static string WordFor(GatheringType type) => Kinds.First(it => it.Type == type).Words[0];

    /// <summary>All that the text names.</summary>
    internal static GatheringType[] KindsIn(string text) =>
        [
            .. Kinds
                .Where(kind => kind.Words.Any(word => text.Contains(word, StringComparison.Ordinal)))
                .Select(static it => it.Type),
        ];

    /// <summary>The start, and the end if there is one: 14:00, 下午2点半, 9:00-10:30.</summary>
    internal static TimeOnly[] Times(string tidy) =>
        [
            .. Clock
                .Matches(tidy)
                .Select(it =>
                    (
                        Hour: Number(it.Groups["h"].Value),
                        Minute: it.Groups["half"].Success ? 30 : Number($"0{it.Groups["m"].Value}"),
                        IsLate: Afternoon.IsMatch(tidy.AsSpan(0, it.Index))
                            || tidy.EndsWith("PM", StringComparison.Ordinal)
                    )
                )
                .Where(static it => it is { Hour: < 24, Minute: < 60 })
                .Select(static it => new TimeOnly(
                    it is { IsLate: true, Hour: < 12 } ? it.Hour + 12 : it.Hour,
                    it.Minute
                )),
        ];

    /// <summary>90, 90分钟, 1.5小时; null for anything else.</summary>
    internal static int? Minutes(string tidy, string heading)
    {
        if (Length.Match(tidy) is not { Success: true } length)
        {
            return null;
        }

        var inHours =
            length.Groups["hours"].Success
            || (!length.Groups["minutes"].Success && heading.Contains("小时", StringComparison.Ordinal));
        return (int)(decimal.Parse(length.Groups["n"].Value, CultureInfo.InvariantCulture) * (inHours ? 60 : 1));
    }

    /// <summary>Titles that stand on lines of their own, or between semicolons, without their numbers.</summary>
    internal static string[] Titles(string raw) =>
        [
            .. raw.Split(['\n', ';', '；'])
                .Select(static it => Numbering.Replace(PlainText.Clean(it), ""))
                .Where(static it => it.Length > 0 && !TableText.IsNothing(TableText.Tidy(it))),
        ];

    internal static bool IsEverybody(string tidy) => Everybody.IsMatch(tidy);

    /// <summary>The parts of a list of people, without remarks in brackets. A part may still hold spaces.</summary>
    internal static IEnumerable<string> Names(string raw) =>
        Remark
            .Replace(raw, "")
            .Split(['、', ',', '，', ';', '；', '/', '\n', '。'])
            .Select(TableText.Tidy)
            .Where(static it => it.Length > 0 && !TableText.IsNothing(it));

    private static int Number(string digits) => int.Parse(digits, CultureInfo.InvariantCulture);

    private static Regex Clock =>
        field ??= Regexes.Compile(
            "(?<![0-9:])(?<h>[0-9]{1,2})(:(?<m>[0-9]{2})(:[0-9]{2})?|[点时]((?<half>半)|(?<m>[0-9]{1,2}))?)"
        );

    private static Regex Afternoon => field ??= Regexes.Compile("下午|晚");

    private static Regex Length =>
        field ??= Regexes.Compile(@"^(?<n>[0-9]{1,4}(\.[0-9]{1,2})?) ?((?<hours>个?小时|h)|(?<minutes>分钟?|min))?$");

    private static Regex Numbering =>
        field ??= Regexes.Compile(@"^[（(]?([0-9]{1,2}|[一二三四五六七八九十]{1,2})[.、．)）](?![0-9]) ?");

    private static Regex Everybody =>
        field ??= Regexes.Compile(
            "^(支部|本支部|本组)?(全体|全员|全部)(党员|委员|支委|人员|同志|成员)?(参加|到会|出席)?$|^(all|All)$"
        );

    private static Regex Remark => field ??= Regexes.Compile("[（(][^（()）]*[)）]");
}
