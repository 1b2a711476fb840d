namespace Grains.Gatherings;

/// <summary>
/// One person's in-memory attendance in a gathering (meeting): their devices, whether they are inside, and for how
/// long. The person either has a line on the roster (participant list) or is an observer without one, such as an
/// officer of a higher organisation. <see cref="AttendanceState"/> owns and updates these objects.
/// </summary>
public sealed class Attendee(string member, string name, RosterLine? line, bool inLifeGroup = false)
{
    /// <summary>The connected devices, each with its sign-in session.</summary>
    private readonly Dictionary<(string Node, string Device), string?> _devices = [];

    /// <summary>The sign-in session of the device that disconnected last.</summary>
    private string? _lastSession;
    private DateTimeOffset _stayBeganAt;
    private TimeSpan _timeInEarlierStays;
    private bool _hadDevice;
    public string Member => member;
    public string Name => name;
    public RosterLine? Line => line;

    /// <summary>The person is required to attend (应到).</summary>
    public bool Expected => line is { Expected: true };

    /// <summary>The person may vote here.</summary>
    public bool Eligible => line is { Eligible: true };
    public bool IsPartyMember => line is not null && Rights.IsPartyMember(line.Category);

    /// <summary>
    /// Whether the person earns points: a member on the roster who has that right. In a life group (组织生活小组, which
    /// meets outside the branches), only Party members do.
    /// </summary>
    public bool Earns { get; } =
        line is not null
        && Rights.Authorize(line.Belonging, Right.EarnPoints) is null
        && (!inLifeGroup || Rights.IsPartyMember(line.Category));

    /// <summary>The person is connected, on site, or was disconnected only a moment ago.</summary>
    public bool Inside { get; private set; }
    public bool Connected => _devices.Count > 0;
    public IEnumerable<string> Nodes => _devices.Keys.Select(static it => it.Node).Distinct();

    /// <summary>Marked as physically in the hall (现场). The person then stays inside without a device.</summary>
    public bool OnSite { get; set; } = line is { OnSite: true };

    public DateTimeOffset? ConferenceAt { get; set; } = line?.ConferenceAt;

    /// <summary>The person followed the video conference link, and stays inside without a device.</summary>
    public bool IsInConference => Inside && ConferenceAt >= _stayBeganAt;

    /// <summary>The person sits in as an observer (列席) and is left out of all counts.</summary>
    public bool SitsIn { get; set; }

    /// <summary>When a device of theirs last went away.</summary>
    public DateTimeOffset? LastSeen { get; set; }
    public DateTimeOffset? FirstIn { get; private set; }
    public DateTimeOffset LastMarkAt { get; private set; }
    public Excuse? Excuse { get; set; }
    public int Messages { get; set; }

    /// <summary>When this person was last reminded to come.</summary>
    public DateTimeOffset? RemindedAt { get; set; }

    /// <summary>Who reminded them. It is not stored, so after a reload every officer counts as another one.</summary>
    public string? RemindedBy { get; set; }

    /// <summary>When the last device was lost, and the deadline to reconnect without a break.</summary>
    public (DateTimeOffset At, DateTimeOffset Until)? Lost { get; set; }

    /// <summary>
    /// The person is <see cref="Lost"/> but still counts for the quorum. A guest does not, nor does somebody whose
    /// grace was used up by an outage, although both stay inside until the deadline.
    /// </summary>
    public bool IsInGrace
    {
        get => field && Lost is not null;
        set;
    }

    /// <summary>When they left on purpose, unless they have entered since.</summary>
    public DateTimeOffset? LeftAt { get; set; }
    public Presence Presence =>
        FirstIn is not null ? Presence.Present
        : Excuse is not null ? Presence.Excused
        : Presence.Absent;

    public void AddDevice(string node, string device, string? session) =>
        (_devices[(node, device)], _hadDevice) = (session, true);

