using Grains.Gatherings;
using Modules.Meetings;

namespace Web.Live;

/// <summary>
/// Decides who is sent news of a gathering: the members whom its roster (attendance list) would name, its minute-taker,
/// and the officers of its organisation or a higher one. The roster itself is drawn up by the same rule.
/// </summary>
public static class NewsScope
{
    /// <summary>Returns the member's relation to the gathering, or null if it does not concern them.</summary>
    /// <param name="invited">
    /// For gatherings that invite by list, the result of <see cref="GatheringQueries.Invited"/>.
    /// </param>
    public static Mine? Find(GatheringInfo info, GatheringTerms terms, Actor actor, Dictionary<string, bool>? invited)
    {
        var officer = RosterScope.IsOfficer(info, actor);
        // Null means that the member is not on the roster, and false that they are on it but not expected to attend.
        var expected =
            invited is not null && invited.TryGetValue(actor.Member, out var isExpected)
                ? isExpected
                : RosterScope.Covers(info, actor);
        return expected is not null || officer || actor.Member == terms.Proceedings.Recorder?.Member
            ? new Mine(expected == true, null, officer)
            : null;
    }
}
