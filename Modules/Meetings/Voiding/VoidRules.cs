using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>Who may void a meeting, and who may take that back.</summary>
internal static class VoidRules
{
    /// <param name="hasResult">A vote was counted in it.</param>
    public static Refusal? AuthorizeVoid(Actor by, GatheringSummary meeting, bool hasResult) =>
        AuthorizeOfficer(by, meeting, hasResult)
        ?? meeting.Terms switch
        {
            { Voided: true } => VoidRefusals.IsVoid,
            { State: GatheringState.Closed or GatheringState.Signed } => null,
            _ => VoidRefusals.NotHeld,
        };

    public static Refusal? AuthorizeRestore(Actor by, GatheringSummary meeting, bool hasResult, VoidRow? voiding) =>
        AuthorizeOfficer(by, meeting, hasResult)
        ?? (
            voiding is null ? VoidRefusals.NotVoid
            : voiding.FromAbove && !IsAbove(by, meeting.Charter) ? VoidRefusals.FromAbove
            : null
        );

    public static bool IsAbove(Actor by, GatheringCharter charter) => Rights.AuthorizeSuperior(by, charter.NodePath) is null;

    private static Refusal? AuthorizeOfficer(Actor by, GatheringSummary meeting, bool hasResult)
    {
        var charter = meeting.Charter;
        if (!PlanRules.MaySign(charter, by) && !IsAbove(by, charter))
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
        return approval.Check(by);
    }
}
