using System.Collections.Concurrent;
using Modules.Study;
using Platform.Sockets;

namespace Web.Live;

/// <summary>
/// Pushes new reflections (members' comments on a study item) to the pages on this node that show that item. One small
/// periodic query finds which watched items have new ones, and those are read and encoded once for all watchers. It
/// polls the database, so no lost message can make it miss one. On a busy node, an item with thousands of readers gets
/// fewer and fuller pushes.
/// </summary>
public sealed class ReflectionWatches(Reflections reflections, Pace pace, TimeProvider time) : IWebFeature
{
    /// <summary>Only the latest reflections are pushed. The others appear when the page reloads.</summary>
    private const int MaxPushed = 20;

    /// <summary>So many changes are pushed at once however busy the node is, so that waiting drops none.</summary>
    public const int MaxWaiting = MaxPushed / 2;

    private readonly Lock _gate = new();
    private readonly ConcurrentDictionary<string, Watched> _items = new(StringComparer.Ordinal);

    /// <summary>Starts pushing to the page. If it reads the thread after this call, it misses nothing.</summary>
    public async Task<Refusal?> Watch(LiveConnection page, Actor actor, string item)
    {
        // Officer returns null if the actor may not read the item at all.
        if (await reflections.Officer(actor, item) is null)
        {
            return CommonRefusals.NotFound;
        }

        var head = _items.TryGetValue(item, out var watched) ? watched.Head : await ReadHead(item);
        lock (_gate)
        {
            _items.GetOrAdd(item, static (_, head) => new Watched(head), head).Pages[page.Id] = page;
        }

        // If the page disconnected during the reads above, the disconnect handler did not find this watch.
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

    public async Task PushChanges()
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
            if (_items.TryGetValue(item, out var watched) && IsDue(watched, head))
            {
                var message = Events.Reflections(item, await reflections.Since(item, watched.Head, MaxPushed));
                var readers = await Entitled(item, watched);
                (watched.Head, watched.PushedAt) = (head, time.Milliseconds());
                using var batch = SendBatch.Gather();
                foreach (var page in readers)
                {
                    page.Push(message);
                }
            }
        }
    }

    private bool IsDue(Watched watched, long head) =>
        head > watched.Head
        && (
            head - watched.Head >= MaxWaiting
            || watched.PushedAt is not { } pushedAt
            || time.Milliseconds() - pushedAt >= pace.ReflectionInterval(watched.Pages.Count)
        );

    /// <summary>Checks rights at each push, because the readership and a reader's rights can change.</summary>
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

    /// <summary>Returns the sequence number of the newest entry in the item's thread, or 0 if it has none.</summary>
    private async Task<long> ReadHead(string item) => await reflections.Heads([item]) is [var thread] ? thread.Head : 0;

    private sealed class Watched(long head)
    {
        public long Head { get; set; } = head;
        public long? PushedAt { get; set; }
        public ConcurrentDictionary<string, LiveConnection> Pages { get; } = new(StringComparer.Ordinal);
    }
}
