namespace Grains.Gatherings;

/// <summary>
/// The open video feeds of a gathering: one shared screen, and at most one camera for each member. They exist only in
/// the memory of the grain's current activation.
/// </summary>
/// <param name="fence">
/// The activation's number. It keeps feed numbers and versions distinct from those of earlier activations.
/// </param>
public sealed class FeedsState(long fence)
{
    /// <summary>Numbers wrap at 16 bits. Each activation starts this far beyond the last one's start.</summary>
    private const int NumbersPerFence = 4_099;

    private readonly List<PacedFeed> _open = [];

    /// <summary>
    /// For each member who has had a feed: the id that their page gave to the tap on the button, which the page sends
    /// again to resume the feed. Null once the feed is closed.
    /// </summary>
    private readonly Dictionary<(string Member, FeedKind Kind), string?> _resumable = [];

    /// <summary>Feeds that were closed only because their page stopped sending.</summary>
    private readonly List<PacedFeed> _lapsed = [];
    private long _lastNumber = fence * NumbersPerFence;

    public OpenFeeds Snapshot { get; private set; } = new(fence << 32, []);

    public PacedFeed[] All => [.. _open];

    public PacedFeed? Screen => _open.Find(static it => it.Shown.Kind == FeedKind.Screen);

    public List<PacedFeed> Cameras => _open.FindAll(static it => it.Shown.Kind == FeedKind.Camera);

    public PacedFeed? Find(int number) => _open.Find(it => it.Shown.Number == number);

    public PacedFeed? Find(string member, FeedKind kind) =>
        _open.Find(it => it.Owner.Member == member && it.Shown.Kind == kind);

    /// <summary>After a restart nothing is known about any member, so their page's claim is accepted.</summary>
    public bool MayResume(OpenFeed open) =>
        _resumable.GetValueOrDefault((open.Actor.Member, open.Kind), open.Tap) == open.Tap;

    public void NoteLapse(PacedFeed feed) => _lapsed.Add(feed);

    public void ForgetLapses(Predicate<PacedFeed> which) => _lapsed.RemoveAll(which);

    /// <summary>Whether the page asks for a feed that lapsed. It then gets a new one without another tap.</summary>
    public bool HasLapsed(OpenFeed open) =>
        _lapsed.Exists(it => (it.Owner.Member, it.Shown.Kind, it.Tap) == (open.Actor.Member, open.Kind, open.Tap));

    /// <summary>Updates the owner of open feeds, so that their rights follow their current posts.</summary>
    public void Refresh(Actor owner)
    {
        foreach (var feed in _open)
        {
            if (feed.Owner.Member == owner.Member)
            {
                feed.Owner = owner;
            }
        }
    }

    /// <param name="taken">The number of the screen that the log names, which after a restart is not open here.</param>
    public int NextNumber(int? taken)
    {
        int number;
        do
        {
            number = (int)(_lastNumber++ % ushort.MaxValue) + 1;
        } while (number == taken || Find(number) is not null);
        return number;
    }

    public void Open(OpenFeed open, int number, DateTimeOffset now)
    {
        _open.Add(new PacedFeed(new Feed(number, open.Kind, open.Actor.Member, open.Actor.Name), open, now));
        _resumable[(open.Actor.Member, open.Kind)] = open.Tap;
        ForgetLapses(it =>
            it.Shown.Kind == open.Kind && (open.Kind == FeedKind.Screen || it.Owner.Member == open.Actor.Member)
        );
        NoteChange();
    }

    /// <summary>Closes a feed and wakes its waiting sender. Unless it lapsed, the member must tap again.</summary>
    public void Close(PacedFeed? feed)
    {
        if (feed is not null && _open.Remove(feed))
        {
            _resumable[(feed.Owner.Member, feed.Shown.Kind)] = null;
            feed.Signal();
            NoteChange();
        }
    }

    private void NoteChange() =>
        Snapshot = new OpenFeeds(Snapshot.Version + 1, [.. _open.Select(static it => it.Shown)]);
}
