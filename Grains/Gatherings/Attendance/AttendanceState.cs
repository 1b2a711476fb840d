namespace Grains.Gatherings;

/// <summary>
/// The in-memory attendance of one gathering (meeting). A person is "present" once they have come at all, and "inside"
/// while connected, on site (in the hall), or "lost": without a device, but still given time to reconnect. Methods
/// return the mark (an "in" or "out" event) that the caller must commit, if any. Counts are updated incrementally, so
/// that expected = present + excused + absent always holds and no message or tick scans the roster. Only the grain's
/// turn touches it, so it needs no lock.
/// </summary>
/// <param name="inLifeGroup">The gathering is a life group's, where only Party members earn points.</param>
public sealed class AttendanceState(bool inLifeGroup = false)
{
    private readonly SortedDictionary<string, Attendee> _people = new(StringComparer.Ordinal);
    private readonly HashSet<string> _changed = [];

    /// <summary>Those who are <see cref="Attendee.Lost"/>, or have reconnected since the last tick.</summary>
    private readonly HashSet<Attendee> _awaitingReconnect = [];
    private int _expected,
        _present,
        _excused,
        _inside,
        _eligible,
        _eligibleInside;
    public Counts Counts => new(_expected, _present, _excused, _inside, _eligible, _eligibleInside);
    public IReadOnlyCollection<Attendee> People => _people.Values;

    /// <summary>How long a member stays inside without a device. Null until the meeting opens.</summary>
    public TimeSpan? Grace { get; set; }

    /// <summary>The counts by organisation. Null unless the gathering has been open in this activation.</summary>
    public SeatTally? Seats { get; private set; }

    /// <summary>How many Party members of the roster are inside.</summary>
    public int MembersInside { get; private set; }

    /// <summary>Raised when somebody joins the roster, or their devices, on-site status or marks change.</summary>
    public event Action<Attendee>? AttendeeChanged;

    public Attendee? Find(string member) => _people.GetValueOrDefault(member);

    /// <summary>Adds roster lines of people the room has not seen yet.</summary>
    public void Load(IReadOnlyList<RosterLine> lines)
    {
        foreach (var line in lines)
        {
            var who = _people[line.Member] = new Attendee(line.Member, line.Name, line, inLifeGroup);
            AttendeeChanged?.Invoke(who);
            _expected += line.Expected ? 1 : 0;
            _eligible += line.Eligible ? 1 : 0;
        }
    }

    /// <summary>Starts counting the seats by organisation. Call it once the roster is loaded.</summary>
    public void CountSeats(RosterPlacement placement)
    {
        Seats = new SeatTally(placement);
        foreach (var who in _people.Values.Where(static who => who.Expected))
        {
            Seats.Add(who);
        }
    }

    /// <summary>Adds a person who may watch without being on the roster, such as a higher officer.</summary>
    public Attendee AddObserver(Actor actor)
    {
        var observer = new Attendee(actor.Member, actor.Name, line: null);
        _people[actor.Member] = observer;
        return observer;
    }

    /// <summary>Marks the person as sitting in (列席), which leaves them out of the number inside.</summary>
    public void SitIn(NamedPerson observer)
    {
        var who = Find(observer.Member)
            ?? (_people[observer.Member] = new Attendee(observer.Member, observer.Name, line: null));
        _inside -= who is { Inside: true, SitsIn: false } ? 1 : 0;
        who.SitsIn = true;
    }

    /// <summary>Sets whether the person is in the hall. Returns a mark to commit if a stay begins or ends.</summary>
    public AttendanceMark? SetOnSite(Attendee who, bool on, DateTimeOffset now)
    {
        (who.OnSite, who.Lost) = (on, null);
        Seats?.Revise(who);
        MarkChanged(who.Member);
        AttendeeChanged?.Invoke(who);
        return SetInside(who, inside: on || who.Connected, now);
    }

    /// <summary>Discards a stay that was marked by mistake, and returns when it began.</summary>
    public DateTimeOffset UndoMistakenStay(Attendee who)
    {
        var (inside, presence) = (who.Inside, who.Presence);
        var since = who.ForgetStays();
        MarkChanged(who.Member);
        Recount(who, inside, presence);
        return since;
    }

