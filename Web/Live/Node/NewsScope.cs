using Grains.Gatherings;
using Modules.Meetings;

namespace Web.Live;

/// <summary>
/// Whom a gathering concerns: those its roster would name, and the officers of its node or above. The same rule freezes
/// the roster.
/// </summary>
public static class NewsScope
{
    /// <summary>How the member stands to it; null where it is not for this member.</summary>
    /// <param name="invited">For kinds that span units: <see cref="GatheringQueries.Invited"/>.</param>
    public static Mine? Find(GatheringInfo info, GatheringTerms terms, Actor actor, Dictionary<string, bool>? invited)
    {
        var officer = RosterScope.IsOfficer(info, actor);
        var expected =
            invited is not null && invited.TryGetValue(actor.Member, out var counts)
                ? counts
                : RosterScope.Covers(info, actor);
        return expected is not null || officer || actor.Member == terms.Proceedings.Recorder?.Member
            ? new Mine(expected == true, null, officer)
            : null;
    }
}
