using Grains.Gatherings;

namespace Modules.Supervision;

/// <summary>
/// Compares the duties that follow from the facts with those that are stored, and says what to write and whom to tell.
/// </summary>
internal sealed class DutyReckoner(
    HubDatabase database,
    DutyPolicies policies,
    DutyQueries duties,
    YearReader reader,
    UnseenReckoner unseen,
    Responsible responsible,
    HubCalendar calendar
) : IFeature
{
    /// <summary>The kind of notice that a duty has changed. Id: the node.</summary>
    public const string Notice = "duties";

    /// <summary>A condition on the node <c>n</c>.</summary>
    internal static Sql Owes => $"n.kind in ('Branch', 'JointBranch', 'Committee')";

    /// <param name="touched">Nodes, each with the earliest year whose facts have changed.</param>
    internal async Task<Changes> Reckon((string Node, int? Year)[] touched, DateTimeOffset now)
    {
        var (today, versions, changes) = (calendar.DateOf(now), await policies.Versions(), new Changes());
        var owners = (
            await database.Query<(string Id, string Owner)>(
                $"select id, case when kind = 'Group' then parent else id end from node where id in {touched.Select(static it => it.Node).ToArray()}"
            )
        ).ToDictionary();
        var years = touched.ToLookup(it => owners.GetValueOrDefault(it.Node, ""), it => it.Year ?? today.Year);
        var nodes = await database.Query<DutyNode>(
            $"""
            {DutyNode.Select} where n.id in {owners.Values.ToArray()} and ({Owes} or b.node is not null)
            """
        );

        // A book that is new begins with last year, of which coverage and the assessment still ask.
        var first = nodes.ToDictionary(
            static it => it.Id,
            it =>
                Math.Min(
                    years[it.Id].Min(),
                    Math.Max(calendar.DateOf(it.CreatedAt).Year, it.Year is > 0 and var year ? year : today.Year - 1)
                )
        );
        var (changed, next) = (new List<(DutyLine? Was, DutyLine? Is)>(), new List<DutyLine>());
        for (
            var year = Period.From(Cycle.Year, new DateOnly(first.Values.Append(today.Year).Min(), 1, 1));
            year.First <= today;
            year = year.Next
        )
        {
            DutyNode[] some = [.. nodes.Where(it => first[it.Id] <= year.First.Year)];
            var stored = (await duties.Lines([.. some.Select(static it => it.Id)], year)).ToDictionary(Key);
            foreach (var line in (await reader.Read(some, year, versions, now)).SelectMany(ToStore))
            {
                next.Add(line);
                if (!stored.Remove(Key(line), out var was) || was != line)
                {
                    changed.Add((was, line));
                }
            }

            changed.AddRange(stored.Values.Select(static it => ((DutyLine?)it, (DutyLine?)null)));
        }

        Store(changes, nodes, changed, next, now);
        var leaders = await responsible.Along(nodes.Select(static it => it.Path), now);
        var told = changed
            .Select(static it => (it.Is ?? it.Was)!.Node)
            .Concat(await unseen.Reckon(changes, [.. nodes.Select(static it => it.Id)], versions.On(today), now))
            .ToHashSet();
        foreach (var node in nodes.Where(it => told.Contains(it.Id)))
        {
            changes.NotifyPage(node.Id, Notice, node.Id);
        }

        foreach (
            var (officer, node) in nodes
                .Where(it => told.Contains(it.Id))
                .SelectMany(it => leaders.Watching(it.Path), static (it, officer) => (officer, it.Id))
                .DistinctBy(static it => it.officer)
        )
        {
            changes.Push(officer, Notice, node).Push(officer, NoticeKinds.Desk, node);
        }

        return changes.Then(MissedNotices.Get(nodes, changed, leaders, calendar, now));
    }

    private static List<DutyLine> ToStore(BranchYear year) =>
        [
            .. DutyList.Counted([
                .. year.Lines().Where(it => it.State != DutyState.Unmeasured || it.EndsAt > year.Node.CreatedAt),
            ]),
        ];

    private static (string, DateTimeOffset, string, string) Key(DutyLine line) =>
        (line.Node, line.EndsAt, line.Duty, line.Period);

    // The book's version lets only one of two processes write.
    private void Store(
        Changes changes,
        IReadOnlyList<DutyNode> nodes,
        List<(DutyLine? Was, DutyLine? Is)> changed,
        List<DutyLine> lines,
        DateTimeOffset now
    )
    {
        var month = Period.From(Cycle.Month, calendar.DateOf(now));
        // A gathering that ran over midnight may yet be called off, which touches nothing.
        var ends = lines
            .Select(it =>
                (
                    it.Node,
                    At: it.State == DutyState.ToSign && it.EndsAt <= now ? it.EndsAt + RoomLimits.MaxLength : it.EndsAt
                )
            )
            .Where(it => it.At > now)
            .ToLookup(static it => it.Node, static it => it.At);
        foreach (var node in nodes)
        {
            var due = node.DissolvedAt is null
                ? ends[node.Id].Append(month.Ends(calendar)).Min()
                : DateTimeOffset.MaxValue;
            changes.Must(
                $"""
                insert into duty_book (node, year, due_at, reckoned_at, version)
                values ({node.Id}, {month.First.Year}, {due}, {now}, {(node.Version ?? 0) + 1})
                on conflict (node) do update set year = excluded.year, due_at = excluded.due_at,
                    reckoned_at = excluded.reckoned_at, version = excluded.version
                where duty_book.version = excluded.version - 1
                """
            );
        }

        foreach (var gone in changed.Where(static it => it.Is is null).Select(static it => it.Was!))
        {
            changes.May(
                $"delete from duty where node = {gone.Node} and ends_at = {gone.EndsAt} and duty = {gone.Duty} and period = {gone.Period}"
            );
        }

        changes.Insert(
            $"duty (node, ends_at, duty, period, state, unrecorded, have, needs, proof, at)",
            changed.Select(static it => it.Is).OfType<DutyLine>(),
            static it =>
                $"{it.Node}, {it.EndsAt}, {it.Duty}, {it.Period}, {(it.IsUnrecorded ? DutyState.Unmeasured : it.State)}, {it.IsUnrecorded}, {it.Have}, {it.Needs}, {it.Proof}, {it.At}",
            $"on conflict (node, ends_at, duty, period) do update set state = excluded.state, unrecorded = excluded.unrecorded, have = excluded.have, needs = excluded.needs, proof = excluded.proof, at = excluded.at"
        );
    }
}
