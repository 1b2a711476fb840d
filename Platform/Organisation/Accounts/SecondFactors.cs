using System.Data.Common;
using System.Text.Json.Serialization;
using Platform.Storage.Audit;
using Platform.Storage.Journal;

namespace Platform.Organisation;

/// <summary>A passkey as stored.</summary>
/// <param name="Id">The credential's id, base64url.</param>
/// <param name="Host">The only one at which it works.</param>
[method: ExplicitConstructor]
public sealed record Passkey(
    string Id,
    string Name,
    string Host,
    DateTimeOffset At,
    [property: JsonIgnore] string PublicKey,
    [property: JsonIgnore] long Counter
);

/// <summary>What a member has for the second step.</summary>
/// <param name="RecoveryCodes">How many are left.</param>
/// <param name="DueAt">From when on the member's office requires one; absent where it does not.</param>
public sealed record Factors(bool HasApp, IReadOnlyList<Passkey> Passkeys, int RecoveryCodes, DateTimeOffset? DueAt)
{
    public bool IsOn => HasApp || Passkeys.Count > 0;
}

/// <summary>What a change of factors came to.</summary>
/// <param name="IsFirst">
/// The recovery codes that came with it were stored, because the member had no factor before.
/// </param>
/// <param name="Ended">Sessions that were opened without a factor.</param>
public sealed record FactorAdded(bool IsFirst, IReadOnlyList<string> Ended);

/// <summary>Authenticator apps, passkeys and recovery codes. No reset of a password touches them.</summary>
public sealed class SecondFactors(HubDatabase database, TimeProvider clock) : IFeature
{
    public const int RecoveryCodes = 10;
    public const int MaxPasskeys = 10;

    /// <summary>Wrong codes in a row before the first wait.</summary>
    public const int Free = 5;
    private static readonly TimeSpan WaitFirst = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan MaxWait = TimeSpan.FromHours(1);
    private static readonly TimeSpan OfferLife = TimeSpan.FromMinutes(15);

    public async Task<Factors> Get(string member) =>
        new(
            await database.First<long>($"select count(*) from authenticator where member = {member}") > 0,
            await database.Query<Passkey>(
                $"select id, name, host, at, public_key, counter from passkey where member = {member} order by at, id"
            ),
            await database.First<int>($"select count(*) from recovery_code where member = {member}"),
            await database.First<DateTimeOffset?>($"select due_at from factor_duty where member = {member}")
        );

    public async Task<bool> IsOn(string member) =>
        await database.First<long>($"select count(*) from member m where m.id = {member} and {Has($"m.id")}") > 0;

    /// <summary>Passkeys that a new <c>Url</c> has ended, and those that still work.</summary>
    public Task<(int Ended, int Working)> CountPasskeys(string host) =>
        database.First<(int, int)>(
            $"select count(case when host <> {host} then 1 end), count(case when host = {host} then 1 end) from passkey"
        );

    /// <summary>A new random secret, which the next step of setting up has to answer.</summary>
    public async Task<string> Offer(string member)
    {
        var secret = Authenticator.NewSecret();
        await database.Execute(
            $"""
            insert into factor_offer (member, secret, until) values ({member}, {secret}, {clock.Now() + OfferLife})
            on conflict (member) do update set secret = excluded.secret, until = excluded.until
            """
        );
        return secret;
    }

    public Task<string?> Offered(string member) =>
        database.First<string>($"select secret from factor_offer where member = {member} and until > {clock.Now()}");

    /// <summary>
    /// Null unless the code shows that the app has the key that was offered. It replaces an earlier app.
    /// </summary>
    /// <param name="recovery">Hashes of recovery codes, for a member who has no factor yet.</param>
    public async Task<FactorAdded?> AddApp(string member, string session, string? code, string[] recovery) =>
        await Offered(member) is { } secret && Authenticator.StepOf(secret, code, clock.Now()) is { } step
            ? await Add(member, session, secret, recovery, NewApp(member, secret, step))
            : null;

    /// <summary>
    /// Null where the offer was used meanwhile, somebody has this passkey already, or the member has too many.
    /// </summary>
    public Task<FactorAdded?> AddPasskey(string member, string session, string offer, Passkey key, string[] recovery) =>
        Add(member, session, offer, recovery, NewPasskey(member, key));

    /// <summary>
    /// Takes away a passkey, or the app where none is named. The recovery codes go with the last factor.
    /// </summary>
    public Task Drop(string member, string? passkey) =>
        database.WriteAsync(
            async (connection, transaction) =>
            {
                var dropped = passkey is null
                    ? await transaction.Execute($"delete from authenticator where member = {member}")
                    : await transaction.Execute($"delete from passkey where member = {member} and id = {passkey}");
                await transaction.Execute(
                    $"delete from recovery_code where member = {member} and not {Has($"recovery_code.member")}"
                );
                return dropped > 0 && await Note(connection, transaction, member, member, FactorActions.Change);
            },
            default
        );

    /// <summary>Replaces the recovery codes. False: the member has no factor.</summary>
    public async Task<bool> Renew(string member, string[] recovery) =>
        await IsOn(member)
        && await database.WriteAsync(
            async (connection, transaction) =>
            {
                await Keep(transaction, member, recovery);
                return await Note(connection, transaction, member, member, FactorActions.Change);
            },
            default
        );

