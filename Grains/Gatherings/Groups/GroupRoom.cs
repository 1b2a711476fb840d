using static Grains.Gatherings.RoomAnswers;

namespace Grains.Gatherings;

/// <summary>
/// The in-memory state and the rules of one breakout group: a conversation, microphones and a written summary. Its
/// members take part, and those who may chair the meeting can visit, which is announced to the group. Attendance and
/// moderation stay with the main gathering, called the hall. A member is "seated" if assigned to this group, and
/// "inside" once they have entered. A visitor is "announced" by being listed among the Observers.
/// </summary>
internal sealed class GroupRoom : IConversationHost, IMicrophoneHost
{
    /// <summary>
    /// A page that is removed from a room tries to enter again. For an officer who was just moved to another group,
    /// that must not count as a visit.
    /// </summary>
    private static readonly TimeSpan NoVisitAfterMove = TimeSpan.FromSeconds(5);

    private readonly GatheringInfo _hall;
    private readonly DeviceSet _devices;

    /// <summary>For each visitor, the sequence number of the last entry before the visit.</summary>
    private readonly Dictionary<string, long> _visits = [];

    /// <summary>Those who have come and not left on purpose. They stay inside while their phone reconnects.</summary>
    private readonly HashSet<string> _inside = [];

    /// <summary>Those who were moved to another group and have not returned, with the time.</summary>
    private readonly Dictionary<string, DateTimeOffset> _movedOut = [];
    private GroupSeat[] _seats;

    public GroupRoom(BreakoutRow row, GatheringInfo hall, DeviceSet devices, RoomOptions options)
    {
        (_hall, _devices, _seats) = (hall, devices, GroupSeat.Read(row.Seats));
        Info = row.InfoIn(hall);
        // A group is open from the start, and the meeting ends it, so its own closing time is never reached.
        var never = row.AliveAt.AddYears(1);
        var empty = new RoomState(Head: 0, GatheringState.Open, never, SlowSeconds: 0, [], [], [])
        {
            Proceedings = Proceedings.None with { Voice = VoiceMode.Free, Group = new GroupState(People) },
        };
        Log = new EntryLog(row.Id, $"{row.Round}", row.Fence, empty);
        Conversation = new Conversation(Log, this, options);
        Microphones = new Microphones(this, this, row.Fence);
        Summary = new GroupSummary(this);
    }

    public GatheringInfo Info { get; }
    public EntryLog Log { get; }
    public Conversation Conversation { get; }
    public Microphones Microphones { get; }
    public GroupSummary Summary { get; }
    public Proceedings Proceedings => Log.Projection.Proceedings;
    public bool IsOpen => Log.Projection.State == GatheringState.Open;

    /// <summary>Those of its speakers who are marked as on site in the hall.</summary>
    public IReadOnlyList<string> SpeakersOnSite { get; set; } = [];

    /// <summary>
    /// Every update names these members, so that a web node which has missed one still removes them from the group.
    /// </summary>
    public string[] MovedOut => [.. _movedOut.Keys];

    private NamedPerson[] People => Array.ConvertAll(_seats, static seat => new NamedPerson(seat.Member, seat.Name));

    public bool IsSeated(string member) => SeatOf(member) is not null;

    /// <summary>The sequence number after which the member may read the log; null if they may read nothing.</summary>
    public long? GetReadableFrom(string member) =>
        IsSeated(member) ? 0
        : _visits.TryGetValue(member, out var from) ? from
        : null;

    /// <summary>
    /// Keeps the state that is never stored when the group is reloaded. A visit is kept only if its announcement was
    /// committed.
    /// </summary>
    public void TakeOver(GroupRoom discarded)
    {
        Microphones.TakeOver(discarded.Microphones);
        SpeakersOnSite = discarded.SpeakersOnSite;
        _seats = discarded._seats;
        _inside.UnionWith(discarded._inside);
        foreach (var (member, at) in discarded._movedOut)
        {
            _movedOut[member] = at;
        }

        foreach (var (visitor, from) in discarded._visits.Where(visit => IsAnnounced(visit.Key)))
        {
            _visits[visitor] = from;
        }
    }

