namespace Platform.Core;

/// <summary>
/// Reads the records of completed commands (<see cref="CommandWrite"/>), by which a retried request is recognised, and
/// lets them expire. The methods throw <see cref="System.Data.Common.DbException"/> while the database is unavailable.
/// </summary>
public sealed class CommandStore(HubDatabase database) : IFeature, IExpiring
{
    /// <summary>
    /// This is longer than any retry takes. The rows only serve to recognise retries, so no feature may keep lasting
    /// data in them.
    /// </summary>
    private static readonly Kept CommandsKept = new(30, KeptUnit.Days);

    /// <summary>
    /// This is longer than any retry takes. Once a fingerprint is gone, nobody can use it to test guesses at erased
    /// content.
    /// </summary>
    private static readonly TimeSpan FingerprintsKept = TimeSpan.FromDays(7);

    /// <summary>Returns the command that this actor completed with this request id, or null.</summary>
    public Task<CommandWrite?> Find(string actor, string id, CancellationToken cancellation) =>
        database.First<CommandWrite>(
            $"select actor, id, at, subject, result, fingerprint from command where actor = {actor} and id = {id}",
            cancellation
        );

    /// <summary>
    /// Like <see cref="Find"/>, and also records in <see cref="SentContent"/> whether the current request has the same
    /// content. If not, the HTTP response is a refusal.
    /// </summary>
    public async Task<CommandWrite?> FindAndCompare(string actor, string id)
    {
        var done = await Find(actor, id, CancellationToken.None);
        if (done is not null)
        {
            SentContent.Compare(id, done.Fingerprint);
        }

        return done;
    }

    /// <summary>
    /// Calls a grain that records the command and recognises retries itself. The request's content hash travels in
    /// Orleans' request context. The comparison with an earlier request happens here, in the process that writes the
    /// HTTP response.
    /// </summary>
    public async Task<T> RunOnceInGrain<T>(string actor, string id, Func<Task<T>> call)
    {
        var before = await FindAndCompare(actor, id);
        var answer = await SentContent.PassOn(call);
        // A request with the same id and other content may have been running at the same time. An equal fingerprint is
        // this request's own record, which Compare would report as a retry.
        if (
            before is null
            && await Find(actor, id, CancellationToken.None) is { } stored
            && stored.Fingerprint != SentContent.Fingerprint(id)
        )
        {
            SentContent.Compare(id, stored.Fingerprint);
        }

        return answer;
    }

    public Task<IEnumerable<Expiry>> Expiries(DateTimeOffset now)
    {
        var expired = Expiry.IsBefore($"at", CommandsKept.Before(now));
        return Task.FromResult<IEnumerable<Expiry>>([
            Expiry.Rows(database, DataKind.Commands, CommandsKept, "command", "at", expired),
        ]);
    }

    /// <summary>Erases one batch of expired fingerprints. Returns false if none was left.</summary>
    internal async Task<bool> ForgetFingerprints(DateTimeOffset now) =>
        await database.Execute(
            $"""
            update command set fingerprint = null where (actor, id) in (
                select actor, id from command where fingerprint is not null and at < {now - FingerprintsKept}
                limit {Expiry.Some})
            """
        ) > 0;
}
