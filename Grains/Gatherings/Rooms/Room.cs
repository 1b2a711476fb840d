using Grains.Organisation;

namespace Grains.Gatherings;

/// <summary>
/// Everything an activation holds of its gathering. Commands are decided against it and change it at once; what they
/// change stands in the <see cref="Draft"/>. Where the draft is not committed, the whole room is thrown away and
/// loaded again: there is no undo that could be wrong.
/// </summary>
internal sealed partial class Room : ITalk
{
    private readonly RoomOptions _options;
    private readonly RoomFold _fold;
    private bool _warned;

    /// <param name="from">Where the log is not read from its beginning: what came before.</param>
    public Room(GatheringRow row, RoomOptions options, RoomState? from = null)
    {
        _options = options;
        Charter = row.Charter;
        Terms = row.Terms;
        Epoch = row.Epoch;
        Fence = row.Fence;
        Attendance = new AttendanceBook(inLifeGroup: OutsideTree.KindOf(Charter.Node) == NodeKind.LifeGroup);
        Array.ForEach(Proceedings.Observers, Attendance.SitIn);
        Posting = new PostingBook(options);
        Moderation = new Moderation(this);
        // The log tells how the room came to be what it is: the fold starts before the first entry.
        _fold = new RoomFold(
            from ?? RoomState.Before(row.Terms with { State = GatheringState.Planned, SlowSeconds = 0 })
        );
    }

    public GatheringCharter Charter { get; private set; }
    public string Id => Charter.Id;
    public GatheringTerms Terms { get; private set; }
    public string Epoch { get; }
    public long Fence { get; }
    public long Head => _fold.Head;
    public bool IsOpen => Terms.State == GatheringState.Open;
    public bool IsOver => Terms.State is GatheringState.Closed or GatheringState.Signed || Terms.State.IsCalledOff();

    /// <summary>When it closes, in the room's own time.</summary>
    private DateTimeOffset EndsAt => Terms.ClosesAt - Terms.ClockSet;
    public AttendanceBook Attendance { get; }
    public PostingBook Posting { get; }
    public ReactionBook Reactions { get; } = new();
    public MinutesVersion? Minutes { get; set; }
    public Counts Counts =>
        IsOpen && TakesVotes ? Attendance.Counts with { Voting = Votes.Count() } : Attendance.Counts;

    public RoomSnapshot ToSnapshot() => new(Charter, Epoch, _fold.ToState(), Counts, Fence);

    public GatheringBrief ToBrief() => new(Charter, Terms, Counts);

    public IReadOnlyList<Entry> Decisions => _fold.ToState().Decisions;

    public Draft Begin(DateTimeOffset now, string node = "") =>
        new(Charter.Id, Fence, Head, now, node) { IsTrial = Charter.Trial };

    /// <summary>Applies an entry that is committed already: the log being loaded.</summary>
    public void Load(Entry entry)
    {
        Apply(entry);
        if (entry is { Kind: EntryKind.Message, Author: { } author })
        {
            _said.Add((author, Gist(entry.Text)));
        }
    }

    /// <summary>Opens: the roster is frozen, the first entry written.</summary>
    public void Open(Draft draft)
    {
        var (end, length) = (Terms.ClosesAt, Terms.ClosesAt - Charter.OpensAt);
        Change(draft, Terms with { State = GatheringState.Open, OpenedAt = draft.At, ClosesAt = draft.At + length });
        Write(draft, new Entry(draft.NextSeq, EntryKind.Opened, draft.At));
        TellRules(draft);
        ShowMaterial(draft);
        // Nobody is called to a gathering whose time is over.
        if (draft.At < end)
        {
            draft.Add(new Call(draft.At));
        }

        if (Charter.Trial)
        {
            KeepFromWebhooks(draft);
        }

        if (Charter.Emergency is { } why)
        {
            draft.Audit(Charter.Summoner, RoomActions.Emergency, Charter.Id, why.ToString());
        }

        draft.News.Add(("opened", null));
    }

    /// <summary>What time alone brings: the end of lingering intervals, counters, the warning, the close.</summary>
    /// <param name="clockSet">By how much the clock on the wall is ahead of the room's own time now.</param>
    public void Beat(Draft draft, TimeSpan clockSet)
    {
        if ((clockSet - Terms.ClockSet).Duration() >= RoomLimits.ClockSlack)
        {
            // The room lasts as long as before: who reads a clock is told when that is by it.
            var until = EndsAt + clockSet;
            Change(draft, Terms with { ClosesAt = until, ClockSet = clockSet });
            Write(draft, new Entry(draft.NextSeq, EntryKind.Extended, draft.At, Value: until.ToUnixTimeMilliseconds()));
        }

        foreach (var mark in Attendance.EndLingering(draft.At))
        {
            draft.Add(mark);
            LowerHandOf(mark, draft);
        }

        if (Reactions.TakePending() is { Length: > 0 } counters)
        {
            Write(draft, new Entry(draft.NextSeq, EntryKind.Reactions, draft.At, Counters: counters));
        }

        TellPolls(draft);
        EndGroupsInTime(draft);
        new Voting(this, draft).Beat(OvertimeBegins);
        var ended = TakeEndInOutage();
        if (_lostToOutage || LacksChair(draft.At))
        {
            EndAsNotHeld(draft);
        }
        else if (draft.At >= EndsAt && Votes.Open is null && !AwaitsNextVote(draft.At))
        {
            CloseRoom(draft, by: null, ended);
        }
        else if (
            !_warned
            && draft.At >= EndsAt - RoomLimits.WarnBefore
            && EndsAt - Terms.OpenedAt > RoomLimits.WarnBefore
        )
        {
            Write(draft, new Entry(draft.NextSeq, EntryKind.Closing, draft.At));
        }
    }

