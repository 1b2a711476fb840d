using System.Globalization;
using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>
/// The attendance as a table of text and whole numbers, the same for every format. Names of categories are the Party's
/// own.
/// </summary>
internal static class AttendanceTable
{
    public static readonly string[] Header =
    [
        "姓名",
        "单位",
        "类别",
        "组织关系",
        "应到",
        "有表决权",
        "到会情况",
        "首次进入",
        "在场分钟",
        "发言",
        "请假事由",
    ];

    /// <summary>
    /// One member's cells: <see cref="string"/> or <see cref="int"/>. Times are of the hub's calendar.
    /// </summary>
    public static object[] Cells(RosterStatus status, HubCalendar calendar, string? branchOfGroup) =>
        [
            status.Line.Name.Length > 0 ? status.Line.Name : RollTable.Withheld,
            branchOfGroup is null ? status.Line.Unit : BranchOfGroup.PlaceName(branchOfGroup, status.Line.Unit),
            RosterWords.Get(status.Line.Category),
            RosterWords.InFull(status.Line.Relation),
            status.Line.Expected ? "是" : "否",
            status.Line.Eligible ? "是" : "否",
            status.Disputed ? $"{NameOf(status.Presence)}（有异议）"
            // Somebody who was only invited is never absent.
            : status is { Line.Expected: false, Presence: Presence.Absent } ? "未参加"
            : status.NotJoined ? $"{NameOf(status.Presence)}（未激活）"
            : NameOf(status.Presence),
            status.FirstIn is { } first
                ? first.ToOffset(calendar.Offset).ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture)
                : "",
            status.Seconds / 60,
            status.Messages,
            status.Reason ?? "",
        ];

    private static string NameOf(Presence presence) =>
        presence switch
        {
            Presence.Present => "实到",
            Presence.Excused => "请假",
            _ => "缺席",
        };
}
