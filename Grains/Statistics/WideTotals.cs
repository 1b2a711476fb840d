using System.Collections.Concurrent;
using Grains.Coverage;
using Grains.Time;
using Storage;

namespace Grains.Statistics;

/// <summary>
/// Totals over a subtree. Those of an ordinary one are counted when they are asked for. Those of a very large one are
/// kept with their time and renewed behind the answer, so that its readers do not wait and do not each count it again.
/// </summary>
public sealed class WideTotals(HubDatabase database, TimeProvider clock) : IFeature
{
    internal const int WideNodes = 2_000;
    private static readonly TimeSpan Fresh = TimeSpan.FromMinutes(5);
    private const int KeptMost = 1_000;
    private readonly ConcurrentDictionary<(Type Kind, string Path, string Of), Kept> _kept = [];

    public async Task<bool> IsWide(string path, CancellationToken cancellation = default) =>
        await database.First<long>($"select count(*) from (select 1 as one from node n where {Subtree.Below(path)} limit {WideNodes}) first_nodes", cancellation) == WideNodes;

    /// <param name="count">Counts as of the moment given, which belongs into its answer.</param>
    public Task<T> Of<T>(string path, Func<DateTimeOffset, Task<T>> count, CancellationToken cancellation = default) where T : class => Of(path, "", count, cancellation);

    /// <param name="of">Tells totals of one kind apart, such as by their period.</param>
    public async Task<T> Of<T>(string path, string of, Func<DateTimeOffset, Task<T>> count, CancellationToken cancellation = default) where T : class
    {
        if (_kept.Count > KeptMost)
        {
            _kept.Clear();
        }

        var now = clock.Now();
        return await IsWide(path, cancellation)
            ? (T)await _kept.GetOrAdd((typeof(T), path, of), static _ => new Kept()).Read(now, async () => await count(now))
            : await count(now);
    }

    private sealed class Kept
    {
        private readonly Lock _gate = new();
        private Task<object>? _last;
        private Task<object>? _next;
        private DateTimeOffset _begun;

        public Task<object> Read(DateTimeOffset now, Func<Task<object>> count)
        {
            lock (_gate)
            {
                _last = _next is { IsCompletedSuccessfully: true } ? _next : _last;
                if (_next is null || (_next.IsCompleted && (_next != _last || (now - _begun).Duration() >= Fresh)))
                {
                    (_next, _begun) = (Task.Run(count), now);
                    _next.Ignore();
                }

                return _last ?? _next;
            }
        }
    }
}
