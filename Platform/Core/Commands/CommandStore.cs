using Dapper;
using Platform.Storage;

namespace Platform.Core;

/// <summary>A command that was done. <paramref name="Id"/> is unique for its <paramref name="Actor"/>.</summary>
/// <param name="Subject">What it was about: a retry with another subject is another command under a used id.</param>
/// <param name="Result">What a retry is answered with, such as the id of what was made.</param>
/// <param name="Fingerprint">See <see cref="SentContent.Fingerprint"/>.</param>
[method: ExplicitConstructor]
public sealed record CommandWrite(
    string Actor,
    string Id,
    DateTimeOffset At,
    string Subject,
    string Result,
    string? Fingerprint = null
)
{
    public Sql Insert =>
        $"""
            insert into command (actor, id, at, subject, result, fingerprint)
            values ({Actor}, {Id}, {At}, {Subject}, {Result}, {Fingerprint})
            """;

    /// <summary>The command of the current request.</summary>
    public static CommandWrite Sent(string actor, string id, DateTimeOffset at, string subject, string result) =>
        new(actor, id, at, subject, result, SentContent.Fingerprint(id));

    /// <summary>Stands for the request id of a command that has only the id of what it makes.</summary>
    public static string Making(params string?[] ids) => $"make {string.Join(' ', ids.Where(RequestId.IsValid))}";

    /// <summary>Goes into the transaction that makes the thing.</summary>
    public static Sql Made(string actor, DateTimeOffset at, params string[] ids) =>
        $"""
            {Sent(actor, Making(ids), at, "make", "").Insert}
            on conflict (actor, id) do update set fingerprint = excluded.fingerprint
            """;

    /// <summary>For a thing that must leave no trace of who made it.</summary>
    public static Sql ForgetMade(Sql actor, string id) =>
        $"delete from command where actor = ({actor}) and id = {Making(id)}";

    /// <summary>A gathering stands as the maker of its slides and films, so that these rows name no person.</summary>
    public static Sql ForgetMadeIn(string gathering) => $"delete from command where actor = {gathering}";
}

/// <summary>
/// Reads commands that were done. Throws <see cref="System.Data.Common.DbException"/> while the database is away.
/// </summary>
public sealed class CommandStore(HubDatabase database) : IFeature, IExpiring
{
    /// <summary>
    /// Longer than any retry. A row only recognises a repeat, so no feature may keep a lasting fact in it.
    /// </summary>
    private static readonly Kept CommandsKept = new(30, KeptUnit.Days);

    /// <summary>Longer than any retry. Afterwards nobody can test guesses at content that has been erased.</summary>
    private static readonly TimeSpan FingerprintsKept = TimeSpan.FromDays(7);

    /// <summary>The command; null where this actor has sent none under this id.</summary>
    public Task<CommandWrite?> Find(string actor, string id, CancellationToken cancellation) =>
        database.First<CommandWrite>(
            $"select actor, id, at, subject, result, fingerprint from command where actor = {actor} and id = {id}",
            cancellation
        );

    /// <summary>As <see cref="Find"/>, and tells <see cref="SentContent"/> how the current request compares with it.</summary>
    public async Task<CommandWrite?> Recall(string actor, string id)
    {
        var done = await Find(actor, id, CancellationToken.None);
        if (done is not null)
        {
            SentContent.Compare(id, done.Fingerprint);
        }

        return done;
    }

    /// <summary>Calls a grain that stores the command, and compares here, where the request is answered.</summary>
    public async Task<T> InGrain<T>(string actor, string id, Func<Task<T>> call)
    {
        var before = await Recall(actor, id);
        var answer = await SentContent.PassOn(call);
        // Another version may have been on its way at the same time.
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

    /// <summary>Erases some of the fingerprints that have expired; false where none is left.</summary>
    internal async Task<bool> ForgetFingerprints(DateTimeOffset now) =>
        await database.Execute(
            $"""
            update command set fingerprint = null where (actor, id) in (
                select actor, id from command where fingerprint is not null and at < {now - FingerprintsKept}
                limit {Expiry.Some})
            """
        ) > 0;
}
