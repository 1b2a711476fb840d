using Grains.Gatherings;

namespace Modules.Supervision;

/// <summary>Something that lasted: a post, a group, or a node as one kind.</summary>
[method: ExplicitConstructor]
internal sealed record Spell(string Node, string Of, DateTimeOffset Since, DateTimeOffset? Until)
{
    public bool Holds(DateTimeOffset at) => Since <= at && !(Until <= at);
}

/// <summary>A fact that does a duty, or will once it is signed.</summary>
[method: ExplicitConstructor]
internal sealed record Deed(string Node, string Id, DateTimeOffset At, bool Signed)
{
    public int? ForYear { get; init; }
}

[method: ExplicitConstructor]
internal sealed record DutyNode(
    string Id,
    string Path,
    NodeKind Kind,
    DateTimeOffset CreatedAt,
    DateTimeOffset? DissolvedAt,
    int? Year,
    long? Version,
    bool BeganInHub
)
{
    /// <summary>From the node <c>n</c> and its book <c>b</c>.</summary>
    public static Sql Select =>
        $"""
            select n.id, n.path, n.kind, n.created_at, n.dissolved_at, b.year, b.version,
                case when {RosterAsItWas.BeganInHub} then 1 else 0 end as began_in_hub
            from node n left join duty_book b on b.node = n.id
            """;
}

