namespace Grains.Gatherings;

/// <summary>Whom a count has to look at again, so that it need not walk the roster.</summary>
/// <typeparam name="TBasis">Whatever else the count depends on.</typeparam>
internal sealed class RosterMoves<TBasis>(AttendanceState attendance)
{
    private HashSet<string>? _moved;
    private TBasis? _basis;

    /// <summary>
    /// Those who have moved since the last call. Everybody at the first call, and whenever the basis has changed.
    /// </summary>
    public IReadOnlyCollection<Attendee> Take(TBasis basis)
    {
        var people =
            _moved is not null && EqualityComparer<TBasis>.Default.Equals(_basis, basis)
                ? [.. _moved.Select(member => attendance.Find(member)!)]
                : attendance.People;
        if (_moved is null)
        {
            _moved = [];
            attendance.Moved += who => _moved.Add(who.Member);
        }

        _basis = basis;
        _moved.Clear();
        return people;
    }
}
