namespace Modules.Meetings;

internal static class ParticipationRefusals
{
    public static readonly Refusal MergeWhileOpen = new(
        "participation.merge-while-open",
        "这条记录在一场正在进行的会议的名单上。请在会议结束后合并。",
        "This record is on the roster of a meeting that is running. Merge it once the meeting is over."
    );
}
