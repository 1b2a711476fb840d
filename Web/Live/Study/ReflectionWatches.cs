using System.Collections.Concurrent;
using Modules.Study;
using Platform.Sockets;

namespace Web.Live;

/// <summary>
/// Items that are open on this node. One small question for all of them tells whether somebody has written below one; what is
/// new is read and encoded once, however many look on. It asks the database, so nothing is missed that a message could lose.
/// </summary>
public sealed class ReflectionWatches(Reflections reflections) : IWebFeature
{
    /// <summary>Of more at once the latest are told; the others stand on the page when it is read again.</summary>
    private const int MaxTold = 20;

    private readonly Lock _gate = new();
    private readonly ConcurrentDictionary<string, Watched> _items = new(StringComparer.Ordinal);

    /// <summary>From here on the page is told what comes; whoever reads the thread afterwards misses nothing.</summary>
    public async Task<Refusal?> Watch(LiveConnection page, Actor actor, string item)
    {
        if (await reflections.Officer(actor, item) is null)
        {
            return CommonRefusals.NotFound;
        }

        var head =
            _items.TryGetValue(item, out var watched) ? watched.Head
            : await reflections.Heads([item]) is [var thread] ? thread.Head
            : 0;
        lock (_gate)
        {
            _items.GetOrAdd(item, static (_, head) => new Watched(head), head).Pages[page.Id] = page;
        }

        // Who went away meanwhile was not seen by the disconnect.
        if (page.Gone)
        {
            Unwatch(page);
        }

        return null;
    }

    public void Unwatch(LiveConnection page, string item)
    {
        if (_items.TryGetValue(item, out var watched))
        {
            watched.Pages.TryRemove(page.Id, out _);
        }
    }

    public void Unwatch(LiveConnection page)
    {
        foreach (var watched in _items.Values)
        {
            watched.Pages.TryRemove(page.Id, out _);
        }
    }

    public async Task Look()
    {
        lock (_gate)
        {
            foreach (var left in _items.Where(static it => it.Value.Pages.IsEmpty))
            {
                _items.TryRemove(left);
            }
        }

        if (_items.IsEmpty)
        {
            return;
        }

        foreach (var (item, head) in await reflections.Heads([.. _items.Keys]))
        {
            if (_items.TryGetValue(item, out var watched) && head > watched.Head)
            {
                var message = Events.Reflections(item, await reflections.Since(item, watched.Head, MaxTold));
                var readers = await Entitled(item, watched);
                watched.Head = head;
                using var batch = SendBatch.Gather();
                foreach (var page in readers)
                {
                    page.Push(message);
                }
            }
        }
    }

    /// <summary>Asked each time, because the item's readership can change as well as a reader's standing.</summary>
    private async Task<List<LiveConnection>> Entitled(string item, Watched watched)
    {
        var readers = new List<LiveConnection>();
        foreach (var (_, page) in watched.Pages)
        {
            if (await reflections.Officer(page.Actor, item) is not null)
            {
                readers.Add(page);
            }
        }

        return readers;
    }

    private sealed class Watched(long head)
    {
        public long Head { get; set; } = head;
        public ConcurrentDictionary<string, LiveConnection> Pages { get; } = new(StringComparer.Ordinal);
    }
}
