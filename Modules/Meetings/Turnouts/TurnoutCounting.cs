using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>
/// Keeps the stored turnout equal to the records. Database triggers list in <c>turnout_due</c> whatever may change a
/// figure, so no feature has to report its changes.
/// </summary>
public sealed class TurnoutCounting(
    HubDatabase database,
    CommandRunner commands,
    RosterUnits units,
    HubCalendar calendar
) : IFeature
{
    private const int MaxDuePerCommit = 200;

    /// <summary>A commit takes no further meeting once it has this many people, so that messages do not wait long for it.</summary>
    private const int LinesPerCommit = 1_000;

    private readonly MeetingCounter _counter = new(database, units, calendar);

    /// <summary>Counts a batch of the pending changes, the latest first, in one commit.</summary>
    /// <param name="source"><c>turnout_due</c> with a condition.</param>
    /// <param name="bad">Sets aside what cannot be counted. Without it, the fault is thrown.</param>
    internal async Task<Refusal?> CountSome(Sql source, BadItems? bad, CancellationToken cancellation)
    {
        // The version is read before everything that this count builds on.
        var version = await database.First<long>($"select version from turnout_version", cancellation);
        var due = await database.Query<(long Id, string? Gathering, string? Member)>(
            $"select id, gathering, member from {source} order by id desc limit {MaxDuePerCommit}",
            cancellation
        );
        var (update, done, misplaced) = (new TurnoutUpdate(database), new List<long>(), new HashSet<string>());
        var subjects = due.GroupBy(static it => (it.Gathering, it.Member), static it => it.Id);
        foreach (var subject in subjects.TakeWhile(_ => update.Lines < LinesPerCommit))
        {
            var (gathering, member) = subject.Key;
            await (bad?.Try(gathering ?? member!, Count) ?? Count());

            async Task Count()
            {
                if (gathering is null)
                {
                    misplaced.UnionWith(await FindMisplaced(member!, cancellation));
                }
                else
                {
                    await update.Replace(gathering, await _counter.Count(gathering, cancellation), cancellation);
                }

                done.AddRange(subject);
            }
        }

        if (done.Count == 0)
        {
            return null;
        }

        var changes = new Changes()
            .Must($"update turnout_version set version = version + 1 where version = {version}")
            .Insert($"turnout_due (gathering)", misplaced, static id => $"{id}")
            .Then(await update.ToChanges(cancellation));
        done.ForEach(id => changes.May($"delete from turnout_due where id = {id}"));
        return await commands.Run(changes);
    }

    /// <summary>
    /// Returns the member's meetings of those months in which they were counted at another home than the history now
    /// gives. An ordinary transfer leaves none, and a corrected branch all that were counted for the wrong one.
    /// </summary>
    private async Task<IEnumerable<string>> FindMisplaced(string member, CancellationToken cancellation)
    {
        var meetings = await database.Query<(string Id, DateTimeOffset At, string Home)>(
            $"""
            select g.id, g.opened_at, {RosterAsItWas.NodeOf($"who", $"g.opened_at")}
            from member who join roster_line r on r.member = who.id join gathering g on g.id = r.gathering
            where who.id = {member} and r.expected = 1 and {FigureQueries.IsHeld}
            """,
            cancellation
        );
        var counted = await database.Query<(string Month, string Home, int Meetings)>(
            $"select month, home, cast(sum(expected) as bigint) from month_person where member = {member} group by month, home",
            cancellation
        );
        return meetings
            .GroupBy(it => Period.From(Cycle.Month, calendar.DateOf(it.At)).Id)
            .Where(month =>
                month.CountBy(static it => it.Home).Any(it => !counted.Contains((month.Key, it.Key, it.Value)))
            )
            .SelectMany(static month => month.Select(static it => it.Id));
    }
}
