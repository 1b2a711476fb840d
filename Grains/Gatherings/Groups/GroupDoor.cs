namespace Grains.Gatherings;

/// <summary>
/// Who may do what in one group: its people take part, and those who chair the gathering may visit. Guarded by the group's turn.
/// </summary>
internal sealed class GroupDoor(Room room, GatheringCharter hall)
{
    /// <summary>For each visitor, the last entry before the visit.</summary>
    private readonly Dictionary<string, long> _visits = [];
    private Dictionary<string, GroupSeat> _seats = [];

    public bool IsSeated(string member) => _seats.ContainsKey(member);

    /// <summary>The last entry that the person may not know; null if they may know none.</summary>
    public long? From(string member) =>
        IsSeated(member) ? 0
        : _visits.TryGetValue(member, out var from) ? from
        : null;

    public void Seat(GroupSeat[] seats, Draft draft)
    {
        _seats = seats.ToDictionary(static seat => seat.Member);
        Array.ForEach(seats, seat => Know(seat.Member, seat.Name));
        room.NamePeople(Array.ConvertAll(seats, static seat => new NamedPerson(seat.Member, seat.Name)), draft);
        room.Microphones.CloseWhere(held => IsMuted(held.Owner.Member));
    }

    public RoomAnswer Decide(RoomCommand command, Draft draft)
    {
        var member = command.By.Member;
        if (Ask(command) is { } refusal)
        {
            return new RoomAnswer(refusal, ClientId: (command as Post)?.ClientId);
        }

        Know(member, command.By.Name);
        var answer = room.Decide(command, draft);
        if (!IsSeated(member) && answer.Refusal is null && command is Enter or Exit)
        {
            NoteVisit(command.By, isHere: command is Enter || room.Attendance.Find(member)!.Connected, draft);
        }

        // Order is kept in the hall: nobody hides or mutes here.
        return answer.Entrance is { } entrance
            ? answer with
            {
                Entrance = entrance with { Officer = false, MaySpeak = !IsMuted(member), From = From(member)!.Value },
            }
            : answer;
    }

    private Refusal? Ask(RoomCommand command) =>
        command switch
        {
            Exit when room.Attendance.Find(command.By.Member) is not null => null,
            Enter { Watching: false } when RosterScope.MayChair(hall, command.By) => null,
            _ when From(command.By.Member) is null => Rulebook.NotFound,
            Post or Edit or OpenMicrophone or WriteSummary when IsMuted(command.By.Member) => PostRefusals.Muted,
            Post { Picture: null, Clip: null, File: null } or Edit or React => null,
            Enter { Watching: false } or OpenMicrophone or CloseMicrophone => null,
            WriteSummary => IsSeated(command.By.Member) ? null : GroupRefusals.Visitor,
            _ => GroupRefusals.NotHere,
        };

    // The announcement ends only with a leave that is seen here. In doubt, a visitor stays announced.
    private void NoteVisit(Actor visitor, bool isHere, Draft draft)
    {
        if (!isHere)
        {
            _visits.Remove(visitor.Member);
        }
        else if (_visits.TryAdd(visitor.Member, room.Head) && !hall.Trial)
        {
            draft.Audit(visitor.Member, GroupActions.Visit, hall.Id, room.Id);
        }

        room.Announce(visitor, isHere, draft);
    }

    private bool IsMuted(string member) => _seats.GetValueOrDefault(member)?.Muted == true;

    // A line that counts nowhere and earns nothing.
    private void Know(string member, string name)
    {
        if (room.Attendance.Find(member) is null)
        {
            room.Attendance.Load([new RosterLine(member, name, "", Category.Guest, Relation.Unknown, false, false)]);
        }
    }
}
