using System.Collections.Concurrent;
using Platform.Http;
using Platform.Organisation;
using Platform.Storage.Queries;

namespace Web.Live;

/// <summary>
/// Caches each member's <see cref="Actor"/> (their branch, offices and rights) on this web node for
/// <see cref="LiveOptions.ActorTrust"/>, and combines concurrent reads into one query. An entry expires earlier when
/// <see cref="RightsWatch"/> sees a change or a term of office ends. While the database is unavailable, an expired
/// entry is used; without one, the call fails.
/// </summary>
public sealed class ActorReader(IOrganisationStore store, LiveOptions options, TimeProvider time) : IRecentActors
{
    private readonly ConcurrentDictionary<string, Held> _cache = new(StringComparer.Ordinal);
    private readonly GatheredReads<Actor> _reads = new(members => store.Actors(members, CancellationToken.None));

    public bool IsEmpty => _cache.IsEmpty;

    /// <summary>
    /// Returns the connection's actor, reloaded if it is too old, or the last one if the member is gone.
    /// </summary>
    public async ValueTask<Actor> Get(LiveConnection connection)
    {
        if (await Find(connection.Member) is { } actor)
        {
            connection.Actor = actor;
        }

        return connection.Actor;
    }

    /// <summary>Returns the member's actor, or null if the member no longer exists.</summary>
    public async ValueTask<Actor?> Find(string member)
    {
        var now = time.Milliseconds();
        if (
            _cache.TryGetValue(member, out var held)
            && now - held.At < (long)options.ActorTrust.TotalMilliseconds
            // An unconfirmed member is always reloaded, because they try again as soon as they have been confirmed.
            && await held.Actor is var known and not { AwaitsConfirmation: true }
            && !HasExpiredOffice(known)
        )
        {
            return known;
        }

        var read = new Held(now, _reads.OfAsync(member));
        _cache[member] = read;
        try
        {
            return await read.Actor;
        }
        catch (Exception) when (held is { Actor.IsCompletedSuccessfully: true })
        {
            _cache[member] = held with { At = now };
            return await held.Actor;
        }
        catch (Exception)
        {
            _cache.TryRemove(KeyValuePair.Create(member, read));
            throw;
        }
    }

    /// <summary>Reads the member's actor from the database, past the cache.</summary>
    public Task<Actor?> Now(string member, CancellationToken cancellation) => _reads.OfAsync(member, cancellation);

    /// <summary>Reloads the member's actor although it has not expired, because it is known to have changed.</summary>
    public ValueTask<Actor?> Reload(string member)
    {
        Forget(member);
        return Find(member);
    }

    /// <summary>Drops the member's cached actor, which may have just changed.</summary>
    public void Forget(string member) => _cache.TryRemove(member, out _);

    public void ForgetAll() => _cache.Clear();

    /// <summary>Drops the expired entries of members who are not connected to this node.</summary>
    public void Sweep(Func<string, bool> connected)
    {
        var now = time.Milliseconds();
        foreach (var (member, held) in _cache)
        {
            if (now - held.At >= (long)options.ActorTrust.TotalMilliseconds && !connected(member))
            {
                _cache.TryRemove(KeyValuePair.Create(member, held));
            }
        }
    }

    private bool HasExpiredOffice(Actor? actor) => actor?.Offices.Any(o => o.Until <= time.GetUtcNow()) == true;

    private sealed record Held(long At, Task<Actor?> Actor);
}
