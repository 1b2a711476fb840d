namespace Grains.Gatherings;

/// <summary>What a meeting checks of the summons that founds it.</summary>
internal static class SummonsRules
{
    private static readonly TimeSpan ShortestLength = TimeSpan.FromMinutes(5);

    // A device's clock may be behind while its owner means "now".
    private static readonly TimeSpan OpensAtSlack = TimeSpan.FromMinutes(5);

    /// <param name="id">Of the meeting that was asked.</param>
    /// <param name="isRepeat">It exists already, so its time may have passed.</param>
    public static Refusal? Ask(string id, Actor by, GatheringCharter asked, TimeSpan length, bool isRepeat)
    {
        var now = asked.SummonedAt;
        return RosterScope.AskCall(asked, by)
            ?? Trials.Ask(asked)
            ?? (
                asked.Id != id || !RoomId.IsWellFormed(id, RoomKind.Meeting) ? GatheringRefusals.Id
                : PlainText.CodePoints(asked.Topic) is 0 or > RoomLimits.TopicCodePoints
                    ? GatheringRefusals.TopicMissing
                : asked.Type.Votes() && !asked.WasPlanned() && !isRepeat && !Rights.Chairs(by, asked.NodePath)
                    ? AgendaRefusals.ClerkPlans
                : length < ShortestLength || length > asked.Type.LongestLength() ? GatheringRefusals.LengthOutOfRange
                : asked.OpensAt < now - OpensAtSlack && !isRepeat || asked.OpensAt > now + RoomLimits.PlanAhead
                    ? GatheringRefusals.OpensAtPast
                : null
            );
    }

    public static bool IsRepeatOf(GatheringCharter stored, Actor by, GatheringCharter asked) =>
        (stored.Summoner, stored.Node, stored.Topic, stored.Trial) == (by.Member, asked.Node, asked.Topic, asked.Trial);
}