    private void EndLog(Draft draft, Actor? by, DateTimeOffset? ended = null)
    {
        CallGroupsBack(draft);
        StopRecording(draft, RecordingState.Off);
        ForgetConference(draft);
        if (Reactions.TakePending() is { Length: > 0 } counters)
        {
            Write(draft, new Entry(draft.NextSeq, EntryKind.Reactions, draft.At, Counters: counters));
        }

        foreach (var poll in Polls.Running.ToList())
        {
            EndPoll(draft, poll, by: null);
        }

        Write(draft, new Entry(draft.NextSeq, EntryKind.Closed, draft.At, by?.Member));
        foreach (var mark in Attendance.EndAll(ended ?? draft.At))
        {
            draft.Add(mark);
        }
    }

    private void CloseRoom(Draft draft, Actor? by, DateTimeOffset? ended = null)
    {
        EndLog(draft, by, ended);
        if (Charter.Trial)
        {
            EndTrial(draft);
            return;
        }

        Change(draft, Terms with { State = GatheringState.Closed, ClosedAt = ended ?? draft.At });
        draft.Add(Minutes = MinutesDraft.Write(this));
        draft.Add(new NotJoined());
        draft.Add(new GatheringTouched());
        RewardAttendance(draft);
        draft.News.Add(("closed", null));
    }

    // Opening a room alone, or for a moment, is not a gathering.
    private void RewardAttendance(Draft draft)
    {
        var length = Terms.ClosedAt!.Value - Terms.OpenedAt!.Value;
        var stayed = Attendance
            .People.Where(w =>
                w is { Earns: true, FirstIn: not null } && w.TimeInside(draft.At) >= length * _options.AttendedShare
            )
            .ToList();
        if (
            Charter.Type.AttendanceRule() is { } rule
            && length >= PointRules.ShortestAttended
            && stayed.Count(static w => w.IsPartyMember) >= PointRules.Company
        )
        {
            stayed.ForEach(who => draft.Add(new Award(who.Member, rule, Id, draft.At)));
        }
    }

    /// <summary>
    /// Puts a new version of the minutes on record; a first signature also ends the gathering's life.
    /// </summary>
    public void Sign(Draft draft, MinutesVersion signed)
    {
        draft.Add(Minutes = signed);
        if (signed.Body.Record?.Served is { } served)
        {
            Charter = Charter with { Type = served.Kind };
            draft.Add(served);
        }

        draft.Add(new GatheringTouched());
        if (Terms.State == GatheringState.Closed)
        {
            Change(draft, Terms with { State = GatheringState.Signed });
        }

        draft.Audit(
            signed.SignedBy!,
            signed.Reason is null ? MinutesActions.Sign : MinutesActions.Amend,
            Charter.Id,
            $"version {signed.Version}"
        );
        draft.News.Add(("signed", null));
    }

    private void Change(Draft draft, GatheringTerms terms) => draft.Terms = Terms = terms;

    public void Write(Draft draft, Entry entry)
    {
        draft.Add(entry);
        Apply(entry);
    }

    private void Apply(Entry entry)
    {
        _fold.Apply(entry);
        Posting.Apply(entry);
        Polls.Apply(entry);
        _floor.Apply(entry);
        switch (entry.Kind)
        {
            case EntryKind.Reactions:
                Reactions.Apply(entry);
                break;
            case EntryKind.Vote when entry.Vote is { } vote:
                NoteVote(vote, entry.At);
                break;
            case EntryKind.Closing:
                _warned = true;
                break;
            case EntryKind.Extended:
                _warned = false;
                break;
            case EntryKind.SummonedAgain:
                _lastAgain = entry.At;
                Attendance.Remind(member: null, entry.At);
                break;
            case EntryKind.Message when Attendance.Find(entry.Author!) is { } author:
                author.Messages++;
                Attendance.Touch(author.Member);
                break;
            case EntryKind.Edited when Moderation.Withheld.TryGetValue(entry.Target!.Value, out var message):
                Moderation.Withheld[message.Seq] = message.ChangedBy(entry);
                break;
            case EntryKind.Hidden when _spoke.Contains(entry.Target!.Value):
                Count(entry.Target.Value, -1);
                break;
            case EntryKind.Restored when _spoke.Contains(entry.Target!.Value):
                Count(entry.Target.Value, 1);
                break;
        }
    }
}
