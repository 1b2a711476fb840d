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
            : voiding.FromAbove && !IsAbove(actor, meeting.Charter) ? VoidRefusals.FromAbove
            : null
        );

    public static bool IsAbove(Actor actor, GatheringCharter charter) => Rights.AuthorizeSuperior(actor, charter.NodePath) is null;

    private static Refusal? AuthorizeOfficer(Actor actor, GatheringSummary meeting, bool hasResult)
    {
        var charter = meeting.Charter;
        if (!PlanRules.MaySign(charter, actor) && !IsAbove(actor, charter))
        {
            return RightRefusals.OfficerOnly;
        }

        if (!hasResult)
        {
            return null;
        }

        var approval = new Approval(Flow.Voiding, VoidRefusals.SecondOfficer)
        {
            Authors = [meeting.Terms.Proceedings.Chair?.Member ?? charter.Summoner],
            Above = new LevelAbove(charter.NodePath, VoidRefusals.HasResult),
            Officer = it => Rights.AuthorizePersonnel(it, charter.NodePath) is null ? null : VoidRefusals.SecondOfficer,
        };
        return approval.Check(actor);
    }
}
