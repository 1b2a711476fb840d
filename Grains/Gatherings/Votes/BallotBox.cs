using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>
/// The lists of people that a gathering needs to run one vote. They are not shown to the meeting. They are stored as
/// JSON; never rename a property.
/// </summary>
/// <param name="Base">
/// The members entitled to vote. It is frozen at the opening, so that no ballot can be worked out from a change.
/// </param>
/// <param name="Granted">Members who are registered elsewhere (非在册), and whom policy allows to vote too.</param>
/// <param name="Electable">The people who may be written in.</param>
/// <param name="Majority">The rule for how many ayes are needed.</param>
/// <param name="Excludes">For a vote on exclusions: the members who leave the base if it passes.</param>
public sealed record VoteRolls(
    HashSet<string> Base,
    HashSet<string> Granted,
    Candidate[] Electable,
    Majority Majority,
    string[] Excludes
)
{
    /// <summary>The voters who have been present at some point since the opening.</summary>
    public HashSet<string> Came { get; init; } = [];

    /// <summary>How many written opinions (absent members' advance votes) were valid at the opening.</summary>
    public int Written { get; set; }

    /// <summary>The paper count that the scrutineers are asked to confirm.</summary>
    public EnteredCount? Entered { get; set; }
}

/// <summary>A paper count as it was entered. A confirmation names its <paramref name="Version"/>, so it never covers a later count.</summary>
[GenerateSerializer, Immutable, Alias("entered-count")]
public sealed record EnteredCount([property: Id(0)] long Version, [property: Id(1)] PaperCount Count);

/// <summary>
/// One formal vote of a meeting with its ballots: it validates them, adds them up and computes the result. The ballots
/// of a secret vote on phones are stored only as encrypted totals, called the seal (ADR 9).
/// </summary>
public sealed class BallotBox(VoteRecord vote, VoteRolls rolls)
{
    /// <summary>Ballots share their tables with polls, whose ids have no dot.</summary>
    public const string Prefix = "vote.";

    private const int Choices = 3;

    /// <summary>How long after a secret vote its ballots' receipts are kept. A job deletes them at ForgetAt.</summary>
    private static readonly TimeSpan VoterMarksLifetime = TimeSpan.FromHours(24);

    private readonly List<Ballot> _named = [];

    // The tally has three counts for each line of the ballot, then one for each electable person, so that its length
    // reveals no write-in.
    public SecretTally Tally { get; } =
        new(Prefix + vote.Id, (Math.Max(vote.Candidates.Length, 1) * Choices) + rolls.Electable.Length);
    public VoteRecord Vote { get; set; } = vote;
    public VoteRolls Rolls { get; } = rolls;

    /// <summary>The name under which its ballots are stored. It is not the encryption key.</summary>
    public string Key => Tally.Poll;
    public bool IsOpen => Vote.State == VoteState.Open;

    /// <summary>Whether it is a secret vote on phones. The method Open also uses phones, but stores names.</summary>
    public bool IsSealed => Vote.Method == VoteMethod.Phone;
    public int Lines => Math.Max(Vote.Candidates.Length, 1);
    public int Seats => Math.Max(Vote.Seats, 1);
    public int Ballots => Tally.Ballots;

    /// <summary>The key to the encrypted totals is gone, so the vote cannot have a result.</summary>
    public bool Lost { get; private set; }
    public IEnumerable<Ballot> Named => _named;

    public bool IsVoter(string member) => Rolls.Base.Contains(member) || Rolls.Granted.Contains(member);

    public bool IsScrutineer(string member) => Vote.Scrutineers.Any(one => one.Member == member);

    /// <summary>Whether the paper count has the member written in often enough to be elected.</summary>
    public bool IsElectedByWriteIn(string member) =>
        WrittenIn(Rolls.Entered?.Count).Any(line => line.Member == member && line.Ayes >= Vote.Needed);

    public bool HasVoted(string member) => Tally.HasVoted(member);

    /// <summary>Recognises a retry, even after the key is gone. Only the voter's device knows the random id.</summary>
    public bool HasTaken(CastBallot cast) => Tally.HasTaken(cast.Actor.Member, cast.ClientId);

    /// <summary>
    /// Validates a ballot: one choice for each line, a write-in only for each no, and no more ayes than seats.
    /// </summary>
    public Refusal? Check(CastBallot cast)
    {
        if (cast.Choices.Length != Lines || !cast.Choices.All(Enum.IsDefined))
        {
            return VoteRefusals.Marks;
        }

        if (
            cast.WriteIns.Length > cast.Choices.Count(static choice => choice == Choice.No)
            || !AreElectable(cast.WriteIns)
        )
        {
            return VoteRefusals.WriteIn;
        }

        return cast.Choices.Count(static choice => choice == Choice.Aye) + cast.WriteIns.Length > Seats
            ? VoteRefusals.OverSeats
            : null;
    }

    public bool AreElectable(string[] people) =>
        people.Select(ElectableIndexOf).Where(static place => place >= 0).Distinct().Count() == people.Length;

    /// <summary>
    /// Whether a retry has the same choices as the first ballot; null for a new ballot. For a secret ballot that is
    /// unknown, because its choices are not kept.
    /// </summary>
    public Repeat? RepeatOf(CastBallot cast)
    {
        if (!HasTaken(cast))
        {
            return null;
        }

        if (_named.Find(it => it.Member == cast.Actor.Member)?.Choices is not { } first)
        {
            return Repeat.Unknown;
        }

        return first.SequenceEqual(TallyIndexesOf(cast)) ? Repeat.Same : Repeat.Changed;
    }