    /// <summary>
    /// For a member who has lost them: takes every factor away, ends every session, and notifies the member.
    /// </summary>
    /// <returns>The sessions that ended.</returns>
    public Task<IReadOnlyList<string>> Remove(string member, string actorId) =>
        database.WriteAsync(
            async (connection, transaction) =>
            {
                await transaction.Execute($"delete from authenticator where member = {member}");
                await transaction.Execute($"delete from passkey where member = {member}");
                await Keep(transaction, member, []);
                var ended = await transaction.Query<string>(
                    $"delete from session where member = {member} returning id"
                );
                await Note(connection, transaction, member, actorId, FactorActions.Remove);
                return ended;
            },
            default
        );

    /// <summary>
    /// Tries a code from the app. Six digits can be guessed, so tries are counted for the member, on all nodes together. Whoever
    /// makes the member wait that way keeps them from neither a passkey nor a recovery code.
    /// </summary>
    public async Task<(Refusal? Refusal, TimeSpan? Wait)> TryApp(string member, string code)
    {
        var now = clock.Now();
        if (
            await database.First<(string Secret, int Failures, DateTimeOffset NextAt)?>(
                $"select secret, failures, next_at from authenticator where member = {member}"
            )
            is not { } app
        )
        {
            return (AccountRefusals.FactorWrong, null);
        }

        // Counted before it is looked at, so that many at once are no way round.
        var wait =
            app.Failures + 1 < Free
                ? TimeSpan.Zero
                : TimeSpan.FromTicks(Math.Min(MaxWait.Ticks, WaitFirst.Ticks << Math.Min(app.Failures + 1 - Free, 10)));
        if (
            app.NextAt > now
            || await database.Execute(
                $"update authenticator set failures = failures + 1, next_at = {now + wait} where member = {member} and failures = {app.Failures}"
            ) == 0
        )
        {
            return (AccountRefusals.SignInTooMany, app.NextAt > now ? app.NextAt - now : TimeSpan.FromSeconds(1));
        }

        return
            Authenticator.StepOf(app.Secret, code, now) is { } step
            && await database.Execute(
                $"update authenticator set step = {step}, failures = 0, next_at = 0 where member = {member} and step < {step}"
            ) > 0
            ? (null, null)
            : (AccountRefusals.FactorWrong, null);
    }

    /// <summary>Uses up the recovery code whose hash fits. False: none does.</summary>
    public async Task<bool> TryRecovery(string member, Func<string, bool> fits) =>
        (await database.Query<string>($"select hash from recovery_code where member = {member}")).FirstOrDefault(fits)
            is { } hash
        && await database.Execute($"delete from recovery_code where member = {member} and hash = {hash}") > 0;

    /// <summary>A passkey has signed with this count. False: it was used or removed meanwhile.</summary>
    public async Task<bool> Count(Passkey key, long counter) =>
        await database.Execute(
            $"update passkey set counter = {counter} where id = {key.Id} and counter = {key.Counter}"
        ) > 0;

    /// <summary>The condition that the member in this column has a second factor.</summary>
    internal static Sql Has(Sql member) =>
        $"(exists (select 1 from authenticator a where a.member = {member}) or exists (select 1 from passkey k where k.member = {member}))";

    private Sql NewApp(string member, string secret, long step) =>
        $"""
            insert into authenticator (member, secret, step, at) values ({member}, {secret}, {step}, {clock.Now()})
            on conflict (member) do update set secret = excluded.secret, step = excluded.step, at = excluded.at,
                failures = 0, next_at = 0
            """;

    private static Sql NewPasskey(string member, Passkey key) =>
        $"""
            insert into passkey (id, member, host, public_key, counter, name, at)
            select {key.Id}, {member}, {key.Host}, {key.PublicKey}, {key.Counter}, {key.Name}, {key.At}
            where (select count(*) from passkey where member = {member}) < {MaxPasskeys} on conflict do nothing
            """;

    private Task<FactorAdded?> Add(string member, string session, string offer, string[] recovery, Sql insert) =>
        database.WriteAsync(
            async (connection, transaction) =>
            {
                if (
                    await transaction.Execute($"delete from factor_offer where member = {member} and secret = {offer}")
                    == 0
                )
                {
                    return null;
                }

                var isFirst =
                    (
                        await transaction.Query<string>(
                            $"select m.id from member m where m.id = {member} and {Has($"m.id")}"
                        )
                    ).Count == 0;
                if (await transaction.Execute(insert) == 0)
                {
                    return null;
                }

                IReadOnlyList<string> ended = [];
                if (isFirst)
                {
                    await Keep(transaction, member, recovery);
                    ended = await transaction.Query<string>(
                        $"delete from session where member = {member} and id <> {session} returning id"
                    );
                }

                await Note(connection, transaction, member, member, FactorActions.Change);
                return new FactorAdded(isFirst, ended);
            },
            default
        );

    private static async Task Keep(DbTransaction transaction, string member, string[] recovery)
    {
        await transaction.Execute($"delete from recovery_code where member = {member}");
        foreach (var hash in recovery)
        {
            await transaction.Execute($"insert into recovery_code (member, hash) values ({member}, {hash})");
        }
    }

    private async Task<bool> Note(
        DbConnection connection,
        DbTransaction transaction,
        string member,
        string actorId,
        string action
    )
    {
        var now = clock.Now();
        await transaction.Execute(new Notification(member, Urgency.Security, now) { IsReset = actorId != member }.Line);
        await AuditRows.AppendAsync(
            database,
            connection,
            transaction,
            [new AuditWrite(now, actorId, action, member, "")],
            default
        );
        return true;
    }
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
public static class FactorActions
{
    public const string Change = "account.factor";
    public const string Remove = "account.factor-removed";
}
