namespace Grains.Gatherings;

/// <summary>
/// A row of <c>opinion</c>. Members can join an opinion (take it as their own), and judge others' opinions. Seen counts
/// judgments and skips. Judged and Agreed include those who joined, and are null below five, for anonymity. Batch
/// groups the opinions released together, Picked adds it to the minutes, and Dispute is its author's objection to a
/// hiding.
/// </summary>
/// <param name="Standing">Its final rank. 0 in an unranked round; null in a running or an old one.</param>
[method: ExplicitConstructor]
public sealed record OpinionRow(
    string Id,
    string Text,
    string? Author,
    string? AuthorName,
    int Batch,
    int Joined,
    int Seen,
    int? Standing,
    int? Judged,
    int? Agreed,
    string? MergedInto,
    bool Picked,
    string? HiddenBy,
    string? HiddenWhy,
    string? Dispute,
    string? UpheldWhy
)
{
    public bool IsHidden => HiddenBy is not null;

    /// <summary>
    /// Orders opinions that have no stored rank. Without counts, it assumes that one of two judges agreed, besides
    /// those who joined.
    /// </summary>
    public double Support => Wilson.Lower(Agreed ?? (Joined + 1), Judged ?? (Joined + 2));

    /// <summary>
    /// The highest support that the opinion could have, given judgments that were too few to be stored.
    /// </summary>
    public double MaxSupport =>
        Joined + Math.Min(Seen, RoundLimits.MinAnonymousGroup - 1) is var voices and > 0
            ? Math.Max(Support, Wilson.Lower(voices, voices))
            : Support;

    public int Minority => Math.Min(Agreed ?? 0, (Judged ?? 0) - (Agreed ?? 0));
}

/// <summary>
/// An immutable snapshot of one round's stored opinions, ranked by the lower confidence bound of agreement. It builds
/// the lists that members and officers see, taking hidden and merged opinions into account.
/// </summary>
public sealed class RoundRanking
{
    /// <summary>An opinion is called divisive if the smaller side has at least this share.</summary>
    private const double DivisiveFrom = 0.4;

    /// <summary>
    /// An opinion is marked as having few judgments if it has fewer than this, and fewer than half of the participants.
    /// </summary>
    private const int EnoughJudgments = 30;

    private readonly IReadOnlyDictionary<string, OpinionReply> _replies;

    // The ranks index all opinions, from 0. The positions number the standing ones (neither hidden nor merged) from 1,
    // and the places are what readers see, in which equal opinions share a number.
    private readonly OpinionRow[] _ordered;
    private readonly Dictionary<string, int> _ranks;
    private readonly OpinionRow[] _standing;
    private readonly Dictionary<string, int> _positions;
    private readonly Dictionary<string, int> _places;
    private readonly ILookup<string, OpinionRow> _merged;
    private readonly OpinionRow[] _divisive;
    private readonly OpinionRow[] _hidden;
    private readonly int? _leastSeen;
    private readonly Lazy<PairSet[]> _pairs;

    public RoundRanking(
        RoundRow round,
        IEnumerable<OpinionRow> opinions,
        IReadOnlyDictionary<string, OpinionReply> replies
    )
    {
        (Round, _replies) = (round, replies);
        // While the round runs, this puts the newest batch first. Ids are hashes, so they do not reveal the order of
        // writing.
        _ordered =
        [
            .. opinions
                .OrderBy(static it => it.Standing)
                .ThenByDescending(static it => it.Support)
                .ThenByDescending(static it => it.Batch)
                .ThenBy(static it => it.Id, StringComparer.Ordinal),
        ];
        _ranks = _ordered.Index().ToDictionary(static it => it.Item.Id, static it => it.Index);
        _standing = Array.FindAll(_ordered, it => !it.IsHidden && HeadOf(it) == it);
        _positions = _standing.Index().ToDictionary(static it => it.Item.Id, static it => it.Index + 1);
        _places = PlacesOf(_standing);
        _merged = _ordered.Where(it => !it.IsHidden && HeadOf(it) != it).ToLookup(it => HeadOf(it).Id);
        _hidden = Array.FindAll(_ordered, static it => it.IsHidden);
        _divisive =
        [
            .. _standing
                .Where(static it => it.Minority > 0 && it.Minority >= it.Judged * DivisiveFrom)
                .OrderByDescending(static it => Wilson.Lower(it.Minority, it.Judged!.Value)),
        ];
        _leastSeen = _ordered.Where(static it => !it.IsHidden).Min(static it => (int?)it.Seen);
        _pairs = new Lazy<PairSet[]>(() => Array.ConvertAll(_standing, static it => PairSet.Create(it.Text)));
    }

    public RoundRow Round { get; }

    /// <summary>The opinions that are neither hidden nor merged, in order of rank.</summary>
    public IReadOnlyList<OpinionRow> Standing => _standing;

    public int? PlaceOf(string id) => _places.TryGetValue(id, out var place) ? place : null;

    public OpinionRow? Find(string id) => _ranks.TryGetValue(id, out var rank) ? _ordered[rank] : null;

    /// <summary>Whether the opinion is neither hidden nor merged into another.</summary>
    public bool Stands(string id) => _positions.ContainsKey(id);

    public bool IsAhead(string one, string other) => _ranks[one] < _ranks[other];

    public OpinionReply? ReplyTo(string id) => _replies.GetValueOrDefault(id);

    public bool HasReply(string id) => ReplyTo(id) is { Kind: not ReplyKind.Withdrawn };