    private int[] TallyIndexesOf(CastBallot cast) =>
        [
            .. cast.Choices.Select(static (choice, line) => (line * Choices) + (int)choice),
            .. cast.WriteIns.Select(person => (Lines * Choices) + ElectableIndexOf(person)),
        ];

    public void AddBallot(CastBallot cast, UnitOfWork work)
    {
        var places = TallyIndexesOf(cast);
        if (IsSealed)
        {
            Tally.Add(cast.Actor.Member, cast.ClientId, places);
            work.Set(Tally);
        }
        else
        {
            var ballot = new Ballot(Key, cast.Actor.Member, cast.ClientId, places);
            Add(ballot);
            work.Add(ballot);
        }
    }

    /// <summary>Loads the stored ballots, and the decrypted totals of a secret vote (null if unreadable).</summary>
    public void Load(IEnumerable<Ballot> ballots, int[]? seal)
    {
        foreach (var ballot in ballots)
        {
            Add(ballot);
        }

        Lost = IsSealed && seal is null;
        if (seal is not null)
        {
            Tally.Load(seal);
        }
    }

    /// <summary>
    /// The vote with its result, if it were closed now with this show of hands and these written opinions of absent
    /// members. This changes nothing.
    /// </summary>
    public VoteRecord CountResult(Marks hands, Marks written)
    {
        var paper = Rolls.Entered?.Count;
        var lines = paper?.Lines
            ?? [.. Tally.Counts.Chunk(Choices).Take(Lines).Select(static line => new Marks(line[0], line[1], line[2]))];
        var ballots = paper?.Sums.Valid ?? (Ballots + hands.Total);
        // Count the voters from outside the base. Ballots on phones in a non-secret vote name their voters. Otherwise
        // everybody who came is taken to have voted.
        var granted = Rolls.Granted.Count(
            Vote.Method == VoteMethod.Open && hands.Total == 0 ? HasVoted : Rolls.Came.Contains
        );
        // After a restart, a secret voter who came late and left is known only by their ballot.
        var present = Math.Clamp(ballots - granted, Rolls.Came.Count(Rolls.Base.Contains), Vote.Base);
        var needed = VoteThresholds.Ayes(Rolls.Majority, Vote.Base, present);
        // Those who counted the papers could subtract them from the totals and so learn the written opinions. A few
        // such opinions are therefore added only if they could decide the vote, whatever they say.
        var omitsWritten =
            paper is not null
            && written.Total < VoteThresholds.MinVotersOnPhones
            && (lines[0].Ayes >= needed || lines[0].Ayes + written.Total < needed);
        var motion =
            Vote.Candidates.Length == 0 ? lines[0].Plus(hands).Plus(omitsWritten ? Marks.None : written) : Marks.None;
        var result = new VoteResult(
            ballots,
            motion.Ayes,
            motion.Noes,
            motion.Abstentions,
            Passed: motion.Ayes >= needed
        )
        {
            Lines =
            [
                .. Vote.Candidates.Zip(lines, static (who, line) =>
                    new VoteLine(who.Member, who.Name, line.Ayes, line.Noes, line.Abstentions, WrittenIn: false)
                ),
                .. WrittenIn(paper),
            ],
            Written = omitsWritten ? 0 : written.Total,
            Unopened = omitsWritten ? written.Total : 0,
            Granted = granted,
            Hands = hands.Total,
            Paper = paper?.Sums,
        };
        return Vote with { State = VoteState.Closed, Present = present, Needed = needed, Result = result };
    }

    public IRoomWrite Row(DateTimeOffset now) =>
        new VoteRow(Vote, VoteJson.Write(Rolls), now, IsSealed && !IsOpen ? now + VoterMarksLifetime : null);

    private IEnumerable<VoteLine> WrittenIn(PaperCount? paper) =>
        (
            paper?.WriteIns.Select(one => (Who: Rolls.Electable[ElectableIndexOf(one.Person)], one.Ayes))
            ?? Rolls.Electable.Zip(Tally.Counts.Skip(Lines * Choices), static (who, ayes) => (Who: who, Ayes: ayes))
        )
            .Where(static one => one.Ayes > 0)
            .Select(static one => new VoteLine(one.Who.Member, one.Who.Name, one.Ayes, 0, 0, WrittenIn: true));

    /// <summary>The index of the one electable person with this id or name, or -1 if none or several match.</summary>
    private int ElectableIndexOf(string person)
    {
        var first = Array.FindIndex(Rolls.Electable, Matches);
        return first == Array.FindLastIndex(Rolls.Electable, Matches) ? first : -1;

        bool Matches(Candidate one) => one.Member == person || one.Name == person;
    }

    private void Add(Ballot ballot)
    {
        if (ballot.Choices is null)
        {
            Tally.Load(ballot);
        }
        else
        {
            _named.Add(ballot);
            Tally.Add(ballot.Member, ballot.Id, ballot.Choices);
        }
    }

    private sealed record VoteRow(VoteRecord Vote, string Rolls, DateTimeOffset At, DateTimeOffset? ForgetAt)
        : IRoomWrite
    {
        RowWrite IRoomWrite.Row(string gathering) =>
            Sql.Must(
                $"""
                insert into vote (gathering, id, seq, topic, subject, state, opened_at, forget_at, body, rolls)
                values ({gathering}, {Vote.Id}, {Vote.Version}, {Vote.Topic}, {Vote.Subject}, {Vote.State}, {At},
                    {ForgetAt}, {VoteJson.Write(Vote)}, {Rolls})
                on conflict (gathering, id) do update set state = excluded.state, forget_at = excluded.forget_at,
                    body = excluded.body, rolls = excluded.rolls
                """
            );
    }
}
