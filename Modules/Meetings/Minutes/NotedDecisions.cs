using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>Takes a decision that was noted without a vote out of unsigned minutes.</summary>
/// <param name="Decision">Its id in the minutes.</param>
internal sealed record WithdrawNotedDecision(
    string? RequestId,
    string? Decision,
    [Text(DecisionRecord.MaxReasonLength, Lines = true)] string? Reason
);

/// <summary>The room's log keeps what was said. The minutes leave the decision out, and say who withdrew it and why.</summary>
internal sealed class NotedDecisions(CommandRunner commands, GatheringQueries gatherings, MinutesService minutes)
    : IFeature
{
    public Task<Refusal?> Withdraw(Actor actor, string id, WithdrawNotedDecision request) =>
        commands.Run(actor.Member, request.RequestId, $"withdraw-decision {id} {request.Decision}", async now =>
            await gatherings.Find(id) is not { } meeting ? CommonRefusals.NotFound
            : !PlanRules.MaySign(meeting.Info, actor) ? RightRefusals.OfficerOnly
            : meeting.Terms.Voided ? VoidRefusals.IsVoid
            : meeting.Terms.State == GatheringState.Signed ? MinutesRefusals.DecisionSigned
            : meeting.Terms.State != GatheringState.Closed ? MinutesRefusals.NotClosed
            : (await minutes.Items(meeting))
                .SelectMany(static it => it.Decisions)
                .FirstOrDefault(it => it.Id == request.Decision)
                is not { } noted
                ? AmendmentRefusals.Nothing
            : new Changes()
                .Must($"update gathering set state = state where id = {id} and state = 'Closed'")
                .Must(
                    $"""
                    update gathering set state = state where id = {id}
                        and not exists (select 1 from amendment where subject = {id} and word = {noted.Id})
                    """
                )
                .Audit(RoomActions.WithdrawDecision, id, noted.Id)
                .Then(
                    new DecisionRecord(AmendmentKind.NotedDecision, id) { Was = noted.Text, Word = noted.Id }.By(
                        actor,
                        request.Reason,
                        now
                    )
                )
        );
}
