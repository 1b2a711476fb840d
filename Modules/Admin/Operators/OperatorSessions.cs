namespace Modules.Admin;

/// <summary>
/// Operators' sessions. Each begins with both factors, and ends after half an hour without a request.
/// </summary>
public sealed class OperatorSessions(HubDatabase database, CommandRunner commands, TimeProvider clock) : IFeature
{
    public static readonly TimeSpan Idle = TimeSpan.FromMinutes(30);

    /// <summary>However busy the operator is.</summary>
    public static readonly TimeSpan Life = TimeSpan.FromHours(12);

    /// <summary>A page makes several requests at once, and one write is enough for them.</summary>
    private static readonly TimeSpan TouchEvery = TimeSpan.FromSeconds(1);

    /// <summary>
    /// Opens a session for somebody who has shown the password or first code of <paramref name="account"/>, and a code
    /// of this step.
    /// </summary>
    /// <param name="hash">
    /// What is kept from now on: the same, or that of a new password. A new password ends the other sessions.
    /// </param>
    public async Task<Refusal?> Open(OperatorAccount account, long step, string hash, string session)
    {
        var (now, isNew) = (clock.Now(), hash != account.Hash);
        var refusal = await commands.Run(
            new Changes()
                .Must(
                    $"update operator set totp_step = {step}, hash = {hash}, code_until = null where id = {account.Id} and hash = {account.Hash} and totp_step < {step}"
                )
                .May(
                    $"delete from operator_session where operator = {account.Id} and ({isNew} = 1 or seen_at <= {now - Idle})"
                )
                .Must(
                    $"insert into operator_session (id, operator, opened_at, seen_at) values ({session}, {account.Id}, {now}, {now})"
                )
                .Audit(isNew ? OperatorActions.Password : OperatorActions.SignIn, account.Name),
            account.Id
        );
        return refusal == CommonRefusals.Overtaken ? OperatorRefusals.CodeUsed : refusal;
    }

    /// <summary>Records that somebody had the password but not the second factor: it may have leaked.</summary>
    public Task NoteWrongCode(OperatorAccount account) =>
        commands.Run(new Changes().Audit(OperatorActions.WrongCode, account.Name));

    /// <summary>Whose session it is, which counts as using it; null where it is unknown or over.</summary>
    public async Task<Operator?> Use(string session, CancellationToken cancellation)
    {
        var now = clock.Now();
        var account = await database.First<OperatorAccount>(
            $"""
            select o.id, o.name, o.duties, o.hash, o.code_until, o.totp_secret from operator_session s
                join operator o on o.id = s.operator
            where s.id = {session} and s.seen_at > {now - Idle} and s.opened_at > {now - Life} and o.duties <> ''
            """,
            cancellation
        );
        if (account is not null)
        {
            Sql touch =
                $"update operator_session set seen_at = {now} where id = {session} and seen_at < {now - TouchEvery}";
            await database.ExecuteUnlessFull(touch, cancellation);
        }

        return account?.Operator;
    }

    public Task End(string session) => database.Execute($"delete from operator_session where id = {session}");
}
