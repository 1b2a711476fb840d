using System.Collections.Concurrent;

namespace Modules.Study;

/// <summary>
/// Finds out from the heartbeats on this web node, by its own clock, when a member has played half of a lesson. Reading time
/// is stored only once a minute, which is too late for somebody who wants to share now. Only the beat that reaches the half writes.
/// </summary>
public sealed class LessonPlayback(HubDatabase database, LessonQueries lessons, LessonShares shares, TimeProvider clock)
    : IFeature
{
    private readonly ConcurrentDictionary<(string Member, string Lesson), Progress> _playing = new();

    /// <summary>False if the member may not play this lesson.</summary>
    /// <param name="heard">It has been playing since the last beat.</param>
    public async ValueTask<bool> RecordHeartbeat(Actor actor, string id, bool heard)
    {
        var now = clock.Now();
        if (!_playing.TryGetValue((actor.Member, id), out var progress))
        {
            if (await Start(actor, id, now) is not { } started)
            {
                return false;
            }

            progress = _playing.GetOrAdd((actor.Member, id), started);
        }

        if (progress.Advance(now, heard) && !progress.IsStored)
        {
            progress.IsStored = await shares.Played(actor.Member, id, now) is null;
        }

        return true;
    }

    /// <summary>
    /// Forgets players that have stopped. Their time is in the stored reading time by now, and the next start goes on
    /// from there.
    /// </summary>
    public void Sweep()
    {
        var before = clock.Now() - ReadingState.Open;
        foreach (var idle in _playing.Where(it => it.Value.Last < before))
        {
            _playing.TryRemove(idle);
        }
    }

    private async Task<Progress?> Start(Actor actor, string id, DateTimeOffset now)
    {
        if (await lessons.Find(actor, id) is not { WithdrawnAt: null } lesson)
        {
            return null;
        }

        var earlier = await database.First<long>(
            $"select cast(coalesce(sum(heard_ms), 0) as bigint) from reading where member = {actor.Member} and item = {id}"
        );
        return new Progress(TimeSpan.FromSeconds(lesson.Seconds / 2.0) - TimeSpan.FromMilliseconds(earlier), now)
        {
            IsStored = await lessons.HasPlayed(actor.Member, id),
        };
    }

    private sealed class Progress(TimeSpan missing, DateTimeOffset start)
    {
        private readonly Lock _gate = new();

        public DateTimeOffset Last { get; private set; } = start;

        public bool IsStored { get; set; }

        /// <summary>True once half has been played.</summary>
        public bool Advance(DateTimeOffset now, bool heard)
        {
            lock (_gate)
            {
                if (now > Last)
                {
                    missing -= heard && now - Last <= ReadingHeartbeats.MaxGap ? now - Last : TimeSpan.Zero;
                    Last = now;
                }

                return missing <= TimeSpan.Zero;
            }
        }
    }
}