/// <summary>One year of one organisation: its facts, and the duties that follow from them.</summary>
internal sealed record BranchYear(
    DutyNode Node,
    Period Year,
    DutyVersions Versions,
    HubCalendar Calendar,
    DateTimeOffset Now
)
{
    /// <summary>With so many full members a branch is taken to have had a committee, whether or not its roster names one.</summary>
    private const int NeedsCommittee = 7;

    /// <summary>A branch that is entered this early in a period has its duties still to do.</summary>
    private static readonly TimeSpan FirstWeek = TimeSpan.FromDays(7);

    /// <summary>The other kinds that the node has been.</summary>
    public Spell[] Kinds { get; init; } = [];

    /// <summary>
    /// A gathering that is still open stands here as one that is not signed, once its period is over.
    /// </summary>
    public HeldGathering[] Held { get; init; } = [];

    /// <summary>Planned in the next year for this one. Their duties stay open until they are held or called off.</summary>
    public HeldGathering[] Awaited { get; init; } = [];

    public Spell[] CommitteePosts { get; init; } = [];
    public Spell[] Groups { get; init; } = [];

    /// <summary>Ids of the groups that began in another branch.</summary>
    public string[] TakenOver { get; init; } = [];

    /// <summary>
    /// The secretaries' terms, each with the election that began it. One that an election cut short ends with it.
    /// </summary>
    public Spell[] Terms { get; init; } = [];
    public Deed[] Elections { get; init; } = [];
    public Deed[] Evaluations { get; init; } = [];
    public Deed[] Bulletins { get; init; } = [];

    /// <summary>By the first day of the month. Unknown are those of the settled who have no price, or got it only afterwards.</summary>
    public Dictionary<DateOnly, (int Members, int Settled, int Unknown)> Dues { get; init; } = [];

    /// <summary>By <see cref="Moment"/>.</summary>
    public Func<DateTimeOffset, IEnumerable<BranchPerson>> People { get; init; } = static _ => [];

    /// <summary>The days of each person's talks.</summary>
    public ILookup<string, DateOnly> Talks { get; init; } = Array.Empty<DateOnly>().ToLookup(static _ => "");

    /// <summary>The days of the entries in each person's file.</summary>
    public ILookup<string, DateOnly> Entries { get; init; } = Array.Empty<DateOnly>().ToLookup(static _ => "");

    /// <summary>When it is decided who and what a period is about: at its end, or now while it runs.</summary>
    public static DateTimeOffset Moment(Period period, HubCalendar calendar, DateTimeOffset now) =>
        period.Ends(calendar) > now ? now : period.Ends(calendar).AddMilliseconds(-1);

    /// <summary>
    /// Of the periods that have begun. What is not owed has a line only if it has a fact to show, or if its part is off:
    /// the line holds the reason that was given for missing it.
    /// </summary>
    public IEnumerable<DutyLine> Lines() =>
        Versions
            .Schedule(Year)
            .Where(it => it.Period.Begins(Calendar) <= Now && IsFor(it.Rule, it.Period))
            .Select(it => Line(it.Rule, it.Period))
            .Where(it =>
                it.State != DutyState.NotOwed || it.Proof is not null || it.Have > 0 || !Versions.Applies(it.Duty)
            );

    private DutyLine Line(DutyRule rule, Period period)
    {
        var (line, at) = (
            new DutyLine(Node.Id, period.Ends(Calendar), rule.Id, period.Id, DutyState.Open, 0, 0, null, null),
            Moment(period, Calendar, Now)
        );
        line = !rule.Measured
            ? line with
            {
                State = DutyState.Unmeasured,
            }
            : rule.Id switch
            {
                DutyIds.CommitteeMeeting when !HasCommittee(line, period) => line with { State = DutyState.NotOwed },
                DutyIds.GroupMeeting => ByGroups(line, period),
                DutyIds.Life => ByDeed(line, Gatherings(line, period, Node.Id)) is var own
                && own.State != DutyState.Done
                && ByGroups(line, period) is { State: DutyState.Done or DutyState.ToSign } groups
                    ? groups
                    : own,
                DutyIds.Evaluation => ByDeed(line, Within(Evaluations, period)),
                DutyIds.Bulletin => ByDeed(line, Within(Bulletins, period)),
                DutyIds.Election => ByElection(line, period),
                DutyIds.Talks => ByPeople(
                    line,
                    People(at).Where(static it => Rights.IsPartyMember(it.Category)),
                    Talks,
                    period
                ),
                DutyIds.Reviews => ByPeople(
                    line,
                    People(at).Where(static it => it.Category == Category.Activist),
                    Entries,
                    period
                ),
                DutyIds.Dues => ByDues(line, period),
                _ => ByDeed(line, Gatherings(line, period)),
            };
        // A term has its own end, so it is owed also in the branch's first year.
        var since = rule.Id == DutyIds.Election ? line.EndsAt : period.Begins(Calendar);
        var isWhole = Calendar.DateOf(Node.CreatedAt) <= Calendar.DateOf(since);
        var isOwed =
            (isWhole || !Node.BeganInHub || Gatherings(line, period).Any(it => it.At < Node.CreatedAt))
            && !(Node.DissolvedAt < line.EndsAt)
            && WasOwing(rule, since)
            && Versions.Applies(rule.Id);
        var state =
            !isOwed ? DutyState.NotOwed
            : line.State == DutyState.NotOwed && line.EndsAt <= Node.CreatedAt ? DutyState.Unmeasured
            : line.State != DutyState.Open ? line.State
            : line.EndsAt > Now && Node.CreatedAt < since + FirstWeek ? DutyState.Open
            : Awaited.Any(it => it.Does(rule.Id, period, Calendar)) ? DutyState.Open
            : isWhole ? DutyState.Missed
            : DutyState.Unrecorded;
        return line with { State = state };
    }

    private bool BeganBeforeHub(Period period) => Node.CreatedAt > period.Begins(Calendar);

    /// <summary>
    /// The committee and the groups of this moment stand for those before Hub: the end of the branch's first days.
    /// </summary>
    private DateTimeOffset FirstKnown =>
        new[] { Now, Node.CreatedAt + RosterAsItWas.FirstDays, Node.DissolvedAt?.AddMilliseconds(-1) ?? Now }.Min();

    private bool IsFor(DutyRule rule, Period period) => WasOwing(rule, Moment(period, Calendar, Now));

    private bool WasOwing(DutyRule rule, DateTimeOffset at) =>
        (Array.Find(Kinds, it => it.Holds(at)) is { } then ? Enum.Parse<NodeKind>(then.Of) : Node.Kind) is var kind
        && (
            rule.Id == DutyIds.SecretaryLesson
                ? kind == NodeKind.Committee
                : kind is NodeKind.Branch or NodeKind.JointBranch
        );

    private bool HasCommittee(DutyLine line, Period period) =>
        BeganBeforeHub(period)
            ? CommitteePosts.Any(it => it.Since <= FirstKnown && HasCommittee(it.Since))
                || People(Moment(Year, Calendar, Now)).Count(static it => it.Category == Category.Full)
                    >= NeedsCommittee
                || Gatherings(line, period).Any()
            : HasCommittee(period.Begins(Calendar)) && HasCommittee(Moment(period, Calendar, Now));

    private bool HasCommittee(DateTimeOffset at) =>
        CommitteePosts.Where(it => it.Holds(at)).DistinctBy(static it => it.Of).Count()
        >= GatheringTypes.MinCommitteeSize;

    private IEnumerable<Deed> Gatherings(DutyLine line, Period period, string? host = null) =>
        Held.Where(it => it.Does(line.Duty, period, Calendar) && (host is null || it.Host == host))
            .Select(static it => new Deed(it.Node, it.Gathering, it.OpenedAt, it.Signed));

    private IEnumerable<Deed> Within(IEnumerable<Deed> deeds, Period period) =>
        deeds.Where(it => period.Holds(CountedYear.Day(it.ForYear, Calendar.DateOf(it.At))));

    private static DutyLine ByDeed(DutyLine line, IEnumerable<Deed> deeds) =>
        deeds.OrderByDescending(static it => it.Signed).ThenBy(static it => it.At).FirstOrDefault() is { } deed
            ? line with
            {
                State = deed.Signed ? DutyState.Done : DutyState.ToSign,
                Proof = deed.Id,
                At = deed.At,
            }
            : line;

    private DutyLine ByGroups(DutyLine line, Period period)
    {
        var owing = Groups
            .Where(it =>
                BeganBeforeHub(period)
                    ? (it.Holds(FirstKnown) && !TakenOver.Contains(it.Of)) || Gatherings(line, period, it.Of).Any()
                    : it.Holds(period.Begins(Calendar)) && it.Holds(Moment(period, Calendar, Now))
            )
            .DistinctBy(static it => it.Of);
        var groups = owing.Select(it => ByDeed(line, Gatherings(line, period, it.Of))).ToList();
        var shown = groups.Find(static it => it.State == DutyState.ToSign)
            ?? groups.MaxBy(static it => it.At)
            ?? line with
            {
                State = DutyState.NotOwed,
            };
        return shown with
        {
            State = groups.Exists(static it => it.State == DutyState.Open) ? DutyState.Open : shown.State,
            Have = groups.Count(static it => it.State == DutyState.Done),
            Needs = groups.Count,
        };
    }

    private static DutyLine ByPeople(
        DutyLine line,
        IEnumerable<BranchPerson> people,
        ILookup<string, DateOnly> days,
        Period period
    )
    {
        var done = people.Select(it => days[it.Member].Any(period.Holds)).ToList();
        return line with
        {
            State =
                done.Count == 0 ? DutyState.NotOwed
                : done.Contains(false) ? DutyState.Open
                : DutyState.Done,
            Have = done.Count(static it => it),
            Needs = done.Count,
        };
    }

    // Nobody is overdue without a price, but that shows no payment either.
    private DutyLine ByDues(DutyLine line, Period month)
    {
        if (!Dues.TryGetValue(month.First, out var dues))
        {
            return line with { State = DutyState.Unmeasured };
        }

        line = line with { Have = dues.Settled, Needs = dues.Members };
        var known = dues.Settled - dues.Unknown;
        return IsEnough(known) ? line with { State = DutyState.Done }
            : IsEnough(dues.Settled)
                ? line with
                {
                    Have = known,
                    State = line.EndsAt > Now ? DutyState.Open : DutyState.Unrecorded,
                }
            : line;

        bool IsEnough(int settled) => 100 * settled >= Versions.On(month.First).DuesPercent * dues.Members;
    }

    private DutyLine ByElection(DutyLine line, Period year) =>
        Terms
            .Where(it => it.Until > year.Begins(Calendar) && it.Until <= year.Ends(Calendar))
            .MinBy(static it => it.Until)
            is { Until: { } ends } term
            ? ByDeed(
                line with
                {
                    EndsAt = ends,
                },
                Elections.Where(it => it.Id != term.Of && it.At >= term.Since && it.At <= ends)
            )
            : line with
            {
                State = Terms.Length > 0 ? DutyState.NotOwed : DutyState.Unmeasured,
            };
}
