namespace Grains.Gatherings;

/// <summary>
/// Records and finds lapsed places on a meeting's roster (participant list): the office or membership that gave the
/// place ended during the meeting (<see cref="RosterScope.HasLapsed"/>). That person also has no access after the
/// meeting. Somebody whose office ends only later keeps access to the meetings of their term.
/// </summary>
public sealed class LapsedPlaces(HubDatabase database) : IFeature
{
    /// <summary>
    /// Whether the roster row <c>r</c> of the gathering <c>g</c> gives access only if the member's current rights do
    /// too: while the meeting is open, or if it was flagged at the close. An individual invitation never lapses.
    /// </summary>
    internal static Sql MayLapse => $"(r.invited = 0 and (g.state = 'Open' or r.lapsed = 1))";

    /// <summary>Returns those of the gatherings in which the actor has lost their place.</summary>
    public async Task<HashSet<string>> FindLapsed(Actor actor, string[] gatherings, CancellationToken cancellation)
    {
        var lines = await database.Query<Line>(
            $"""
            select g.*, r.expected from gathering g join roster_line r on r.gathering = g.id and r.member = {actor.Member}
            where g.id in {gatherings} and {MayLapse}
            """,
            cancellation
        );
        return [.. lines.Where(it => RosterScope.HasLapsed(it.Info, actor, it.Expected)).Select(static it => it.Id)];
    }

    /// <summary>At the close, flags everybody who would not be on the roster if the meeting opened now.</summary>
    internal static void Mark(GatheringInfo info, UnitOfWork work)
    {
        // Places from a list do not lapse, except in a secretaries' meeting, where they depend on still holding office.
        if (info.InvitesByList() && info.Type != GatheringType.Secretaries)
        {
            return;
        }

        Sql secretaries =
            $"select o.member from office o where o.role in ('Secretary', 'Deputy') and {Rosters.IsOfficeHeldAt($"{work.At}")}";
        Sql stillEntitled =
            info.Type == GatheringType.Secretaries ? secretaries : Rosters.Invited(info with { OpensAt = work.At });
        work.Add(
            SqlWrite.May(
                $"""
                update roster_line set lapsed = 1 where gathering = {info.Id}
                    and member in (select member from roster_line where gathering = {info.Id} except {stillEntitled})
                """
            )
        );
    }

    private sealed class Line : GatheringData
    {
        /// <summary>The member was required to attend. Such a place survives a transfer out of the branch.</summary>
        public bool Expected { get; set; }
    }
}
