namespace Grains.Gatherings;

/// <summary>
/// Tracks which attendees of a meeting have changed, so that a running count re-examines only them instead of the whole
/// roster.
/// </summary>
/// <typeparam name="TBasis">The count's other inputs. When they change, everybody is re-examined.</typeparam>
internal sealed class RosterChangeTracker<TBasis>(AttendanceState attendance)
{
    private HashSet<string>? _changedMembers;
    private TBasis? _basis;

    /// <summary>
    /// Returns the attendees who changed since the last call, or everybody at the first call and when the basis
    /// changes.
    /// </summary>
    public IReadOnlyCollection<Attendee> Take(TBasis basis)
    {
        var people =
            _changedMembers is not null && EqualityComparer<TBasis>.Default.Equals(_basis, basis)
                ? [.. _changedMembers.Select(member => attendance.Find(member)!)]
                : attendance.People;
        if (_changedMembers is null)
        {
            _changedMembers = [];
            attendance.AttendeeChanged += who => _changedMembers.Add(who.Member);
        }

        _basis = basis;
        _changedMembers.Clear();
        return people;
    }
}
