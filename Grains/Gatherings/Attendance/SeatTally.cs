using Platform.Organisation;

namespace Grains.Gatherings;

/// <summary>
/// The seats of a running gathering by organisation: the host, and each level below it with all its people. A change of
/// one person costs one step for each level, whatever the size of the roster.
/// </summary>
public sealed class SeatTally(RosterPlacement placement)
{
    private readonly Dictionary<RosterUnit, SeatCounts> _byUnit = new() { [placement.Host] = SeatCounts.None };
    private readonly Dictionary<RosterUnit, long> _revisions = [];

    public RosterPlacement Placement => placement;

    /// <summary>The host, and every organisation below it of which somebody is expected.</summary>
    public IReadOnlyDictionary<RosterUnit, SeatCounts> ByUnit => _byUnit;

    /// <summary>Rises with every change of the counts, or of anybody's line.</summary>
    public long Version { get; private set; }

    /// <summary>The <see cref="Version"/> at which somebody of this organisation last changed.</summary>
    public long RevisionOf(RosterUnit unit) => _revisions.GetValueOrDefault(unit);

    /// <summary>Notes a change that moves no count, such as a reminder.</summary>
    internal void Revise(Attendee who)
    {
        if (who.Expected)
        {
            Change(who, 0, who.Presence, who.Inside);
        }
    }

    /// <summary>Counts an expected person as they are now.</summary>
    internal void Add(Attendee who) => Change(who, 1, null, wasInside: false);

    /// <summary>Follows a change to an expected person, given their state before it.</summary>
    internal void Update(Attendee who, Presence was, bool wasInside)
    {
        if ((was, wasInside) != (who.Presence, who.Inside))
        {
            Change(who, 0, was, wasInside);
        }
    }

    private void Change(Attendee who, int expected, Presence? was, bool wasInside)
    {
        Version++;
        foreach (var unit in placement.UnitOf(who.Member).Upwards)
        {
            _revisions[unit] = Version;
            var seats = _byUnit.GetValueOrDefault(unit, SeatCounts.None);
            _byUnit[unit] = new SeatCounts(
                seats.Expected + expected,
                seats.Present + Step(who.Presence == Presence.Present, was == Presence.Present),
                seats.Excused + Step(who.Presence == Presence.Excused, was == Presence.Excused),
                seats.Inside + Step(who.Inside, wasInside)
            );
            if (unit == placement.Host)
            {
                break;
            }
        }

        static int Step(bool now, bool before) => (now ? 1 : 0) - (before ? 1 : 0);
    }
}
