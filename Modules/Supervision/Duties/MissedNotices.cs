using Platform.Notifications;

namespace Modules.Supervision;

/// <summary>
/// Tells whoever has to act, and one level up, that duties were missed. An officer gets one line a month, however many branches and
/// duties it is about, and it waits for the morning's digest.
/// </summary>
internal static class MissedNotices
{
    /// <summary>So long a missed duty stays on the desk.</summary>
    public static readonly TimeSpan Shown = TimeSpan.FromDays(14);

    private const string Event = "missed/";

    public static Changes Get(
        IReadOnlyList<DutyNode> nodes,
        List<(DutyLine? Was, DutyLine? Is)> changed,
        Leaders leaders,
        HubCalendar calendar,
        DateTimeOffset now
    )
    {
        var (changes, paths) = (new Changes(), nodes.ToDictionary(static it => it.Id, static it => it.Path));
        // What was already over when the hub first looked is no news.
        var told = changed
            .Where(static it => it is { Was.State: DutyState.Open or DutyState.ToSign, Is.State: DutyState.Missed })
            .Select(it => (it.Is!.Node, Month: MonthOf(it.Is)))
            .Distinct()
            .SelectMany(
                it => leaders.Acting(paths[it.Node]).Union(leaders.Above(paths[it.Node])),
                static (it, member) => (it.Node, it.Month, Member: member)
            )
            .ToList();
        Sql once = $"on conflict do nothing";
        changes.Insert(
            $"duty_notice (node, month, member)",
            told,
            static it => $"{it.Node}, {it.Month.Id}, {it.Member}",
            once
        );
        foreach (var month in told.GroupBy(static notice => notice.Month.Id, static notice => notice.Member))
        {
            changes.Then(
                InboxLines.AddForEach(month.Distinct(), Event + month.Key, Urgency.Digest, MorningDigest.Place, now)
            );
        }

        foreach (var (node, month, _) in told.DistinctBy(static it => it.Node))
        {
            changes.May($"delete from duty_notice where node = {node} and month < {month.Previous.Id}");
        }

        foreach (
            var (node, month) in changed
                .Where(static it => it is { Was.State: DutyState.Missed, Is: not { State: DutyState.Missed } })
                .Select(it => (it.Was!.Node, MonthOf(it.Was)))
                .Distinct()
        )
        {
            Withdraw(changes, node, month, calendar);
        }

        return changes;

        Period MonthOf(DutyLine line) => Period.From(Cycle.Month, calendar.DateOf(line.EndsAt.AddMilliseconds(-1)));
    }

    // An officer keeps the line as long as it is true of any of their branches.
    private static void Withdraw(Changes changes, string node, Period month, HubCalendar calendar)
    {
        Sql cleared = $"""
            from duty_notice where node = {node} and month = {month.Id} and not exists (
                select 1 from duty d
                where d.node = {node} and d.state = 'Missed' and d.ends_at > {month.Begins(calendar)}
                and d.ends_at <= {month.Ends(calendar)})
            """;
        Sql obsolete = $"""
            event = {Event + month.Id} and member in (select member {cleared})
                and not exists (select 1 from duty_notice o where o.member = inbox.member and o.month = {month.Id}
                    and o.node <> {node})
            """;
        changes.May(InboxLines.Remove(obsolete)).May($"delete {cleared}");
    }
}
