using Microsoft.Extensions.Logging;
using Platform.Organisation;
using Platform.Storage;

namespace Web.Live;

/// <summary>
/// Closes connections whose sign-in session or token ended: at once where the word of it arrives, else at the next check.
/// That compares only sessions that are new here, due to expire or listed as ended. When the database is away nobody is sent
/// off, and the next check compares all. So does the first check after a failover.
/// </summary>
public sealed class SessionWatch(
    HubConnections connections,
    EndedSessions ends,
    ApiTokens tokens,
    SessionCache sessions,
    LiveOptions options,
    TimeProvider time,
    ILogger<SessionWatch> logger
)
{
    /// <summary>In case somebody has switched the triggers off.</summary>
    private static readonly TimeSpan CompareAtLeastEvery = TimeSpan.FromMinutes(2);

    private long _checkedAt;
    private string? _server;

    /// <summary>When the last check began, in Unix milliseconds; 0 if it failed.</summary>
    private long _confirmedAt;

    /// <summary>
    /// When the session was last known to be open because a connection here has it. Null for officers, whose sessions also
    /// depend on a second factor.
    /// </summary>
    private DateTimeOffset? ConfirmedAt(Session session)
    {
        var at = DateTimeOffset.FromUnixTimeMilliseconds(Volatile.Read(ref _confirmedAt));
        return Array.Exists(connections.GetAll(session.Member), it =>
            it.Session == session.Id && it.CutAt == 0 && it.SessionGoodUntil > at && it.Actor.Offices is []
        )
            ? at
            : null;
    }

    /// <summary>From now on, requests of connected members need not read their session.</summary>
    public void Start() => sessions.ConfirmedAt = ConfirmedAt;

    public void Revoked(string member, string[] ended)
    {
        sessions.Forget(ended);
        foreach (var connection in connections.GetAll(member))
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
            var listed = await ListedSinceLastCheck(at);
            bool IsSuspect(LiveConnection connection) => listed?.Contains(connection.Session) != false;

            LiveConnection[] doubtful = [.. connections.Each.Where(it => it.SessionGoodUntil <= at || IsSuspect(it))];
            if (Array.FindAll(doubtful, IsSuspect) is [_, ..] suspects)
            {
                sessions.Forget(suspects.Select(static it => it.Session));
            }

            await Compare(doubtful, at);
            Volatile.Write(ref _confirmedAt, at.ToUnixTimeMilliseconds());
        }
        catch (Exception fault)
        {
            Volatile.Write(ref _confirmedAt, 0);
            logger.Fault(fault, "Checking sessions", LogLevel.Warning);
        }
    }

    /// <summary>Null if the list may be incomplete.</summary>
    private async Task<HashSet<string>?> ListedSinceLastCheck(DateTimeOffset now)
    {
        var since = now - DateTimeOffset.FromUnixTimeMilliseconds(_confirmedAt);
        var listed = since.Duration() < EndedSessions.Listed / 2 ? await ends.Lately() : null;
        var before = _server;
        _server = await ends.Server();
        return _server == before ? listed : null;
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
}