    /// <summary>Keeps a person inside while they continue in an external video conference.</summary>
    public void FollowConference(Attendee who, DateTimeOffset now)
    {
        (who.ConferenceAt, who.Lost) = (now, null);
        MarkChanged(who.Member);
        AttendeeChanged?.Invoke(who);
    }

    public void Apply(AttendanceMark mark)
    {
        if (!_people.TryGetValue(mark.Member, out var who))
        {
            who = _people[mark.Member] = new Attendee(mark.Member, "", line: null);
        }

        var (inside, presence) = (who.Inside, who.Presence);
        who.Apply(mark);
        AttendeeChanged?.Invoke(who);
        Recount(who, inside, presence);
    }

    public void Apply(Excuse excuse)
    {
        if (_people.TryGetValue(excuse.Member, out var who))
        {
            var (inside, presence) = (who.Inside, who.Presence);
            who.Excuse = excuse.IsWithdrawn ? null : excuse;
            Seats?.Revise(who);
            Recount(who, inside, presence);
        }
    }

    /// <summary>Adds a device. Returns the mark to commit if a stay begins.</summary>
    public AttendanceMark? Enter(Attendee who, string node, string device, DateTimeOffset now, string? session = null)
    {
        who.AddDevice(node, device, session);
        if (who.IsInGrace)
        {
            MarkChanged(who.Member);
        }

        (who.Lost, who.LeftAt) = (null, null);
        AttendeeChanged?.Invoke(who);
        return SetInside(who, inside: true, now);
    }

    /// <summary>Removes a device. Returns the mark to commit if the stay ends at once.</summary>
    public AttendanceMark? Exit(Attendee who, string node, string device, bool lost, DateTimeOffset now)
    {
        // A device that only watched was never added, so its exit changes nothing.
        var hadDevice = who.RemoveDevice(node, device);
        if (hadDevice && !lost)
        {
            who.LeftAt = now;
        }
        AttendeeChanged?.Invoke(who);
        if (!hadDevice || who.Connected || !who.Inside)
        {
            return null;
        }

        who.LastSeen = now;
        if (who.OnSite)
        {
            return null;
        }

        // A stale connection from before a network change must not give a grace period to somebody who has left.
        var hasJustLeftOnPurpose = who.LeftAt is { } leftAt && now - leftAt <= RoomLimits.DeadUnnoticed;
        if (!hasJustLeftOnPurpose)
        {
            StartGracePeriod(who, now);
            return null;
        }

        return SetInside(who, inside: false, now);
    }

    /// <summary>Handles leaving by a separate request, such as signing out. Returns any mark to commit.</summary>
    public AttendanceMark? Depart(Attendee who, Departure departure, DateTimeOffset now)
    {
        if (!departure.SignedOut)
        {
            // A remaining connection may be another tab, so it stays. If it is stale, it gets no grace when it drops.
            who.LeftAt = now;
        }
        else if (who.RemoveSessions(departure.Sessions))
        {
            AttendeeChanged?.Invoke(who);
        }

        if (who.Connected)
        {
            return null;
        }

        who.LastSeen = who.Lost?.At ?? now;
        return who.OnSite ? null : SetInside(who, inside: false, who.LastSeen.Value);
    }

    /// <summary>Drops all devices of a web node that has stopped or no longer responds.</summary>
    public void LoseNode(string node, DateTimeOffset now)
    {
        foreach (var who in _people.Values)
        {
            var hadDeviceThere = who.RemoveNode(node);
            if (!hadDeviceThere)
            {
                continue;
            }
            AttendeeChanged?.Invoke(who);
            if (!who.Connected && who.Inside)
            {
                who.LastSeen = now;
                StartGracePeriod(who, now);
            }
        }
    }

    /// <summary>
    /// After a restart no devices are known. Everybody who was inside gets time to reconnect, or else counts as having
    /// left at <paramref name="alive"/>.
    /// </summary>
    public void LoseAll(DateTimeOffset alive, DateTimeOffset until)
    {
        foreach (var who in _people.Values.Where(w => w.Inside))
        {
            who.LastSeen = alive;
            StartGracePeriod(who, alive, atLeastUntil: until);
        }
    }

