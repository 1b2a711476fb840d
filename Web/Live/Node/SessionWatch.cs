using Grains.Organisation;
using Microsoft.Extensions.Logging;
using Web.Organisation;

namespace Web.Live;

/// <summary>
/// Closes connections whose sign-in session or token ended: at once where the word of it arrives, else at the next check.
/// That compares only sessions that are new here, due to expire or listed as ended. When the database is away nobody is sent
/// off, and the next check compares all.
/// </summary>
public sealed partial class SessionWatch(
    HubConnections connections,
    EndedSessions ends,
    ApiTokens tokens,
    SessionCache sessions,
    LiveOptions options,
    TimeProvider time,
    ILogger<SessionWatch> logger
)
{
    /// <summary>In case a session is gone without being listed, as after a failover that lost commits.</summary>
    private static readonly TimeSpan CompareAtLeastEvery = TimeSpan.FromMinutes(2);

    private long _checkedAt;

    /// <summary>When the last check began, in Unix milliseconds; 0 if it failed.</summary>
    private long _confirmedAt;

    /// <summary>When the session was last known to be open because a connection here has it.</summary>
    private DateTimeOffset? ConfirmedAt(Session session)
    {
        var at = DateTimeOffset.FromUnixTimeMilliseconds(Volatile.Read(ref _confirmedAt));
        return Array.Exists(connections.Of(session.Member), it =>
            it.Session == session.Id && it.CutAt == 0 && it.SessionGoodUntil > at
        )
            ? at
            : null;
    }

    /// <summary>From now on, requests of connected members need not read their session.</summary>
    public void Start() => sessions.ConfirmedAt = ConfirmedAt;

    public void Revoked(string member, string[] ended)
    {
        sessions.Forget(ended);
        foreach (var connection in connections.Of(member))
        {
            if (Array.IndexOf(ended, connection.Session) >= 0)
            {
                connections.Farewell(connection, ByeCode.SignedOut);
            }
        }
    }

    /// <summary>Compares when it is time to.</summary>
    public async Task Check()
    {
        var now = time.Milliseconds();
        if (options.SessionCheck <= TimeSpan.Zero || now - _checkedAt < (long)options.SessionCheck.TotalMilliseconds)
        {
            return;
        }

        _checkedAt = now;
        if (connections.IsEmpty)
        {
            return;
        }

        try
        {
            var at = time.GetUtcNow();
            var since = at - DateTimeOffset.FromUnixTimeMilliseconds(_confirmedAt);
            var listed = since.Duration() < EndedSessions.Listed / 2 ? await ends.Lately() : null;
            await Compare(
                [.. connections.Each.Where(it => it.SessionGoodUntil <= at || listed?.Contains(it.Session) != false)],
                at
            );
            Volatile.Write(ref _confirmedAt, at.ToUnixTimeMilliseconds());
        }
        catch (Exception fault)
        {
            Volatile.Write(ref _confirmedAt, 0);
            LogCheck(fault.GetType().Name);
        }
    }

    private async Task Compare(LiveConnection[] doubtful, DateTimeOffset now)
    {
        var ids = doubtful.ToLookup(static it => it.IsProgram, static it => it.Session);
        var open = await ends.Expiries(ids[false], now);
        var endedTokens = (await tokens.Ended([.. ids[true]])).ToHashSet();
        foreach (var connection in doubtful)
        {
            if (open.TryGetValue(connection.Session, out var expiry))
            {
                connection.SessionGoodUntil = expiry < now + CompareAtLeastEvery ? expiry : now + CompareAtLeastEvery;
            }
            else if (!connection.IsProgram || endedTokens.Contains(connection.Session))
            {
                connections.Farewell(connection, ByeCode.SignedOut);
            }
        }
    }

    [LoggerMessage(
        EventId = 2701,
        Level = LogLevel.Warning,
        Message = "Comparing sessions with the database failed: {Fault}"
    )]
    private partial void LogCheck(string fault);
}
