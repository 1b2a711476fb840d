namespace Grains.Gatherings;

/// <summary>
/// How a gathering is split into breakout groups. The names are stored and sent in camelCase; never rename one.
/// </summary>
public enum SplitBy
{
    Branch,

    /// <summary>
    /// By Party group (党小组), a subdivision of a branch. Members who are in none go with the rest of their branch.
    /// </summary>
    PartyGroup,
    Random,
}

/// <summary>A branch or a Party group.</summary>
public sealed record SplitUnit(string Id, string Name);

/// <param name="Unit">The id of the unit that it stands for, or empty.</param>
public sealed record PlannedGroup(string Name, string Unit, GroupSeat[] Seats);

/// <summary>
/// Divides two or more people into breakout groups. No group has more than fifty, and nobody is alone.
/// </summary>
internal static class GroupPlanner
{
    private static readonly SplitUnit Mixed = new("", "联合小组");

    /// <summary>
    /// Random groups of at most <paramref name="size"/>. With pairs and an odd number of people, one group has three.
    /// </summary>
    public static PlannedGroup[] AtRandom(GroupSeat[] people, int size, Random random)
    {
        GroupSeat[] shuffled = [.. people];
        random.Shuffle(shuffled);
        return [.. Deal(shuffled, size).Select(static (seats, nth) => new PlannedGroup($"第 {nth + 1} 组", "", seats))];
    }

    /// <summary>
    /// One group for each unit. People who are the only one of their unit form a mixed group, and if there is just one
    /// such person, they join the smallest unit.
    /// </summary>
    public static PlannedGroup[] ByUnit(GroupSeat[] people, IReadOnlyDictionary<string, SplitUnit> unitOf)
    {
        var all = people.ToLookup(who => unitOf.GetValueOrDefault(who.Member, Mixed));
        var units = all.Where(static unit => unit.Key != Mixed && unit.Count() > 1)
            .OrderBy(static unit => unit.Key.Name, StringComparer.Ordinal)
            .ThenBy(static unit => unit.Key.Id, StringComparer.Ordinal)
            .Select(static unit => (Unit: unit.Key, People: unit.ToList()))
            .ToList();
        var rest = all.Where(static unit => unit.Key == Mixed || unit.Count() == 1)
            .SelectMany(static unit => unit)
            .ToList();
        if (rest is [var single])
        {
            units.MinBy(static unit => unit.People.Count).People.Add(single);
        }
        else if (rest.Count > 0)
        {
            units.Add((Mixed, rest));
        }

        return [.. units.SelectMany(static unit => GroupsOf(unit.Unit, [.. unit.People]))];
    }

    private static IEnumerable<PlannedGroup> GroupsOf(SplitUnit unit, GroupSeat[] people)
    {
        var parts = Deal(people, BreakoutLimits.MaxPeople);
        return parts.Select(
            (seats, nth) => new PlannedGroup(parts.Length > 1 ? $"{unit.Name}（{nth + 1}）" : unit.Name, unit.Id, seats)
        );
    }

    /// <summary>Deals people into as few even groups as the size allows, of at least two each.</summary>
    private static GroupSeat[][] Deal(GroupSeat[] people, int size)
    {
        var count = Math.Min((people.Length + size - 1) / size, people.Length / 2);
        return
        [
            .. people
                .Index()
                .GroupBy(it => it.Index % count, static it => it.Item)
                .Select(static group => group.ToArray()),
        ];
    }
}
