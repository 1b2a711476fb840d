using Platform.Storage.Audit;
using Platform.Storage.Journal;

namespace Modules.Admin;

/// <summary>What an operator learns of the account whose exact number they have typed: nothing about the person.</summary>
[method: ExplicitConstructor]
internal sealed record AccountState(long Sessions, DateTimeOffset? LockedAt);

/// <summary>What an operator does with an account.</summary>
internal enum AccountStep
{
    Look,
    EndSessions,

    /// <summary>Also ends the sessions. Tokens and the calendar address stop working until it is unlocked.</summary>
    Lock,
    Unlock,
}

/// <summary>Lets operators lock a stolen account, without giving them access to it.</summary>
internal sealed class AccountLocks(HubDatabase database, TimeProvider clock) : IFeature
{
    /// <summary>Records the step, also a mere look. Answers the state after it and the sessions that ended.</summary>
    public Task<(AccountState State, IReadOnlyList<string> Ended)> Take(
        Operator caller,
        string member,
        AccountStep step
    ) =>
        database.WriteAsync(
            async (connection, transaction) =>
            {
                var now = clock.Now();
                if (step is AccountStep.Lock or AccountStep.Unlock)
                {
                    // Holds the row that a sign-in also writes: one at the same moment is ended below, or finds the lock.
                    await transaction.Execute(AccountRows.Lock(member, step == AccountStep.Lock ? now : null));
                }

                var ended = step is AccountStep.Lock or AccountStep.EndSessions
                    ? await transaction.Query<string>(AccountRows.EndSessions(member))
                    : [];
                var state = await transaction.Query<AccountState>(
                    $"""
                    select (select count(*) from session where member = {member} and expires_at > {now}) as sessions,
                        (select locked_at from credential where member = {member}) as locked_at
                    """
                );
                await AuditRows.AppendAsync(
                    database,
                    connection,
                    transaction,
                    [new AuditWrite(now, caller.Id, LockActions.Get(step), member, "")],
                    CancellationToken.None
                );
                return (state[0], ended);
            },
            CancellationToken.None
        );
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
internal static class LockActions
{
    public const string Look = "account.look";
    public const string EndSessions = "account.end-sessions";
    public const string Lock = "account.lock";
    public const string Unlock = "account.unlock";

    internal static string Get(AccountStep step) =>
        step switch
        {
            AccountStep.EndSessions => EndSessions,
            AccountStep.Lock => Lock,
            AccountStep.Unlock => Unlock,
            _ => Look,
        };
}
