using Grains.Gatherings;

namespace Modules.Elections;

/// <summary>The names are stored; never rename one.</summary>
internal enum ElectionStage
{
    Nominating,

    /// <summary>The candidates wait for the consent of the level above.</summary>
    Proposed,
    Voting,

    /// <summary>The result waits for the level above to confirm it.</summary>
    Elected,
    Confirmed,
    Cancelled,
}

/// <summary>The seats of one kind: 委员, 书记 or 副书记.</summary>
/// <param name="Candidates">In ballot order.</param>
/// <param name="Tied">They stand again for the seats left.</param>
/// <param name="Ballots">How many ballots have been counted.</param>
internal sealed record Race(Role Role, int Seats, Nominee[] Candidates, Nominee[] Elected, Nominee[] Tied, int Ballots)
{
    public int MinCandidates => Role == Role.CommitteeMember ? Seats + ((Seats + 4) / 5) : Vacant;

    internal int Vacant => Seats - Elected.Length;

    public static Race For(Role role, int seats) => new(role, seats, [], [], [], 0);

    /// <summary>The race after a ballot. Only the numbers decide: equal votes are always treated alike.</summary>
    /// <param name="needed">The fewest ayes that elect. It doesn't apply to tied candidates who stand again.</param>
    public Race After(IReadOnlyList<VoteLine> lines, int needed)
    {
        var passed = lines.Where(line => Tied.Length > 0 || line.Ayes >= needed).ToArray();
        var won = passed
            .Where(line => line.Ayes > 0 && passed.Count(other => other.Ayes >= line.Ayes) <= Vacant)
            .ToArray();
        var tied = passed.Except(won).Where(line => passed.Count(other => other.Ayes > line.Ayes) < Vacant);
        return this with
        {
            Elected = [.. Elected, .. won.Select(Named)],
            Tied = [.. tied.Select(Named)],
            Ballots = Ballots + 1,
        };
    }

    private static Nominee Named(VoteLine line) => new(line.Member, line.Name);
}

/// <summary>How the ballots are held and who watches the count.</summary>
/// <param name="AdoptedIn">The meeting that voted for it. Another meeting has to adopt it again.</param>
internal sealed record ElectionMethod(bool OnPhones, Nominee[] Scrutineers, string? AdoptedIn);

/// <summary>One person's post.</summary>
internal sealed record HeldPost(string Member, Role Role);

/// <summary>The election of an organisation's committee, or of its secretary where it is too small for one.</summary>
/// <param name="Since">When the stage began.</param>
/// <param name="Races">In the order in which they are held.</param>
internal sealed record Election(
    string Id,
    string Node,
    ElectionStage Stage,
    DateTimeOffset Since,
    long Version,
    int Years,
    Race[] Races
)
{
    public ElectionMethod? Method { get; init; }

    /// <summary>The portfolios (分工) that the new committee has shared out.</summary>
    public HeldPost[] Portfolios { get; init; } = [];

    /// <summary>The last remark of the level above, or why the election was cancelled.</summary>
    public string Note { get; init; } = "";

    internal Race? Current => Array.Find(Races, static race => race.Vacant > 0);

    /// <summary>Null where the members elect their secretary directly.</summary>
    internal Nominee[]? Committee => Array.Find(Races, static race => race.Role == Role.CommitteeMember)?.Elected;

    private IEnumerable<Race> Leaders => Races.Where(static race => race.Role != Role.CommitteeMember);

    /// <summary>The people who can't be elected in this race, because they already have been.</summary>
    internal string[] Barred(Race race) =>
        [.. race.Elected.Concat(Leaders.SelectMany(static it => it.Elected)).Select(static it => it.Member)];

    /// <summary>Null where all members vote.</summary>
    internal string[]? Voters(Race race) =>
        race.Role == Role.CommitteeMember ? null : Committee?.Select(static it => it.Member).ToArray();

    /// <summary>The names on the race's next ballot.</summary>
    internal Nominee[] Standing(Race race)
    {
        if (race.Tied.Length > 0)
        {
            return race.Role == Role.CommitteeMember ? StrokeOrder.Sort(race.Tied, static it => it.Name) : race.Tied;
        }

        return
        [
            .. race
                .Candidates.ExceptBy(Barred(race), static it => it.Member)
                .Where(it => Voters(race)?.Contains(it.Member) != false),
        ];
    }

    /// <summary>
    /// Whether the meeting may leave the race's vacant seats unfilled. There must be enough people left to lead.
    /// The rules allow it where the elected are near the number of seats (接近应选名额), which Hub takes to be two thirds.
    /// </summary>
    internal bool MayReduce(Race race) =>
        race.Tied.Length == 0
        && race.Role switch
        {
            Role.CommitteeMember => race.Vacant * 3 <= race.Seats
                && race.Elected.Length >= Math.Max(GatheringTypes.MinCommitteeSize, Leaders.Sum(static it => it.Seats)),
            Role.Deputy => race.Ballots > 0 || Standing(race).Length == 0,
            _ => false,
        };

    internal Election With(Race changed, DateTimeOffset now)
    {
        var next = this with { Races = Array.ConvertAll(Races, race => race.Role == changed.Role ? changed : race) };
        return next.Current switch
        {
            null => next.Enter(ElectionStage.Elected, now),
            // The approved candidates missed the committee or won another post, and others need consent from above too.
            { Tied: [] } race when next.Standing(race).Length < race.Vacant => next.Enter(
                ElectionStage.Nominating,
                now
            ) with
            {
                Races = Array.ConvertAll(next.Races, it =>
                    it.Vacant > 0 ? it with { Candidates = next.Standing(it) } : it
                ),
            },
            _ => next,
        };
    }

    internal Election Enter(ElectionStage stage, DateTimeOffset now) => this with { Stage = stage, Since = now };

    /// <summary>The posts that confirmation gives. A 委员 with no other post is a plain one.</summary>
    internal HeldPost[] Posts()
    {
        HeldPost[] named =
        [
            .. Leaders.SelectMany(static race => race.Elected.Select(it => new HeldPost(it.Member, race.Role))),
            .. Portfolios,
        ];
        var plain = (Committee ?? []).ExceptBy(named.Select(static it => it.Member), static it => it.Member);
        return [.. named, .. plain.Select(static it => new HeldPost(it.Member, Role.CommitteeMember))];
    }

    internal IEnumerable<string> Named =>
        Races
            .SelectMany(static race => race.Candidates.Concat(race.Elected).Concat(race.Tied))
            .Select(static it => it.Member);
}