    public bool IsShownTo(bool isOfficer) => isOfficer || Round.Stage == RoundStage.Published;

    public RoundView Page(OpinionList list, int after, int count, bool isOfficer)
    {
        var all = list switch
        {
            _ when !IsShownTo(isOfficer) => [],
            OpinionList.Divisive => _divisive,
            OpinionList.Hidden => _hidden,
            _ => _standing,
        };
        return ToRoundView(all.Skip(after).Take(count), isOfficer) with
        {
            Next = after < all.Length - count ? after + count : null,
        };
    }

    /// <summary>
    /// The opinions for the meeting's record: the leading ten, and those that were picked or replied to. A hidden one
    /// among the ten keeps its line without its text, so that hiding cannot drop anything unnoticed.
    /// </summary>
    public RoundView Recorded()
    {
        var last =
            _standing.Length < RoundLimits.Leading ? int.MaxValue : _ranks[_standing[RoundLimits.Leading - 1].Id];
        return ToRoundView(
            _ordered.Where(it =>
                it.IsHidden
                    ? _ranks[it.Id] < last
                    : Stands(it.Id) && (_ranks[it.Id] <= last || it.Picked || HasReply(it.Id))
            ),
            isOfficer: false
        );
    }

    /// <summary>Before the result is published, members learn only whether it is hidden.</summary>
    public FoundOpinion ToFoundOpinion(OpinionRow opinion, bool isOfficer)
    {
        if (!IsShownTo(isOfficer))
        {
            return new FoundOpinion(new OpinionView(opinion.Id, "") { Hidden = HidingOf(opinion, isOfficer) }, null);
        }

        var head = HeadOf(opinion);
        return new FoundOpinion(View(opinion, isOfficer), head == opinion ? null : View(head, isOfficer));
    }

    /// <summary>Lower-ranked opinions that share enough pairs of adjacent characters to be merged in.</summary>
    public OpinionText[] FindSimilarBelow(string id)
    {
        var (position, pairs) = (_positions[id], _pairs.Value);
        return
        [
            .. Enumerable
                .Range(position, _standing.Length - position)
                .Where(at => pairs[at].Shared(pairs[position - 1]) >= RoundLimits.PairsToMerge)
                .Where(at =>
                    pairs[at].IsLike(pairs[position - 1], RoundLimits.LikenessToMerge) && !HasReply(_standing[at].Id)
                )
                .OrderByDescending(at => pairs[at].Like(pairs[position - 1]))
                .Select(at => new OpinionText(_standing[at].Id, _standing[at].Text)),
        ];
    }

    /// <summary>
    /// Equal opinions share a place. Where no ranks are stored, a place is given only if no opinion without counts could be ahead.
    /// </summary>
    private static Dictionary<string, int> PlacesOf(OpinionRow[] standing)
    {
        var bestUncounted = standing.Where(static it => it.Judged is null).Max(static it => (double?)it.MaxSupport)
            ?? -1;
        return standing
            .Index()
            .Where(it => it.Item.Standing is { } rank ? rank > 0 : it.Item.Support > bestUncounted)
            .GroupBy(static it => it.Item.Standing ?? it.Item.Support)
            .SelectMany(static equals => equals.Select(it => (it.Item.Id, equals.First().Index + 1)))
            .ToDictionary();
    }

    private static OpinionHiding? HidingOf(OpinionRow opinion, bool isOfficer) =>
        opinion.IsHidden
            ? new OpinionHiding(
                opinion.HiddenWhy!,
                opinion.Dispute is null || isOfficer ? opinion.Dispute : "",
                opinion.UpheldWhy
            )
            : null;

    /// <summary>
    /// The opinion that this one was finally merged into, or itself. Merges only point to higher ranks, so the
    /// recursion ends.
    /// </summary>
    private OpinionRow HeadOf(OpinionRow opinion) =>
        opinion.MergedInto is { } id && Find(id) is { } into ? HeadOf(into) : opinion;

    private RoundView ToRoundView(IEnumerable<OpinionRow> opinions, bool isOfficer) =>
        new(
            Round.Number,
            Round.Question,
            Round.Stage,
            Round.People,
            _ordered.Length,
            _hidden.Length,
            _divisive.Length,
            _leastSeen >= RoundLimits.MinAnonymousGroup ? _leastSeen : null,
            [.. opinions.Select(it => View(it, isOfficer))]
        );

    private OpinionView View(OpinionRow opinion, bool isOfficer)
    {
        if (opinion.IsHidden && !isOfficer)
        {
            return new OpinionView(opinion.Id, "") { Hidden = HidingOf(opinion, isOfficer) };
        }

        // Whoever reviews a hiding gets the counts, which show what the room thought of the opinion.
        var merged = _merged[opinion.Id].ToArray();
        return new OpinionView(opinion.Id, opinion.Text)
        {
            Author = opinion is { Author: { } author, IsHidden: false }
                ? new NamedPerson(author, opinion.AuthorName ?? "")
                : null,
            Place = PlaceOf(opinion.Id),
            Hidden = HidingOf(opinion, isOfficer),
            Judged = opinion.Judged,
            Agreed = opinion.Agreed,
            IsFew = !Round.IsRunning && !(opinion.Judged >= EnoughJudgments || 2 * opinion.Judged >= Round.People),
            AlsoSaid = opinion.Joined + merged.Sum(static it => 1 + it.Joined),
            Merged = Array.ConvertAll(merged, it => View(it, isOfficer)),
            IsPicked = opinion.Picked,
            Reply = ReplyTo(opinion.Id),
        };
    }
}
