namespace Grains.Gatherings;

/// <summary>
/// Who is in which breakout group while a gathering is split. Only the gathering's grain uses it, so it needs no lock.
/// </summary>
public sealed class GroupsState
{
    private readonly Dictionary<string, PlannedGroup> _groups = [];
    private readonly Dictionary<string, string> _groupOf = [];

    public IEnumerable<string> Ids => _groups.Keys;

    /// <summary>
    /// The branch or Party group of each latecomer. It is read from the database before the turn in which they are
    /// assigned.
    /// </summary>
    public Dictionary<string, SplitUnit> UnitsOfLatecomers { get; set; } = [];

    public string? GroupOf(string member) => _groupOf.GetValueOrDefault(member);

    /// <summary>Null unless it is one of these groups.</summary>
    public int? SizeOf(string id) => _groups.GetValueOrDefault(id)?.Seats.Length;

    public void Add(string id, PlannedGroup group)
    {
        _groups[id] = group;
        foreach (var seat in group.Seats)
        {
            _groupOf[seat.Member] = id;
        }
    }

    /// <summary>The smallest group of their unit that has room, or else the smallest of all.</summary>
    public string GroupForLatecomer(string member)
    {
        var unit = UnitsOfLatecomers.GetValueOrDefault(member)?.Id;
        return _groups
            .MinBy(group =>
                (
                    group.Value.Unit != unit || group.Value.Seats.Length >= BreakoutLimits.MaxPeople,
                    group.Value.Seats.Length
                )
            )
            .Key;
    }

    /// <summary>Removes a member from their group, and returns those who stay.</summary>
    public GroupSeat[] Unseat(string member)
    {
        var id = _groupOf[member];
        _groupOf.Remove(member);
        _groups[id] = _groups[id] with { Seats = Array.FindAll(_groups[id].Seats, it => it.Member != member) };
        return _groups[id].Seats;
    }

    /// <summary>Adds a member to a group or updates their entry, and returns all members of that group.</summary>
    public GroupSeat[] Seat(string id, GroupSeat seat)
    {
        var seats = _groups[id].Seats;
        seats = _groupOf.ContainsKey(seat.Member)
            ? Array.ConvertAll(seats, it => it.Member == seat.Member ? seat : it)
            : [.. seats, seat];
        Add(id, _groups[id] with { Seats = seats });
        return seats;
    }
}
