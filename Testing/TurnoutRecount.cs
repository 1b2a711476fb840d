using Platform.Core;
using Platform.Organisation;
using Platform.Storage;

namespace Testing;

/// <summary>One cell of the participation page, with the people of its top line.</summary>
public sealed class RecountedCell
{
    public HashSet<string> Meetings { get; } = [];
    public HashSet<string> Unsigned { get; } = [];
    public HashSet<string> FromAbove { get; } = [];
    public HashSet<string> PeopleExpected { get; } = [];
    public HashSet<string> PeoplePresent { get; } = [];
    public int Expected { get; set; }
    public int Present { get; set; }
}

/// <summary>
/// Counts the participation page again from the meetings' records, person by person. It uses none of the stored figures,
/// and none of the code that makes them.
/// </summary>
public static class TurnoutRecount
{
    /// <summary>Returns the cells by organisation and month, such as 2026-07.</summary>
    public static async Task<Dictionary<(string Node, string Month), RecountedCell>> CountAsync(
        HubDatabase database,
        DateTimeOffset since = default
    )
    {
        var parents = (await database.Query<(string, string?)>($"select id, parent from node")).ToDictionary();
        var formerParents = (
            await database.Query<(string Node, DateTimeOffset Until, string? Parent)>(
                $"select node, until, parent from node_history order by version"
            )
        ).ToLookup(static it => it.Node);
        var visits = (
            await database.Query<(string Member, string Node, long Since, long? Until)>(
                $"select member, node, since, until from membership where kind = 'Card'"
            )
        ).ToLookup(static it => it.Member);
        var meetings = await database.Query<(string, string, GatheringType, string, DateTimeOffset, int?, int?)>(
            $"""
            select g.id, g.node, g.type, g.state, g.opened_at, late.counted_expected, late.counted_present
            from gathering g left join late_entry late on late.gathering = g.id
            where g.state in ('Closed', 'Signed') and g.trial = 0 and g.voided = 0 and g.opened_at >= {since}
            """
        );

        var cells = new Dictionary<(string, string), RecountedCell>();
        foreach (var (id, host, type, state, at, countedExpected, countedPresent) in meetings)
        {
            var lines = await database.Query<(string Member, string Home)>(
                $"""
                select m.id, {RosterAsItWas.NodeOf($"m", $"{at}")} from roster_line r join member m on m.id = r.member
                where r.gathering = {id} and r.expected = 1
                """
            );
            var came = (
                await database.Query<string>(
                    $"select member from attendance_mark where gathering = {id} and inside = 1"
                )
            ).ToHashSet();
            var isClosedCircle =
                type is GatheringType.BranchCommittee or GatheringType.PartyCommittee or GatheringType.DemocraticLife;
            foreach (var (member, home) in lines)
            {
                var place = visits[member]
                    .Where(it => it.Since <= at.Ms() && !(it.Until <= at.Ms()))
                    .Select(static it => it.Node)
                    .Prepend(home)
                    .FirstOrDefault(node => !isClosedCircle && Upwards(node).Contains(host), host);
                foreach (var cell in Upwards(place).Select(CellOf))
                {
                    cell.Expected++;
                    cell.PeopleExpected.Add(member);
                    if (came.Contains(member))
                    {
                        cell.Present++;
                        cell.PeoplePresent.Add(member);
                    }
                }
            }

            foreach (var cell in Upwards(host).Select(CellOf))
            {
                cell.Expected += Math.Max(0, (countedExpected ?? 0) - lines.Count);
                cell.Present += Math.Max(0, (countedPresent ?? 0) - lines.Count(it => came.Contains(it.Member)));
            }

            IEnumerable<string> Upwards(string? node)
            {
                for (
                    ;
                    node is not null;
                    node = formerParents[node].FirstOrDefault(it => it.Until > at).Parent ?? parents[node]
                )
                {
                    yield return node;
                }
            }

            RecountedCell CellOf(string node)
            {
                var key = (node, Period.From(Cycle.Month, HubCalendar.Usual.DateOf(at)).Id);
                var cell = cells.GetValueOrDefault(key) ?? (cells[key] = new RecountedCell());
                if (cell.Meetings.Add(id))
                {
                    cell.Unsigned.UnionWith(state == "Signed" ? [] : [id]);
                    cell.FromAbove.UnionWith(Upwards(host).Contains(node) ? [] : [id]);
                }

                return cell;
            }
        }

        return cells;
    }
}