    /// <summary>After a reload in the same activation, keeps the devices of those who are inside.</summary>
    public void CopyDevicesFrom(AttendanceState discarded, DateTimeOffset now)
    {
        _changed.UnionWith(discarded._changed);
        foreach (var who in _people.Values.Where(static who => who.Inside))
        {
            var before = discarded.Find(who.Member);
            if (before is not null)
            {
                who.CopyDevicesFrom(before);
                AttendeeChanged?.Invoke(who);
            }

            if (!who.Connected)
            {
                StartGracePeriod(who, before?.Lost?.At ?? now);
            }
        }
    }

    /// <summary>Ends the stays of those who did not reconnect in time, as of when they were lost.</summary>
    public IEnumerable<AttendanceMark> EndExpiredGracePeriods(DateTimeOffset now)
    {
        _awaitingReconnect.RemoveWhere(static w => w.Lost is null);
        return
        [
            .. _awaitingReconnect
                .Where(w => w.Lost!.Value.Until <= now)
                .OrderBy(static w => w.Member, StringComparer.Ordinal)
                .Select(w => SetInside(w, inside: false, w.Lost!.Value.At)!),
        ];
    }

    /// <summary>Returns the marks that end every stay when the gathering closes.</summary>
    public IEnumerable<AttendanceMark> EndAll(DateTimeOffset now) =>
        [.. _people.Values.Where(w => w.Inside).Select(w => SetInside(w, inside: false, w.Lost?.At ?? now)!)];

    /// <summary>Marks the member's roster line as changed, for <see cref="TakeChanges"/>.</summary>
    public void MarkChanged(string member) => _changed.Add(member);

    /// <summary>Records that a person was reminded to come.</summary>
    public void Remind(Attendee who, DateTimeOffset at, string? actor = null)
    {
        (who.RemindedAt, who.RemindedBy) = (at, actor);
        MarkChanged(who.Member);
        Seats?.Revise(who);
    }

    /// <summary>Roster lines that changed since the last call.</summary>
    public RosterStatus[] TakeChanges(DateTimeOffset now)
    {
        if (_changed.Count == 0)
        {
            return [];
        }

        var changes = _changed
            .Select(Find)
            .OfType<Attendee>()
            .Where(w => w.Line is not null)
            .Select(w => w.ToStatus(now))
            .ToArray();
        _changed.Clear();
        return changes;
    }

    /// <summary>Keeps a person who has no device inside for a while, so that they can reconnect without a break in their stay.</summary>
    private void StartGracePeriod(Attendee who, DateTimeOffset lostAt, DateTimeOffset atLeastUntil = default)
    {
        if (who.OnSite || who.IsInConference)
        {
            return;
        }

        var until = lostAt + (Grace ?? RoomLimits.Linger);
        who.Lost = (lostAt, until > atLeastUntil ? until : atLeastUntil);
        // IsInGrace means that they still count for the quorum. They do not if only atLeastUntil keeps them inside,
        // because an outage has used up the grace. A guest's page polls, so it has no connection between requests.
        // Guests are therefore never shown as dropped.
        who.IsInGrace = Grace is not null && who.Line?.Category != Category.Guest && until >= atLeastUntil;
        _awaitingReconnect.Add(who);
        if (who.IsInGrace)
        {
            MarkChanged(who.Member);
            AttendeeChanged?.Invoke(who);
        }
    }

    /// <summary>Records that the person came in or went out. Returns the mark to commit, or null if nothing changed.</summary>
    private AttendanceMark? SetInside(Attendee who, bool inside, DateTimeOffset at)
    {
        if (who.Inside == inside)
        {
            return null;
        }

        var mark = new AttendanceMark(who.Member, inside, at);
        Apply(mark);
        return mark;
    }

    /// <summary>Updates the counts after a change to one person, given their state before it.</summary>
    private void Recount(Attendee who, bool wasInside, Presence was)
    {
        var step = (who.Inside ? 1 : 0) - (wasInside ? 1 : 0);
        _inside += who.SitsIn ? 0 : step;
        _eligibleInside += who.Eligible ? step : 0;
        MembersInside += who.IsPartyMember ? step : 0;
        if (who.Expected && was != who.Presence)
        {
            _present += (who.Presence == Presence.Present ? 1 : 0) - (was == Presence.Present ? 1 : 0);
            _excused += (who.Presence == Presence.Excused ? 1 : 0) - (was == Presence.Excused ? 1 : 0);
        }

        if (who.Expected)
        {
            Seats?.Update(who, was, wasInside);
        }

        _changed.Add(who.Member);
    }
}
