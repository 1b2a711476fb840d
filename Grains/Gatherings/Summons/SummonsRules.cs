namespace Grains.Gatherings;

/// <summary>
/// Validates a summons, the request that creates a meeting: the caller's right, the limits on a trial (practice run),
/// the id, the topic, the length and the opening time. It also recognises a retry of a summons that was already stored.
/// </summary>
internal static class SummonsRules
{
    private static readonly TimeSpan MinLength = TimeSpan.FromMinutes(5);

    // A device's clock may be behind, so a time slightly in the past is taken to mean "now".
    private static readonly TimeSpan OpensAtSlack = TimeSpan.FromMinutes(5);

    /// <param name="id">The id of the meeting's grain, which the request must match.</param>
    /// <param name="isRepeat">The meeting exists already, so its opening time may have passed.</param>
    public static Refusal? Validate(string id, Actor actor, GatheringInfo request, TimeSpan length, bool isRepeat)
    {
        if ((RosterScope.AuthorizeSummoner(request, actor) ?? Trials.Validate(request)) is { } refusal)
        {
            return refusal;
        }

        var now = request.SummonedAt;
        var startsVotingMeetingNow = request.Type.HoldsVotes() && !request.WasPlanned() && !isRepeat;
        return request switch
        {
            _ when request.Id != id || !RoomId.IsWellFormed(id, RoomKind.Meeting) => GatheringRefusals.Id,
            _ when PlainText.CodePoints(request.Topic) is 0 or > RoomLimits.TopicCodePoints =>
                GatheringRefusals.TopicMissing,
            // A clerk may plan a meeting that votes, but only its chair may start one at once.
            _ when startsVotingMeetingNow && !Rights.Chairs(actor, request.NodePath) => AgendaRefusals.ClerkPlans,
            _ when length < MinLength || length > request.Type.MaxLength() => GatheringRefusals.LengthOutOfRange,
            // One refusal serves both ends: its text gives the whole allowed range.
            _ when !isRepeat && request.OpensAt < now - OpensAtSlack => GatheringRefusals.OpensAtPast,
            _ when request.OpensAt > now + RoomLimits.PlanAhead => GatheringRefusals.OpensAtPast,
            _ => null,
        };
    }

    public static bool IsRepeatOf(GatheringInfo stored, Actor actor, GatheringInfo request) =>
        (stored.Summoner, stored.Node, stored.Topic, stored.Trial)
        == (actor.Member, request.Node, request.Topic, request.Trial);
}
