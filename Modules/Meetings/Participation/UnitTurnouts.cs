using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>The people of one branch at a gathering. Those of a group count to its branch.</summary>
/// <param name="Present">实到: came in at least once.</param>
/// <param name="Inside">Have their seat now.</param>
internal sealed record UnitTurnout(string Node, string Name, int Expected, int Present, int Inside, int Excused);

/// <summary>
/// Splits a gathering by the branches to which its people belonged at the opening. It counts from the record, so the figures
/// are right from the moment of the end or of a correction.
/// </summary>
internal sealed class UnitTurnouts(HubDatabase database, RosterUnits units) : IFeature
{
    /// <summary>In the order of the tree, never by turnout.</summary>
    public async Task<UnitTurnout[]> GetAll(GatheringSummary gathering, CancellationToken cancellation)
    {
        var (info, openedAt) = (gathering.Info, gathering.Terms.OpenedAt ?? gathering.Info.OpensAt);
        if (await units.Read(info.Id, info.Node, info.Type, openedAt, cancellation) is not { } placement)
        {
            return [];
        }

        var lines = await database.Query<(string Member, Presence Presence, long Inside)>(
            $"""
            select r.member, {FigureQueries.PresenceOfLine},
                coalesce((select a.inside from attendance_mark a where a.gathering = r.gathering and a.member = r.member
                    order by a.id desc limit 1), 0)
            from roster_line r where r.gathering = {info.Id} and r.expected = 1
            """,
            cancellation
        );
        var byBranch = lines.ToLookup(line =>
            placement.UnitOf(line.Member) is var unit && unit == placement.Host ? unit : unit.Branch
        );
        return Array.ConvertAll(UnitTree.InOrder(byBranch.Select(static it => it.Key)), branch => new UnitTurnout(
            branch.Id,
            branch.Name,
            byBranch[branch].Count(),
            byBranch[branch].Count(static it => it.Presence == Presence.Present),
            byBranch[branch].Count(static it => it.Inside == 1),
            byBranch[branch].Count(static it => it.Presence == Presence.Excused)
        ));
    }
}
