using Grains.Gatherings;
using Microsoft.Extensions.Logging.Abstractions;
using Platform.Http;
using Web.Live;
using Web.Tests.Live;

namespace Web.Tests.Faults;

/// <summary>
/// A web node of a world: its observer at the grain, its relayed room, its fan and the clients that sit here. The network
/// between the grain and the room is in the world's hand: frames wait here until they are delivered, lost or doubled.
/// </summary>
internal sealed class ModelNode : IRelayObserver
{
    private readonly ModelHub _hub;
    private readonly string _gathering;
    private readonly List<RoomFrame> _underway = [];
    private readonly IRelayObserver _listener;
    private TaskCompletionSource _settled = new();

    public ModelNode(ModelHub hub, string gathering, string name, LiveMeter meter)
    {
        (_hub, _gathering, Name) = (hub, gathering, name);
        _listener = hub.Grains.Listen<IRelayObserver>(this);
        Room = new RelayRoom(gathering, hub.Clock);
        Fan = new RelayFan(gathering, Room, hub.Clock, meter, new Pace(hub.Clock));
        Gate = new CommandBatcher(
            gathering,
            name,
            hub.Grains.GetGrain<IGatheringGrain>(gathering).Submit,
            NullLogger.Instance
        );
    }

    public string Name { get; }
    public RelayRoom Room { get; }
    public RelayFan Fan { get; }
    public CommandBatcher Gate { get; }
    public List<ModelClient> Clients { get; } = [];

    public Task Play(SoundRun run) => throw new NotSupportedException();

    public Task Deliver(RoomFrame frame)
    {
        if (frame.Gathering.Length == 0)
        {
            _settled.TrySetResult();
            return Task.CompletedTask;
        }

        lock (_underway)
        {
            if (frame.Gathering == _gathering)
            {
                _underway.Add(frame);
                if (frame.Entries.Length > 0 && _hub.Database[_gathering].Log.Count < frame.Entries[^1].Seq)
                {
                    throw new InvalidOperationException("A frame tells what is not committed.");
                }
            }
        }

        return Task.CompletedTask;
    }

    /// <summary>
    /// Waits until what the grain has published so far is here: a frame of no gathering comes behind it.
    /// </summary>
    public Task SettleAsync()
    {
        _settled = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _listener.Deliver(new RoomFrame("", "", 0, [], new Counts(0, 0, 0, 0, 0, 0), [], default, 0)).Ignore();
        return _settled.Task;
    }

    public async Task SubscribeAsync()
    {
        if (await _hub.Grains.GetGrain<IGatheringGrain>(_gathering).Subscribe(Name, _listener) is { } snapshot)
        {
            Room.Start(snapshot);
            await HealAsync();
        }
    }

    /// <summary>Lets frames through as the dice fall: some are lost, some come twice, some overtake others.</summary>
    public async Task DeliverAsync(Random random)
    {
        foreach (var frame in Take(random))
        {
            switch (Room.Take(frame))
            {
                case FrameOutcome.OtherHistory:
                    await SubscribeAsync();
                    break;
                case FrameOutcome.Gap when random.Next(2) == 0 || frame.Entries.Length == 0:
                    await HealAsync();
                    break;
            }
        }
    }

    /// <summary>Reads from the database what was lost on the way.</summary>
    public async Task HealAsync()
    {
        while (Room.AnnouncedHead > Room.Head)
        {
            var after = Room.Head;
            Room.Take(await _hub.Database.Entries(_gathering, after, GatheringRelay.PageEntries, default));
            if (Room.Head == after)
            {
                Room.StopExpectingEntries();
            }
        }
    }

    /// <summary>Seats a client; the ring is made to reach back to its position, as the relay does.</summary>
    public async Task SeatAsync(ModelClient client)
    {
        while (
            client.Log.Position is { } last
            && Room.IsValidPosition(client.Log.Epoch, last)
            && Room.CountMissingEntries(last) is > 0 and < RelayRoom.MaxReach
        )
        {
            var (after, count) = Room.PageBefore(last);
            Room.TakeBefore(await _hub.Database.Entries(_gathering, after, count, default));
        }

        client.Enter(Room, Fan);
        Clients.Add(client);
    }

    private List<RoomFrame> Take(Random random)
    {
        var through = new List<RoomFrame>();
        lock (_underway)
        {
            while (_underway.Count > 0 && random.Next(5) != 0)
            {
                var at = random.Next(4) == 0 ? random.Next(_underway.Count) : 0;
                var copies = random.Next(6) switch
                {
                    0 => 0,
                    1 => 2,
                    _ => 1,
                };
                through.AddRange(Enumerable.Repeat(_underway[at], copies));
                if (copies < 2 || random.Next(2) == 0)
                {
                    _underway.RemoveAt(at);
                }
            }
        }

        return through;
    }
}
