using Grains.Gatherings;

namespace Modules.Registry;

/// <summary>
/// The wording of motions and resolutions on people. They go into the archive, so they are in Chinese only.
/// </summary>
internal static class Resolutions
{
    /// <param name="name">Null for the hall screen.</param>
    public static string Title(DevelopmentStep step, string? name, int months = 0)
    {
        var person = $"{name ?? "一名"}同志";
        return step switch
        {
            DevelopmentStep.Admitted => $"接收{person}为预备党员",
            DevelopmentStep.Converted => $"{person}转为正式党员",
            DevelopmentStep.Extended => months > 0 ? $"延长{person}预备期 {months} 个月" : $"延长{person}预备期",
            _ => $"取消{person}预备党员资格",
        };
    }

    public static string OfBranch(Meeting meeting, VoteRecord vote)
    {
        var result = vote.Result!;
        var written =
            result.Written > 0 ? $"（含书面意见 {result.Written} 份）"
            : result.Unopened > 0 ? $"（另有书面意见 {result.Unopened} 份，不影响结果，为保密未计入）"
            : "";
        return $"{meeting.Info.NodeName}于 {Date(meeting.Day)}召开党员大会。本人主要表现：{vote.Note.TrimEnd('。')}。"
            + $"应到有表决权的党员 {vote.Base} 人，实到 {vote.Present} 人。"
            + $"经无记名投票，赞成 {result.Ayes} 票，反对 {result.Noes} 票，弃权 {result.Abstentions} 票{written}，同意{vote.Title}，报党委审批。";
    }

    public static string FromPaper(TakeStep step, PaperHistory paper, string name) =>
        $"根据纸质材料补录：{Title(step.Step, name, step.Months)}。"
        + $"支部大会 {Date(step.Day)}，{Count(paper.Branch)}；党委会 {Date(paper.ApprovedOn)}，{Count(paper.Committee)}。";

    private static string Count(PastVote vote) => $"应到 {vote.Base} 人，实到 {vote.Present} 人，赞成 {vote.Ayes} 票";

    private static string Date(DateOnly day) => $"{day.Year} 年 {day.Month} 月 {day.Day} 日";
}