    /// <summary>Applies what the hall has stored: who belongs here, and whether the group has ended.</summary>
    public void ApplyRow(BreakoutRow? row, UnitOfWork work)
    {
        if (row is not { Ended: false })
        {
            Conversation.PublishReactions(work);
            Log.Write(work, new Entry(work.NextSeq, EntryKind.Closed, work.At));
            return;
        }

        var before = People;
        Reseat(GroupSeat.Read(row.Seats), work.At);
        // After a reload, the seats are up to date but the list in the log may not be, so compare with both.
        if (!People.SequenceEqual(before) || !People.SequenceEqual(Proceedings.Group!.People))
        {
            var visitors = Array.FindAll(Proceedings.Observers, visitor => !IsSeated(visitor.Member));
            SetProceedings(
                work,
                Proceedings with
                {
                    Group = Proceedings.Group! with { People = People },
                    Observers = visitors,
                }
            );
            Summary.ReleaseMovedWriter(work);
        }
    }

    /// <summary>
    /// NotOut means that the group has ended, Caller that only its members may call the chair, and NotHere that groups
    /// lack this command. Passing the command to Refuse adds a post's client id to the answer.
    /// </summary>
    public RoomAnswer Decide(RoomCommand command, UnitOfWork work) =>
        command switch
        {
            _ when !IsOpen => Refuse(command, GroupRefusals.NotOut),
            Exit exit => Release(exit, work),
            // In a confidential meeting, an account whose owner is unconfirmed since a reset may only leave.
            _ when RosterScope.CheckOwner(_hall, command.Actor) is { } refusal => Refuse(command, refusal),
            Enter { Watching: false } enter when MayEnter(enter.Actor, work.At) => Admit(enter, work),
            CallChair { On: false } call when MayVisit(call.Actor) => SetCall(on: false, work),
            _ when !IsVisibleTo(command.Actor) => Refuse(command, CommonRefusals.NotFound),
            Post or Edit or OpenMicrophone or WriteSummary when IsMuted(command.Actor.Member) => Refuse(
                command,
                PostRefusals.Muted
            ),
            Post { Picture: null, Clip: null, File: null } post => Conversation.Post(post, work),
            Edit edit => Conversation.Edit(edit, work),
            TakeBack takeBack => Conversation.TakingBack.Decide(takeBack, work),
            CallChair call => IsSeated(call.Actor.Member) ? SetCall(call.On, work) : Refuse(GroupRefusals.Caller),
            React react => Conversation.React(react, work),
            OpenMicrophone open => Microphones.Open(open, work),
            CloseMicrophone close => Microphones.Close(close, work),
            WriteSummary write => IsSeated(write.Actor.Member)
                ? Summary.Write(write, work)
                : Refuse(GroupRefusals.Visitor),
            _ => Refuse(command, GroupRefusals.NotHere),
        };

    public void SetProceedings(UnitOfWork work, Proceedings next) =>
        Log.Write(work, new Entry(work.NextSeq, EntryKind.Proceedings, work.At) { Proceedings = next });

    public bool IsVisibleTo(Actor actor) =>
        IsSeated(actor.Member) || (_visits.ContainsKey(actor.Member) && MayVisit(actor));

    public bool IsInside(string member) => _inside.Contains(member) || IsOwnGuest(member);

    public bool IsOfficer(Actor actor) => RosterScope.IsOfficer(Info, actor);

    bool IMicrophoneHost.IsAt(string member, string node, string device) =>
        _devices.Has(member, node, device) || IsOwnGuest(member);

    bool IMicrophoneHost.IsOnSite(string member) => SpeakersOnSite.Contains(member);

    Refusal? IMicrophoneHost.AuthorizeSpeaking(Actor actor) =>
        !IsOpen ? GroupRefusals.NotOut
        : _movedOut.ContainsKey(actor.Member) ? CommonRefusals.NotFound
        : IsMuted(actor.Member) ? PostRefusals.Muted
        : null;

