using Platform.Organisation;
using Platform.Storage;
using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>A rare fact of a gathering that stands beside its log: it knows the statement that stores it.</summary>
public interface IRoomWrite
{
    public RowWrite Row(string gathering);
}

/// <summary>
/// What a turn is about to commit. Filled while commands are decided, handed to the journal once, then dropped.
/// </summary>
/// <param name="node">The web node whose commands are decided.</param>
public sealed class Draft(string gathering, long fence, long head, DateTimeOffset at, string node = "")
{
    private readonly List<Entry> _entries = [];
    private readonly List<AttendanceMark> _marks = [];
    private readonly List<ReactionWrite> _reactions = [];
    private readonly List<Award> _awards = [];
    private readonly List<AuditWrite> _audit = [];
    private readonly Dictionary<(string Poll, string Member), Ballot> _ballots = [];
    private readonly Dictionary<string, Func<BallotCount>> _counts = [];
    private readonly List<IRoomWrite> _facts = [];
    private readonly List<(Changes Changes, string By)> _changes = [];

    public DateTimeOffset At => at;
    public string Node => node;

    /// <summary>
    /// In a trial nobody earns points, gets a notice that outlasts it, or stands in the audit for what was done in the room.
    /// </summary>
    public bool IsTrial { get; init; }

    /// <summary>Relays are told of a beat even if it changes nothing.</summary>
    public bool IsTick { get; set; }
    public IReadOnlyList<Entry> Entries => _entries;

    /// <summary>The changed row (state, closing time, slow mode).</summary>
    public GatheringTerms? Terms { get; set; }

    /// <summary>To be announced once committed.</summary>
    public List<(string Kind, string[]? Only)> News { get; } = [];

    /// <summary>Members whose own messages were judged.</summary>
    public HashSet<string> Told { get; } = [];

    /// <summary>Groups whose rows change, to be told once that is committed. Null in nearly every turn.</summary>
    public HashSet<string>? ChangedGroups { get; set; }

    /// <summary>Those who were put into another group. Null in nearly every turn.</summary>
    public HashSet<string>? MovedPeople { get; set; }

    /// <summary>Rows that lose their order once the turn's facts are written. Empty in nearly every turn.</summary>
    public (UnorderedTable Table, Sql Where)[] Rewrites { get; set; } = [];

    public bool IsEmpty =>
        _entries.Count
            + _marks.Count
            + _reactions.Count
            + _awards.Count
            + Told.Count
            + _audit.Count
            + _ballots.Count
            + _counts.Count
            + _changes.Count
            + _facts.Count
            + Rewrites.Length
            == 0
        && Terms is null;

    /// <summary>The state has changed, or a flag or an appeal is new or decided.</summary>
    public bool ChangesDesk =>
        News.Count > 0 || _facts.Exists(static it => it is FlagWrite or FlagsSettled or AppealWrite or MinutesVersion);

    public long NextSeq => head + _entries.Count + 1;

    public void Add(Entry entry) => _entries.Add(entry);

    public void Add(AttendanceMark mark) => _marks.Add(mark);

    public void Add(ReactionWrite reaction) => _reactions.Add(reaction);

    public void Add(Award award) => _awards.AddRange(IsTrial ? [] : [award]);

    public void Add(Ballot ballot) => _ballots[(ballot.Poll, ballot.Member)] = ballot;

    public void Add(IRoomWrite write) => _facts.Add(write);

    /// <summary>
    /// Changes outside the room that must be committed with it, such as the standing that a vote decides.
    /// </summary>
    public void Add(Changes changes, string actorId) => _changes.Add((changes, actorId));

    public void Set(BallotCount count) => _counts[count.Poll] = () => count;

    /// <summary>It is sealed as it stands at the end of the turn, once for all its ballots.</summary>
    public void Set(SecretTally tally) => _counts[tally.Poll] = tally.Seal;

    /// <inheritdoc cref="Set(SecretTally)"/>
    public void Set(string seal, Func<int[]> state) => _counts[seal] = () => new BallotCount(seal, state());

    /// <summary>Destroys the seal, and with it the list of who voted.</summary>
    public void End(SecretTally tally)
    {
        Set(new BallotCount(tally.Poll, Counts: null));
        foreach (var receipt in tally.Receipts)
        {
            Add(receipt);
        }
    }

    /// <summary>
    /// Call this after the commit. It pays the awards, and notifies the open pages of members who were moderated,
    /// answered, mentioned or marked 现场.
    /// </summary>
    public void NotifyMembers(IGrainFactory grains)
    {
        Earnings.Pay(grains, _awards);
        foreach (var (changes, _) in _changes)
        {
            changes.Notify(grains);
        }

        // Most messages concern nobody: they cost nothing here.
        if (Told.Count + _facts.Count == 0)
        {
            return;
        }

        foreach (var member in Told)
        {
            grains.Notify(member, new Notice(NoticeKinds.Moderation, gathering));
        }

        foreach (var mark in _facts.OfType<OnSiteMark>())
        {
            grains.Notify(mark.Member, new Notice(NoticeKinds.Seat, gathering));
        }

        foreach (var member in MovedPeople?.Where(static it => !Guests.IsGuest(it)) ?? [])
        {
            grains.Notify(member, new Notice(NoticeKinds.Seat, gathering));
        }

        foreach (var call in _facts.OfType<RosterCall>())
        {
            var notice = new Notice(NoticeKinds.Answered, gathering);
            grains.NotifyEach(call.Absent.Select(member => new MemberNotice(member, notice)));
        }

        foreach (var call in _facts.OfType<PersonalCall>().DistinctBy(static call => call.Member))
        {
            grains.Notify(call.Member, new Notice(NoticeKinds.Answered, gathering));
        }
    }

    public void Audit(string actor, string action, string subject, string detail = "")
    {
        // Posting rules are the organisation's, and hold after a trial too.
        if (!IsTrial || action == RoomActions.PostingRules)
        {
            _audit.Add(new AuditWrite(at, actor, action, subject, detail));
        }
    }

    /// <summary>What an officer ordered is on record.</summary>
    public RoomAnswer Ordered(Entry entry, string action)
    {
        Audit(entry.Author!, action, gathering, entry.Subject ?? $"{entry.Target ?? entry.Value ?? entry.Seq}");
        return new RoomAnswer(null, entry.Seq, entry.At, entry.ClientId);
    }

    public GatheringWrites ToFacts() =>
        new(gathering, fence, head, at)
        {
            Entries = _entries,
            Marks = _marks,
            Reactions = _reactions,
            Awards = _awards,
            Audit = _audit,
            Rewrites = Rewrites,
            Relations =
                _changes.Count == 0 ? [] : [.. _changes.Select(one => one.Changes.Facts(one.By, command: null, at))],
            // By member, so that rows do not lie in the order in which people voted.
            Ballots = [.. _ballots.Values.OrderBy(static b => b.Member, StringComparer.Ordinal)],
            BallotCounts = [.. _counts.Values.Select(static seal => seal())],
            Facts =
            [
                .. _facts,
                .. Told.Where(member => !IsTrial && !Guests.IsGuest(member) && !Bots.IsBot(member))
                    .Select(member => SqlWrite.May(new Notification(member, Urgency.Soon, at).Line)),
                .. Terms is null ? [] : new IRoomWrite[] { Terms },
            ],
        };
}
