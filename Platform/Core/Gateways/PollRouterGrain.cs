namespace Platform.Core;

public enum PollAction
{
    Receive,
    Send,
    Close,
}

/// <summary>One HTTP request of a client that has no WebSocket.</summary>
/// <param name="Session">The session or token that the request came with.</param>
/// <param name="Number">How many polls the client has had answered, if it counts them.</param>
[GenerateSerializer, Immutable, Alias("long-poll-request")]
public sealed record LongPollCall(
    [property: Id(0)] string Connection,
    [property: Id(1)] string Session,
    [property: Id(2)] PollAction Action,
    [property: Id(3)] byte[] Body,
    [property: Id(4)] long? Number
);

/// <summary>Its answer, with the status that SignalR's clients expect.</summary>
[GenerateSerializer, Immutable, Alias("long-poll-answer")]
public sealed record LongPollAnswer([property: Id(0)] int Status, [property: Id(1)] byte[] Body)
{
    public static readonly LongPollAnswer Empty = new(200, []);
    public static readonly LongPollAnswer Ended = new(204, []);
    public static readonly LongPollAnswer Unknown = new(404, []);
    public static readonly LongPollAnswer Conflict = new(409, []);
}

/// <summary>A web node that holds long-polling connections, or gets their requests.</summary>
[Alias("poll-host")]
public interface IPollHost : IGrainObserver
{
    [Alias("asked"), OneWay]
    Task Asked(LongPollCall request, IPollHost asker, long ticket);

    [Alias("answered"), OneWay]
    Task Answered(long ticket, LongPollAnswer answer);
}

/// <summary>
/// Passes a request to the web node that holds its connection, and the answer back, so that no balancer has to be
/// sticky. It waits for neither. Key: <see cref="Key"/>.
/// </summary>
[Alias("poll-router")]
public interface IPollRouterGrain : IGrainWithStringKey
{
    const string Key = "polls";

    /// <summary>Called every second by a node that has to do with polling. Returns the names of those that are up.</summary>
    [Alias("register")]
    Task<string[]> Register(string name, IPollHost host);

    /// <summary>False if no such node is up.</summary>
    [Alias("forward")]
    Task<bool> Forward(string name, LongPollCall request, IPollHost asker, long ticket);

    [Alias("reply")]
    Task Reply(IPollHost asker, long ticket, LongPollAnswer answer);
}

internal sealed class PollRouterGrain(TimeProvider clock) : Grain, IPollRouterGrain
{
    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(6);
    private readonly Dictionary<string, (IPollHost Host, long RenewedAt)> _hosts = [];

    public Task<string[]> Register(string name, IPollHost host)
    {
        _hosts[name] = (host, clock.GetTimestamp());
        foreach (
            var silent in _hosts.Keys.Where(known => clock.GetElapsedTime(_hosts[known].RenewedAt) > Lease).ToList()
        )
        {
            _hosts.Remove(silent);
        }

        return Task.FromResult(_hosts.Keys.ToArray());
    }

    public Task<bool> Forward(string name, LongPollCall request, IPollHost asker, long ticket)
    {
        if (!_hosts.TryGetValue(name, out var known))
        {
            return Task.FromResult(false);
        }

        known.Host.Asked(request, asker, ticket).Ignore();
        return Task.FromResult(true);
    }

    public Task Reply(IPollHost asker, long ticket, LongPollAnswer answer)
    {
        asker.Answered(ticket, answer).Ignore();
        return Task.CompletedTask;
    }
}