    Precedence IMicrophoneHost.PrecedenceOf(Actor actor) =>
        IsAnnounced(actor.Member) ? Precedence.Officer : Precedence.Member;

    private void Reseat(GroupSeat[] seats, DateTimeOffset now)
    {
        (var before, _seats) = (_seats, seats);
        foreach (var seat in before.Where(seat => !IsSeated(seat.Member)))
        {
            _movedOut[seat.Member] = now;
            _inside.Remove(seat.Member);
            _devices.Remove(seat.Member);
        }

        foreach (var seat in seats)
        {
            _movedOut.Remove(seat.Member);
            _visits.Remove(seat.Member);
        }
    }

    /// <summary>Starts or ends the group's call for the chair.</summary>
    private RoomAnswer SetCall(bool on, UnitOfWork work)
    {
        if (Proceedings.Group is { } group && on != group.CalledAt.HasValue)
        {
            long? at = on ? work.At.ToUnixTimeMilliseconds() : null;
            SetProceedings(work, Proceedings with { Group = group with { CalledAt = at } });
            work.Add(SqlWrite.Must($"update breakout set called_at = {at ?? 0} where id = {Log.Id}"));
        }

        return Done with
        {
            At = work.At,
        };
    }

    private RoomAnswer Admit(Enter enter, UnitOfWork work)
    {
        var member = enter.Actor.Member;
        if (Rights.AuthorizeSigned(enter.Actor, _hall.NodePath) is { } refusal)
        {
            return Refuse(refusal);
        }

        if (!enter.IsProgram)
        {
            _devices.Add(member, work.Node, enter.Device);
            _inside.Add(member);
        }

        if (!IsSeated(member))
        {
            BeginVisit(enter.Actor, work);
        }

        var entrance = Conversation.EntranceOf(enter.Actor, work.At) with
        {
            Officer = false,
            MaySpeak = !IsMuted(member),
            From = GetReadableFrom(member)!.Value,
        };
        return Done with { At = work.At, Entrance = entrance };
    }

    private void BeginVisit(Actor visitor, UnitOfWork work)
    {
        _movedOut.Remove(visitor.Member);
        if (_visits.TryAdd(visitor.Member, Log.Head))
        {
            SetCall(on: false, work);
            if (!_hall.Trial)
            {
                work.Audit(visitor.Member, GroupActions.Visit, _hall.Id, Log.Id);
            }
        }

        if (!IsAnnounced(visitor.Member))
        {
            SetProceedings(
                work,
                Proceedings with
                {
                    Observers = [.. Proceedings.Observers, NamedPerson.From(visitor)],
                }
            );
        }
    }

    // A visitor stays announced until this grain sees them leave, so that nobody can listen unannounced.
    private RoomAnswer Release(Exit exit, UnitOfWork work)
    {
        var member = exit.Actor.Member;
        _devices.Remove(member, work.Node, exit.Device);
        if (_devices.Has(member))
        {
            return Done;
        }

        if (!exit.Lost)
        {
            _inside.Remove(member);
        }

        if (_visits.Remove(member))
        {
            var others = Array.FindAll(Proceedings.Observers, visitor => visitor.Member != member);
            SetProceedings(work, Proceedings with { Observers = others });
        }

        return Done;
    }

    private bool MayEnter(Actor actor, DateTimeOffset now) =>
        IsSeated(actor.Member)
        || (MayVisit(actor) && !(_movedOut.TryGetValue(actor.Member, out var at) && now - at < NoVisitAfterMove));

    // A guest's page holds no connection, so a guest who is assigned to this group always counts as inside.
    private bool IsOwnGuest(string member) => Guests.IsGuest(member) && IsSeated(member);

    private bool MayVisit(Actor actor) => RosterScope.MayChair(_hall, actor);

    private bool IsAnnounced(string member) => Array.Exists(Proceedings.Observers, visitor => visitor.Member == member);

    private bool IsMuted(string member) => SeatOf(member) is { Muted: true };

    private GroupSeat? SeatOf(string member) => Array.Find(_seats, seat => seat.Member == member);
}
