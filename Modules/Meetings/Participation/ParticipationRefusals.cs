namespace Modules.Meetings;

internal static class ParticipationRefusals
{
    public static readonly Refusal MergeWhileOpen = new(
        "participation.merge-while-open",
        "这条记录在一场正在进行的会议的名单上。请在会议结束后合并。",
        "This record is on the roster of a meeting that is running. Merge it once the meeting is over."
    );

    public static readonly Refusal TooManyLines = new(
        "participation.too-many-lines",
        "表格最多列 20 万行会议。请按下级组织分别导出，或只选一类会议。",
        "A workbook lists at most 200,000 lines of meetings. Export each organisation below, or choose one kind of meeting."
    );
}
