using Microsoft.Extensions.Logging;
using Platform.Organisation;

namespace Web.Live;

/// <summary>
/// Closes the live connections whose sign-in session or API token has ended: at once if a revocation reaches this node,
/// otherwise at the next periodic check. A check looks up only the sessions that are new here, about to expire or
/// listed as recently ended. While the database is unavailable nobody is disconnected. The next check then looks up all
/// sessions, as does the first after a database failover.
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
    /// <summary>Every session is looked up at least this often, in case the database triggers that list ended sessions are switched off.</summary>
    private static readonly TimeSpan CompareAtLeastEvery = TimeSpan.FromMinutes(2);

    /// <summary>When a check was last due, in monotonic milliseconds.</summary>
    private long _checkedAt;

    /// <summary>The identity of the database server at the last check. It changes in a failover.</summary>
    private string? _server;

    /// <summary>When the last check began, in Unix milliseconds; 0 if it failed.</summary>
    private long _confirmedAt;

    /// <summary>
    /// Returns when a check last confirmed the session through one of its connections, or null if none has. It is
    /// always null for officers, whose sessions also depend on a second factor.
    /// </summary>
    private DateTimeOffset? ConfirmedAt(Session session)
    {
        var at = DateTimeOffset.FromUnixTimeMilliseconds(Volatile.Read(ref _confirmedAt));
        return Array.Exists(connections.GetAll(session.Member), it =>
            it.Session == session.Id && !it.IsClosing && it.SessionGoodUntil > at && it.Actor.Offices is []
        )
            ? at
            : null;
    }

    /// <summary>Lets HTTP requests of connected members rely on these checks, which saves a read.</summary>
    public void Start() => sessions.ConfirmedAt = ConfirmedAt;

    public void Revoked(string member, string[] ended)
    {
        sessions.Forget(ended);
        foreach (var connection in connections.GetAll(member))
        {
            if (Array.IndexOf(ended, connection.Session) >= 0)
            {
                connections.CloseWithBye(connection, ByeCode.SignedOut);
            }
        }
    }

    /// <summary>Runs a check if one is due.</summary>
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
            // Without a reliable list, every session may have ended.
            bool MayHaveEnded(LiveConnection connection) => listed is null || listed.Contains(connection.Session);

            LiveConnection[] toVerify =
            [
                .. connections.Each.Where(it => it.SessionGoodUntil <= at || MayHaveEnded(it)),
            ];
            if (Array.FindAll(toVerify, MayHaveEnded) is [_, ..] suspects)
            {
                sessions.Forget(suspects.Select(static it => it.Session));
            }

            await VerifySessions(toVerify, at);
            Volatile.Write(ref _confirmedAt, at.ToUnixTimeMilliseconds());
        }
        catch (Exception fault)
        {
            Volatile.Write(ref _confirmedAt, 0);
            logger.Fault(fault, "Checking sessions", LogLevel.Warning);
        }
    }

    /// <summary>Returns the recently ended sessions, or null if that list may be incomplete.</summary>
    private async Task<HashSet<string>?> ListedSinceLastCheck(DateTimeOffset now)
    {
        var since = now - DateTimeOffset.FromUnixTimeMilliseconds(_confirmedAt);
        // An end stays listed only for a while, so the last good check must be well within that time.
        var listed = since.Duration() < EndedSessions.Listed / 2 ? await ends.Lately() : null;
        var before = _server;
        _server = await ends.Server();
        return _server == before ? listed : null;
    }

    private async Task VerifySessions(LiveConnection[] toVerify, DateTimeOffset now)
    {
        // A program is a client with an API token. Its Session is the token's id.
        var idsByIsToken = toVerify.ToLookup(static it => it.IsProgram, static it => it.Session);
        var sessionExpiries = await ends.Expiries(idsByIsToken[false], now);
        var endedTokens = (await tokens.Ended([.. idsByIsToken[true]])).ToHashSet();
        foreach (var connection in toVerify)
        {
            if (sessionExpiries.TryGetValue(connection.Session, out var expiry))
            {
                connection.SessionGoodUntil = expiry < now + CompareAtLeastEvery ? expiry : now + CompareAtLeastEvery;
            }
            else if (!connection.IsProgram || endedTokens.Contains(connection.Session))
            {
                connections.CloseWithBye(connection, ByeCode.SignedOut);
            }
        }
    }
}
