using System.Collections.Concurrent;
using Grains.Organisation;
using Storage.Queries;
using Web.Core;

namespace Web.Organisation;

/// <summary>
/// Sessions as read lately, so that a request costs no database read while its session is fresh here; those of many
/// who come at once are read together. A revocation
/// that this node hears of takes effect at once; one it misses, after <see cref="WebSettings.SessionTrust"/>.
/// </summary>
public sealed class SessionCache(AccountService accounts, TimeProvider clock, WebSettings settings)
{
    /// <summary>Past this many entries the stale ones are dropped.</summary>
    private const int Most = 50_000;

    private readonly ConcurrentDictionary<string, (Session Row, DateTimeOffset At)> _sessions = new(
        StringComparer.Ordinal
    );
    private readonly GatheredReads<Session> _reads = new(ids => accounts.Running(ids, clock.GetUtcNow()));
    private long _revocations;

    /// <summary>
    /// The session where it is open; null where it is unknown, ended or expired. Throws where the database is away.
    /// </summary>
    public async ValueTask<Session?> FindAsync(string session, CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        if (!_sessions.TryGetValue(session, out var held) || now - held.At >= settings.SessionTrust)
        {
            var before = Interlocked.Read(ref _revocations);
            if (await _reads.OfAsync(session, cancellation) is not { } row)
            {
                _sessions.TryRemove(session, out _);
                return null;
            }

            held = (row, now);
            // What was read while a revocation passed by may be older than it: it serves this request only.
            if (before == Interlocked.Read(ref _revocations))
            {
                Keep(session, held);
            }
        }

        return held.Row.ExpiresAt > now ? held.Row : null;
    }

    /// <summary>
    /// The database had this session open at that moment, so it is trusted from then on. A forgotten session stays
    /// forgotten.
    /// </summary>
    public void Confirm(string session, DateTimeOffset at)
    {
        if (_sessions.TryGetValue(session, out var held) && held.At < at)
        {
            _sessions.TryUpdate(session, (held.Row, at), held);
        }
    }

    /// <summary>Forgets sessions: they ended or changed. Called for every revocation announced to this node.</summary>
    public void Forget(IEnumerable<string> sessions)
    {
        Interlocked.Increment(ref _revocations);
        foreach (var session in sessions)
        {
            _sessions.TryRemove(session, out _);
        }
    }

    /// <summary>Forgets all of a member's sessions, so that each is read again.</summary>
    public void ForgetMember(string member) =>
        Forget(_sessions.Where(s => s.Value.Row.Member == member).Select(static s => s.Key));

    private void Keep(string session, (Session Row, DateTimeOffset At) held)
    {
        if (_sessions.Count >= Most)
        {
            foreach (var stale in _sessions.Where(s => held.At - s.Value.At >= settings.SessionTrust))
            {
                _sessions.TryRemove(stale);
            }
        }

        _sessions[session] = held;
    }
}
