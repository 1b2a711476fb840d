namespace Grains.Gatherings;

/// <summary>
/// A gathering's formal votes in memory, and who is entitled to vote. The base is the set of voters on which quorum and
/// majority are calculated. Members with a vote granted by policy are not part of it.
/// </summary>
public sealed class VotesState(AttendanceState attendance)
{
    private readonly List<BallotBox> _boxes = [];

    /// <summary>Members whom the meeting has voted to leave out of the base, such as the bedridden.</summary>
    private readonly HashSet<string> _excluded = [];
    private readonly HashSet<string> _voters = [],
        _present = [],
        _onSite = [];

    // Take(key) yields the attendees who have changed since the last call, or everybody if its argument differs from
    // the last one. Members never regain a lost vote, so the number of them is enough as a key.
    private readonly RosterChangeTracker<(int Lost, int Excluded, bool Late)> _uncounted = new(attendance);
    private readonly RosterChangeTracker<BallotBox> _unnoted = new(attendance);

    public MeetingPolicy Policy { get; set; } = new();

    /// <summary>The meeting was held on paper and entered later.</summary>
    public bool IsEnteredLate { get; set; }

    /// <summary>Members who have lost their vote since the meeting opened.</summary>
    public HashSet<string> Lost { get; } = [];

    /// <summary>The votes announced before the meeting, each with absent members' advance votes.</summary>
    public List<WrittenOpinions> Announced { get; } = [];
    public VoteRecord[] All => [.. _boxes.Select(static box => box.Vote)];

    /// <summary>Only one vote is open at a time.</summary>
    public BallotBox? Open => _boxes is [.., { IsOpen: true } last] ? last : null;
    public IEnumerable<Attendee> Base => attendance.People.Where(IsOfBase);
    public IEnumerable<Attendee> Granted => attendance.People.Where(who => HasVote(who) && who.Line!.Granted);

    public BallotBox? Find(string vote) => _boxes.Find(box => box.Vote.Id == vote);

    public void Add(BallotBox box) => _boxes.Add(box);

    public WrittenOpinions? OpinionsOn(VoteRecord vote) =>
        Announced.Find(one => one.Vote.Topic == vote.Topic && one.Vote.Subject == vote.Subject);

    /// <summary>
    /// Whether the attendee counts as present. A vote on paper needs them on site; otherwise a connection is enough,
    /// also one that dropped a moment ago.
    /// </summary>
    public bool IsPresent(Attendee who, VoteMethod method) =>
        IsEnteredLate
            ? who.FirstIn is not null
            : who.OnSite || ((who.Connected || who.IsInGrace) && method != VoteMethod.Paper);

    /// <summary>
    /// The live counts. They go out with every update to the room, so this only looks at those who have come or gone
    /// since the last one.
    /// </summary>
    public VotingCounts Count()
    {
        foreach (var who in _uncounted.Take((Lost.Count, _excluded.Count, IsEnteredLate)))
        {
            var counts = IsOfBase(who);
            SetMembership(_voters, who, counts);
            SetMembership(_present, who, counts && IsPresent(who, VoteMethod.Open));
            SetMembership(_onSite, who, counts && IsPresent(who, VoteMethod.Paper));
        }

        return new VotingCounts(
            _voters.Count,
            _present.Count,
            _onSite.Count,
            VoteThresholds.Quorum(VoteRule.Resolution, _voters.Count, Policy.HalfIsEnough),
            Open?.Ballots ?? 0
        );

        static void SetMembership(HashSet<string> set, Attendee who, bool belongs) =>
            _ = belongs ? set.Add(who.Member) : set.Remove(who.Member);
    }

    /// <summary>Why the member can't vote in the open vote or, if none is open, in this meeting.</summary>
    public Refusal? ValidateVoter(string member)
    {
        if (Open is { } box && box.IsVoter(member))
        {
            // Somebody whose written opinion counts must not vote a second time.
            return OpinionsOn(box.Vote)?.Has(member) == true ? VoteRefusals.Written : null;
        }

        return attendance.Find(member)?.Line switch
        {
            null => PollRefusals.NotOnRoster,
            { Eligible: false } line => Rights.Authorize(line.Belonging, Right.Vote) ?? RightRefusals.GuestHere,
            _ when _excluded.Contains(member) => VoteRefusals.Excluded,
            _ when Lost.Contains(member) => VoteRefusals.Lost,
            _ when Open is null => null,
            { Granted: true } => VoteRefusals.Granted,
            _ => VoteRefusals.NotVoter,
        };
    }

    /// <summary>Adds the voters who came late to those present at the open vote.</summary>
    public void NoteArrivals() => Open?.Rolls.Came.UnionWith(Voters(_unnoted.Take(Open), Open.Vote.Method));

    /// <summary>
    /// The most raised hands that the chair may enter: the voters on site (as for paper) who have not voted on a phone.
    /// </summary>
    public int HandsLeft() =>
        Open is { Vote: { Method: VoteMethod.Open, Candidates: [] } } box
            ? Voters(attendance.People, VoteMethod.Paper).Count(member => !box.HasVoted(member))
            : 0;

    public void ApplyExclusions(BallotBox box) => _excluded.UnionWith(box.Vote.Passed ? box.Rolls.Excludes : []);

    public void Load(VoteRows rows, PollRows polls)
    {
        var ballots = polls.Ballots.ToLookup(static ballot => ballot.Poll);
        // A seal is the decrypted state of a secret vote. Whoever cast a named ballot has evidently come.
        var seals = polls.Counts.ToDictionary(static count => count.Poll, static count => count.Counts);
        IsEnteredLate = rows.Late;
        foreach (var box in rows.Boxes)
        {
            box.Load(ballots[box.Key], seals.GetValueOrDefault(box.Key));
            box.Rolls.Came.UnionWith(box.Named.Select(static ballot => ballot.Member));
            Add(box);
            ApplyExclusions(box);
        }

        foreach (var opinions in rows.Announced.Select(static vote => new WrittenOpinions(vote)))
        {
            opinions.Load(seals.GetValueOrDefault(opinions.Key) ?? []);
            Announced.Add(opinions);
        }
    }

    private bool HasVote(Attendee who) => who.Eligible && !Lost.Contains(who.Member) && !_excluded.Contains(who.Member);

    private bool IsOfBase(Attendee who) => HasVote(who) && !who.Line!.Granted;

    private IEnumerable<string> Voters(IEnumerable<Attendee> people, VoteMethod method) =>
        people
            .Where(who => IsPresent(who, method) && ValidateVoter(who.Member) is null)
            .Select(static who => who.Member);
}
