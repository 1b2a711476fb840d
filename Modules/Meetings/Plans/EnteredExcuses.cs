using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>Takes back 请假 that an officer entered for a member.</summary>
internal sealed record WithdrawEnteredExcuse(
    string? RequestId,
    string? Member,
    [Text(DecisionRecord.MaxReasonLength, Lines = true)] string? Reason
);

/// <summary>The member is told first, so that nobody becomes absent without knowing. Then the room takes the excuse away.</summary>
internal sealed class EnteredExcuses(
    CommandRunner commands,
    HubDatabase database,
    GatheringQueries gatherings,
    PlanService plans
) : IFeature
{
    /// <param name="actor">An officer of the meeting, or one of the member's own.</param>
    public async Task<Refusal?> Withdraw(Actor actor, GatheringInfo info, WithdrawEnteredExcuse request)
    {
        var (id, member) = (info.Id, request.Member ?? "");
        Sql entered = $"select excused_by from excuse where gathering = {id} and member = {member}";
        var note = new DecisionRecord(AmendmentKind.Excuse, $"{id}/{member}", info.Topic)
        {
            Members = [member],
            Page = id,
        };
        var refusal = await commands.Run(actor.Member, request.RequestId, $"withdraw-excuse {id} {member}", async now =>
            await gatherings.Find(id) is not { Terms.State: GatheringState.Planned or GatheringState.Open }
                ? PlanRefusals.ExcuseOver
            : await database.First<string>(entered) is not { } who ? AmendmentRefusals.Nothing
            : who == member ? PlanRefusals.OwnExcuse
            : note.By(actor, request.Reason, now)
        );
        // Sent again, it leaves alone an excuse that the member has given since.
        return refusal is not null || await database.First<string>(entered) == member
            ? refusal
            : await plans.Reply(info, new WithdrawExcuse(actor, member));
    }
}
