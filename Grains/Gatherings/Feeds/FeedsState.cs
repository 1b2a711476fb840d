namespace Grains.Gatherings;

/// <summary>The open feeds of one activation: one screen, and at most one camera for each person.</summary>
/// <param name="fence">Keeps numbers and versions apart from those of the activation before.</param>
public sealed class FeedsState(long fence)
{
    private const int NumbersPerFence = 4_099;

    private readonly List<HeldFeed> _open = [];

    /// <summary>For everybody who had one open: the tap that may be resumed, or null after a close on purpose.</summary>
    private readonly Dictionary<(string Member, FeedKind Kind), string?> _resumable = [];

    /// <summary>Closed only because their page fell silent.</summary>
    private readonly List<HeldFeed> _lapsed = [];
    private long _lastNumber = fence * NumbersPerFence;

    public OpenFeeds State { get; private set; } = new(fence << 32, []);

    public HeldFeed[] All => [.. _open];

    public HeldFeed? Screen => _open.Find(static it => it.Shown.Kind == FeedKind.Screen);

    public List<HeldFeed> Cameras => _open.FindAll(static it => it.Shown.Kind == FeedKind.Camera);

    public HeldFeed? Find(int number) => _open.Find(it => it.Shown.Number == number);

    public HeldFeed? Find(string member, FeedKind kind) =>
        _open.Find(it => it.Owner.Member == member && it.Shown.Kind == kind);

    /// <summary>After a restart nothing is known of anybody, and their page is believed.</summary>
    public bool MayResume(OpenFeed open) =>
        _resumable.GetValueOrDefault((open.Actor.Member, open.Kind), open.Tap) == open.Tap;

    public void NoteLapse(HeldFeed held) => _lapsed.Add(held);

    public void ForgetLapses(Predicate<HeldFeed> which) => _lapsed.RemoveAll(which);

    public bool HasLapsed(OpenFeed open) =>
        _lapsed.Exists(it => (it.Owner.Member, it.Shown.Kind, it.Tap) == (open.Actor.Member, open.Kind, open.Tap));

    /// <summary>An open feed is judged by its owner's offices as they are now.</summary>
    public void Refresh(Actor owner)
    {
        foreach (var held in _open)
        {
            held.Owner = held.Owner.Member == owner.Member ? owner : held.Owner;
        }
    }

    /// <param name="taken">A number that is in use although no feed here has it.</param>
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
        _open.Add(new HeldFeed(new Feed(number, open.Kind, open.Actor.Member, open.Actor.Name), open, now));
        _resumable[(open.Actor.Member, open.Kind)] = open.Tap;
        ForgetLapses(it =>
            it.Shown.Kind == open.Kind && (open.Kind == FeedKind.Screen || it.Owner.Member == open.Actor.Member)
        );
        NoteChange();
    }

    /// <summary>Only a new tap opens it again.</summary>
    public void Close(HeldFeed? held)
    {
        if (held is not null && _open.Remove(held))
        {
            _resumable[(held.Owner.Member, held.Shown.Kind)] = null;
            held.Stir();
            NoteChange();
        }
    }

    private void NoteChange() => State = new OpenFeeds(State.Version + 1, [.. _open.Select(static it => it.Shown)]);
}
