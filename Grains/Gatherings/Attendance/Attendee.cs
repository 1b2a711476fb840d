namespace Grains.Gatherings;

/// <summary>
/// One person as the room knows them: a roster line, or an officer from above who looks in (no line).
/// </summary>
public sealed class Attendee(string member, string name, RosterLine? line, bool inLifeGroup = false)
{
    /// <summary>Each with the sign-in under which it came.</summary>
    private readonly Dictionary<(string Node, string Device), string?> _devices = [];

    /// <summary>The sign-in of the device that went last.</summary>
    private string? _lastSession;
    private DateTimeOffset _since;
    private TimeSpan _before;
    private bool _hadDevice;
    public string Member => member;
    public string Name => name;
    public RosterLine? Line => line;
    public bool Expected => line is { Expected: true };
    public bool Eligible => line is { Eligible: true };
    public bool IsPartyMember => line is not null && Rights.IsPartyMember(line.Category);

    /// <summary>Of those who get points at all: guests, observers and seat holders do not.</summary>
    public bool Earns { get; } =
        line is not null
        && Rights.Authorize(line.Belonging, Right.EarnPoints) is null
        && (!inLifeGroup || Rights.IsPartyMember(line.Category));

    /// <summary>An interval is open: a device is here, or was lost a moment ago.</summary>
    public bool Inside { get; private set; }
    public bool Connected => _devices.Count > 0;
    public IEnumerable<string> Nodes => _devices.Keys.Select(static it => it.Node).Distinct();

    /// <summary>现场: in the hall. This keeps the interval open without a device.</summary>
    public bool OnSite { get; set; } = line is { OnSite: true };

    public DateTimeOffset? ConferenceAt { get; set; } = line?.ConferenceAt;

    /// <summary>Has followed the link to the video conference and not left since: the seat needs no device.</summary>
    public bool IsInConference => Inside && ConferenceAt >= _since;

    /// <summary>列席: no count includes them.</summary>
    public bool SitsIn { get; set; }

    /// <summary>When a device of theirs last went away.</summary>
    public DateTimeOffset? LastSeen { get; set; }
    public DateTimeOffset? FirstIn { get; private set; }
    public DateTimeOffset LastMarkAt { get; private set; }
    public Excuse? Excuse { get; set; }
    public int Messages { get; set; }

    /// <summary>When this person was last called once more.</summary>
    public DateTimeOffset? RemindedAt { get; set; }

    /// <summary>When the last device was lost, and until when it may come back as if it never left.</summary>
    public (DateTimeOffset At, DateTimeOffset Until)? Lost { get; set; }

    /// <summary>Has no device for the moment, and still counts for the quorum.</summary>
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

    /// <summary>Takes what is known of the person's devices from before the room was reloaded.</summary>
    public void TakeOver(Attendee discarded)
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
        var had = _devices.Remove((node, device), out var session);
        _lastSession = had ? session : _lastSession;
        return had;
    }

    public bool RemoveNode(string node) => RemoveDevices((at, _) => at == node);

    public bool RemoveSessions(string[] sessions) => RemoveDevices((_, session) => sessions.Contains(session));

    /// <summary>
    /// Whether a device of these sign-ins is here, or is the one that the seat is kept for. After a restart nobody knows
    /// which that was, so any will do.
    /// </summary>
    public bool IsSeatedUnder(string[] sessions) =>
        Connected
            ? _devices.Values.Any(session => sessions.Contains(session))
            : Lost is not null && (_lastSession is null || sessions.Contains(_lastSession));

    /// <summary>Replays or applies a mark; the union of devices is what the marks already are.</summary>
    public void Apply(AttendanceMark mark)
    {
        LastMarkAt = mark.At;
        if (mark.Inside && !Inside)
        {
            Inside = true;
            _since = mark.At;
            LastSeen = OnSite ? LastSeen : null;
            FirstIn ??= mark.At;
        }
        else if (!mark.Inside && Inside)
        {
            Inside = false;
            _before += mark.At - _since;
            Lost = null;
            LastSeen ??= mark.At;
            _devices.Clear();
        }
    }

    /// <summary>Nothing but 现场 shows that they came, and the stays that have ended are as short as slips of the finger.</summary>
    public bool IsOnlyTicked =>
        FirstIn is not null
        && !_hadDevice
        && Messages == 0
        && ConferenceAt is null
        && _before < TimeSpan.FromMinutes(2);

    /// <summary>Forgets the running stay, or all of them if <see cref="IsOnlyTicked"/>. Answers when the first of those began.</summary>
    public DateTimeOffset ForgetStays()
    {
        if (IsOnlyTicked)
        {
            (_since, _before, LastSeen) = (FirstIn!.Value, TimeSpan.Zero, null);
        }

        (Inside, FirstIn) = (false, FirstIn == _since ? null : FirstIn);
        return _since;
    }

    /// <summary>
    /// Time inside up to <paramref name="now"/>; a lost device's linger does not count until it is back.
    /// </summary>
    public TimeSpan TimeInside(DateTimeOffset now) => Inside ? _before + ((Lost?.At ?? now) - _since) : _before;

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
