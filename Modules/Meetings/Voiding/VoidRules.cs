using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>Who may void a meeting, and who may take that back.</summary>
internal static class VoidRules
{
    /// <param name="hasResult">A vote was counted in it.</param>
    public static Refusal? AuthorizeVoid(Actor actor, GatheringSummary meeting, bool hasResult) =>
        AuthorizeOfficer(actor, meeting, hasResult)
        ?? meeting.Terms switch
        {
            { Voided: true } => VoidRefusals.IsVoid,
            { State: GatheringState.Closed or GatheringState.Signed } => null,
            _ => VoidRefusals.NotHeld,
        };

    public static Refusal? AuthorizeRestore(Actor actor, GatheringSummary meeting, bool hasResult, VoidRow? voiding) =>
        AuthorizeOfficer(actor, meeting, hasResult)
        ?? (
            voiding is null ? VoidRefusals.NotVoid
            : voiding.FromAbove && !IsAbove(actor, meeting.Info) ? VoidRefusals.FromAbove
            : null
        );

    public static bool IsAbove(Actor actor, GatheringInfo info) =>
        Rights.AuthorizeSuperior(actor, info.NodePath) is null;

    private static Refusal? AuthorizeOfficer(Actor actor, GatheringSummary meeting, bool hasResult)
    {
        var info = meeting.Info;
        if (!PlanRules.MaySign(info, actor) && !IsAbove(actor, info))
        {
            return RightRefusals.OfficerOnly;
        }

        if (!hasResult)
        {
            return null;
        }

        var approval = new Approval(Flow.Voiding, VoidRefusals.SecondOfficer)
        {
            Authors = [meeting.Terms.Proceedings.Chair?.Member ?? info.Summoner],
            Above = new LevelAbove(info.NodePath, VoidRefusals.HasResult),
            Officer = it => Rights.AuthorizePersonnel(it, info.NodePath) is null ? null : VoidRefusals.SecondOfficer,
        };
        return approval.Check(actor);
    }
}
