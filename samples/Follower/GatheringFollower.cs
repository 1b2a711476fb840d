using System.Threading.Channels;
using Microsoft.AspNetCore.SignalR.Client;

namespace Follower;

/// <summary>Keeps its place in the gathering's log and in the ledger of points from one connection to the next.</summary>
internal sealed class GatheringFollower(HubApi api, string gathering)
{
    private readonly string _path = $"/api/gatherings/{Uri.EscapeDataString(gathering)}";
    private string? _epoch;
    private long _lastSeq;
    private long _pointsSeq;

    public bool HasConnected { get; private set; }

    /// <summary>Follows until the connection ends, and returns how long the hub has asked it to stay away.</summary>
    public async Task<TimeSpan> FollowAsync()
    {
        // HTTP says why a token or a gathering is refused. SignalR's handshake would give only a status.
        await api.GetAsync<object>(_path);
        if (!HasConnected)
        {
            var points = await api.GetAsync<PointsPage>("/api/points");
            _pointsSeq = points.Entries.FirstOrDefault()?.Seq ?? 0;
            Console.WriteLine($"Points so far: {points.Total}");
        }

        // Events wait in a queue, so that none is handled before the answer to Join or during a catch-up.
        var events = Channel.CreateUnbounded<Func<Task>>();
        Bye? bye = null;
        await using var hub = api.CreateConnection();
        hub.On<Frame>("frame", frame =>
            Enqueue(() => frame.Epoch == _epoch ? ApplyAsync(frame.Entries, frame.Head) : JoinAsync(hub))
        );
        hub.On<object>("resync", _ => Enqueue(() => JoinAsync(hub)));
        hub.On<object>("news", _ => Enqueue(() => JoinAsync(hub)));
        hub.On<object>("points", _ => Enqueue(() => ShowNewPointsAsync(hub)));
        hub.On<Bye>("bye", received =>
        {
            bye = received;
            events.Writer.TryComplete();
        });
        hub.Closed += error => Task.FromResult(events.Writer.TryComplete(error));

        await hub.StartAsync();
        HasConnected = true;
        await JoinAsync(hub);
        await ShowNewPointsAsync(hub);
        await foreach (var handle in events.Reader.ReadAllAsync())
        {
            await handle();
        }

        return bye?.Code is "signed-out" or "too-many-connections"
            ? throw new RefusedException($"{bye.En} ({bye.Code})")
            : TimeSpan.FromMilliseconds(bye?.ReturnAfterMs ?? 0);

        void Enqueue(Func<Task> handle) => events.Writer.TryWrite(handle);
    }

    private async Task JoinAsync(HubConnection hub)
    {
        var joined = await hub.InvokeAsync<Joined>("Join", gathering, _epoch, _lastSeq);
        if (joined.Refusal is { Rule: "gathering.not-open" })
        {
            // It is planned or closed. The event "news" tells when it opens.
            await ReadLogAsync(long.MaxValue);
            Console.Error.WriteLine("The gathering is not open. Waiting for news and points.");
            return;
        }

        if (joined.Refusal is { } refusal)
        {
            throw new IOException($"{refusal}");
        }

        if (_epoch is not null && _epoch != joined.Epoch)
        {
            Console.WriteLine("The log was replaced, for example by a restore. Starting over.");
            (_lastSeq, _pointsSeq) = (0, 0);
        }

        _epoch = joined.Epoch;
        await ApplyAsync(joined.Entries, joined.Head);
    }

    private async Task ApplyAsync(Entry[]? entries, long head)
    {
        // An earlier entry is a repeat, and a later one follows a gap, which the log fills.
        foreach (var entry in entries ?? [])
        {
            if (entry.Seq == _lastSeq + 1)
            {
                Show(entry);
            }
        }

        await ReadLogAsync(head);
    }

    private async Task ReadLogAsync(long head)
    {
        while (_lastSeq < head)
        {
            var page = await api.GetAsync<LogPage>($"{_path}/log?after={_lastSeq}&count=500");
            if (page.Entries.Length == 0)
            {
                return;
            }

            Array.ForEach(page.Entries, Show);
        }
    }

    private void Show(Entry entry)
    {
        _lastSeq = entry.Seq;
        var text = entry.Kind switch
        {
            "message" or "question" or "decision" => $"{entry.Name}: {entry.Text}",
            "edited" or "hidden" or "restored" => $"[{entry.Kind} #{entry.To}] {entry.Text}",
            _ => $"[{entry.Kind}]",
        };
        Console.WriteLine($"#{entry.Seq} {text}");
    }

    // Hello answers what was earned after pointsSeq, up to 100 awards at a time.
    private async Task ShowNewPointsAsync(HubConnection hub)
    {
        Award[] awards;
        do
        {
            var welcome = await hub.InvokeAsync<Welcome>("Hello", new { pointsSeq = _pointsSeq });
            awards = welcome.Points ?? throw new IOException($"{welcome.Refusal}");
            foreach (var award in awards)
            {
                _pointsSeq = award.Seq;
                Console.WriteLine($"Points {award.Points:+0;-0}: {award.En}");
            }
        } while (awards.Length > 0);
    }
}