    /// <summary>Copies the device state from the instance that a reload of the room has discarded.</summary>
    public void CopyDevicesFrom(Attendee discarded)
    {
        (_lastSession, LastSeen, _hadDevice) = (discarded._lastSession, discarded.LastSeen, discarded._hadDevice);
        foreach (var (device, session) in discarded._devices)
        {
            _devices[device] = session;
        }
    }

    public bool HasDevice(string node, string device) => _devices.ContainsKey((node, device));

    public bool RemoveDevice(string node, string device)
    {
        if (!_devices.Remove((node, device), out var session))
        {
            return false;
        }

        _lastSession = session;
        return true;
    }

    /// <summary>Removes the devices on this web node. Returns whether there were any.</summary>
    public bool RemoveNode(string node) => RemoveDevices((at, _) => at == node);

    /// <summary>Removes the devices of these sign-in sessions. Returns whether there were any.</summary>
    public bool RemoveSessions(string[] sessions) => RemoveDevices((_, session) => sessions.Contains(session));

    /// <summary>
    /// Whether one of these sessions has a connected device, or had the lost device for which the person is kept
    /// inside. After a restart that device is unknown, so any session matches.
    /// </summary>
    public bool IsSeatedUnder(string[] sessions) =>
        Connected
            ? _devices.Values.Any(session => sessions.Contains(session))
            : Lost is not null && (_lastSession is null || sessions.Contains(_lastSession));

    /// <summary>Applies a new or replayed mark. A mark is about the person, not about one device.</summary>
    public void Apply(AttendanceMark mark)
    {
        LastMarkAt = mark.At;
        if (mark.Inside && !Inside)
        {
            Inside = true;
            _stayBeganAt = mark.At;
            // Being marked on site brings no device back, so it does not reset when the last one went away.
            if (!OnSite)
            {
                LastSeen = null;
            }
            FirstIn ??= mark.At;
        }
        else if (!mark.Inside && Inside)
        {
            Inside = false;
            _timeInEarlierStays += mark.At - _stayBeganAt;
            Lost = null;
            LastSeen ??= mark.At;
            _devices.Clear();
        }
    }

    /// <summary>Whether the only sign of attendance is that somebody ticked the person as on site, and earlier stays are short enough to be mis-taps.</summary>
    public bool IsOnlyTicked =>
        FirstIn is not null
        && !_hadDevice
        && Messages == 0
        && ConferenceAt is null
        && _timeInEarlierStays < TimeSpan.FromMinutes(2);

    /// <summary>
    /// Undoes a mistaken tick as on site: discards the current stay, or all stays if <see cref="IsOnlyTicked"/>.
    /// Returns when the first discarded stay began.
    /// </summary>
    public DateTimeOffset ForgetStays()
    {
        if (IsOnlyTicked)
        {
            // Treat all stays as one that began at FirstIn, which is then cleared below.
            (_stayBeganAt, _timeInEarlierStays, LastSeen) = (FirstIn!.Value, TimeSpan.Zero, null);
        }

        Inside = false;
        if (FirstIn == _stayBeganAt)
        {
            FirstIn = null;
        }
        return _stayBeganAt;
    }

    /// <summary>Total time inside. The time since a lost connection counts only once the person is back.</summary>
    public TimeSpan TimeInside(DateTimeOffset now) =>
        Inside ? _timeInEarlierStays + ((Lost?.At ?? now) - _stayBeganAt) : _timeInEarlierStays;

    public RosterStatus ToStatus(DateTimeOffset now) =>
        new(
            line! with
            {
                OnSite = OnSite,
            },
            Presence,
            Inside,
            FirstIn,
            (int)TimeInside(now).TotalSeconds,
            Messages,
            Excuse?.Reason
        )
        {
            RemindedAt = RemindedAt,
            DroppedAt = IsInGrace ? Lost?.At : null,
        };

    private bool RemoveDevices(Func<string, string?, bool> byNodeAndSession)
    {
        var had = false;
        foreach (var ((node, device), session) in _devices)
        {
            had |= byNodeAndSession(node, session) && RemoveDevice(node, device);
        }

        return had;
    }
}
