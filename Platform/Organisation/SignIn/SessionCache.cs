using System.Collections.Concurrent;
using Platform.Http;
using Platform.Storage.Queries;

namespace Platform.Organisation;

/// <summary>
/// Sessions as read lately, so that a request costs no database read while its session is fresh here; those of many
/// who come at once are read together. A revocation
/// that this node hears of takes effect at once; one it misses, after <see cref="WebSettings.SessionTrust"/>.
/// </summary>
public sealed class SessionCache(AccountService accounts, TimeProvider clock, WebSettings settings)
{
    /// <summary>After every so many reads the stale ones are dropped.</summary>
    private const int SweepEvery = 20_000;

    /// <summary>Even a confirmed session is read again after this, to learn of a new deadline for a second factor.</summary>
    private static readonly TimeSpan MaxHeld = TimeSpan.FromMinutes(10);

    private readonly ConcurrentDictionary<string, (Session Row, DateTimeOffset At)> _sessions = new(
        StringComparer.Ordinal
    );
    private readonly GatheredReads<Session> _reads = new(ids => accounts.Running(ids, clock.GetUtcNow()));
    private long _revocations;
    private long _kept;

    /// <summary>Tells when the database was last known to have a session open. A forgotten one is read anyway.</summary>
    public Func<Session, DateTimeOffset?>? ConfirmedAt { get; set; }

    /// <summary>
    /// The session where it is open; null where it is unknown, ended or expired. Throws where the database is away.
    /// </summary>
    public async ValueTask<Session?> FindAsync(string session, CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        if (!_sessions.TryGetValue(session, out var held) || !IsTrusted(held, now))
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

    private bool IsTrusted((Session Row, DateTimeOffset At) held, DateTimeOffset now) =>
        !Refuses(held.Row, now)
        && (
            now - held.At < settings.SessionTrust
            || (
                now - held.At < MaxHeld
                && held.Row.FactorDueAt is null
                && now - ConfirmedAt?.Invoke(held.Row) < settings.SessionTrust
            )
        );

    // The member may just have set the password or the factor on another node, so only a fresh read may refuse.
    private static bool Refuses(Session row, DateTimeOffset now) =>
        row.MustChange || row.FactorDueAt <= now || row.ExpiresAt <= now;

    private void Keep(string session, (Session Row, DateTimeOffset At) held)
    {
        if (Interlocked.Increment(ref _kept) % SweepEvery == 0)
        {
            foreach (var stale in _sessions.Where(s => !IsTrusted(s.Value, held.At)))
            {
                _sessions.TryRemove(stale);
            }
        }

        _sessions[session] = held;
    }
}
