using System.Data.Common;
using System.Text.RegularExpressions;
using Platform.Storage.Audit;
using Platform.Storage.Journal;

namespace Modules.Admin;

/// <summary>
/// Who the operators are. This is changed on the server's command line only, so that no operator can give themselves
/// another duty in the browser. Running hubs need no word of it: they read the operator at each request.
/// </summary>
public sealed partial class OperatorAccounts(HubDatabase database, TimeProvider clock) : IFeature
{
    private static Sql Accounts =>
        $"select id, name, duties, hash, code_until, totp_secret from operator where duties <> ''";

    public Task<IReadOnlyList<OperatorAccount>> All(CancellationToken cancellation = default) =>
        database.Query<OperatorAccount>($"{Accounts} order by name", cancellation);

    public Task<OperatorAccount?> Find(string name, CancellationToken cancellation = default) =>
        database.First<OperatorAccount>($"{Accounts} and name = {Plain(name)}", cancellation);

    public async Task<bool> AreSeparate(CancellationToken cancellation = default) =>
        await database.First<long>($"select count(*) from operator_separation", cancellation) > 0;

    /// <param name="hash">Of the code for the first sign-in.</param>
    public Task<Refusal?> Add(string name, Duty[] duties, string hash) =>
        !Name().IsMatch(Plain(name))
            ? Task.FromResult<Refusal?>(OperatorRefusals.Name)
            : Change(OperatorActions.Add, Plain(name), Text(duties), async transaction => await MayHold(
                    transaction,
                    duties
                )
                ?? (
                    await transaction.Execute(
                        $"""
                        insert into operator (id, name, duties, hash, code_until, totp_secret, totp_step)
                        values ({Ids.New("op-")}, {Plain(name)}, {Text(duties)}, {hash},
                            {clock.Now() + AccountLimits.CodeLife}, {Authenticator.NewSecret()}, 0)
                        on conflict (name) do update set duties = excluded.duties, hash = excluded.hash,
                            code_until = excluded.code_until, totp_secret = excluded.totp_secret,
                            totp_step = 0
                        where operator.duties = ''
                        """
                    ) == 0
                        ? OperatorRefusals.Taken
                        : null
                ));

    /// <summary>Replaces the password and the second factor with a new code, and ends the sessions.</summary>
    public Task<Refusal?> Reset(string name, string hash) =>
        Change(OperatorActions.Reset, Plain(name), "", transaction =>
            Update(
                transaction,
                name,
                $"hash = {hash}, code_until = {clock.Now() + AccountLimits.CodeLife}, totp_secret = {Authenticator.NewSecret()}, totp_step = 0"
            )
        );

    public Task<Refusal?> SetDuties(string name, Duty[] duties) =>
        Change(OperatorActions.Duties, Plain(name), Text(duties), async transaction =>
            await MayHold(transaction, duties) ?? await Update(transaction, name, $"duties = {Text(duties)}")
        );

    public Task<Refusal?> Remove(string name) => Change(OperatorActions.Remove, Plain(name), "", async transaction =>
        {
            await transaction.Execute(
                $"delete from operator_address where operator in (select id from operator where name = {Plain(name)})"
            );
            return await Update(transaction, name, $"duties = '', hash = '', totp_secret = ''");
        });

    /// <summary>三员分立 begins only once three different people hold the three duties.</summary>
    public Task<Refusal?> Separate(bool on) =>
        Change(OperatorActions.Separate, "operators", on ? "on" : "off", async transaction =>
        {
            var held = await transaction.Query<string>($"select distinct duties from operator where duties <> ''");
            if (
                on
                && !held.Order(StringComparer.Ordinal)
                    .SequenceEqual(Enum.GetNames<Duty>().Order(StringComparer.Ordinal))
            )
            {
                return OperatorRefusals.Three;
            }

            await transaction.Execute($"delete from operator_separation");
            await transaction.Execute($"insert into operator_separation (since) select {clock.Now()} where {on} = 1");
            return null;
        });

    private static string Plain(string name) => name.Trim().ToLowerInvariant();

    private static string Text(Duty[] duties) => string.Join(' ', duties.Distinct().Order());

    private static async Task<Refusal?> MayHold(DbTransaction transaction, Duty[] duties) =>
        duties.Distinct().Count() > 1
        && (await transaction.Query<long>($"select since from operator_separation")).Count > 0
            ? OperatorRefusals.Three
            : null;

    private static async Task<Refusal?> Update(DbTransaction transaction, string name, Sql changes)
    {
        if (
            await transaction.Query<string>(
                $"update operator set {changes} where name = {Plain(name)} and duties <> '' returning id"
            )
            is not [var id]
        )
        {
            return OperatorRefusals.Unknown;
        }

        await transaction.Execute($"delete from operator_session where operator = {id}");
        return null;
    }

    /// <param name="change">Changes nothing where it refuses.</param>
    private Task<Refusal?> Change(
        string action,
        string subject,
        string detail,
        Func<DbTransaction, Task<Refusal?>> change
    ) =>
        database.WriteAsync(
            async (connection, transaction) =>
            {
                // One change at a time, so that two of them cannot get round 三员分立 together.
                await database.OrderAsync(connection, transaction, CancellationToken.None);
                var refusal = await change(transaction);
                if (refusal is null)
                {
                    await AuditRows.AppendAsync(
                        database,
                        connection,
                        transaction,
                        [new AuditWrite(clock.Now(), "hub", action, subject, detail)],
                        CancellationToken.None
                    );
                }

                return refusal;
            },
            CancellationToken.None
        );

    [GeneratedRegex(@"^[\p{L}\p{Nd}][\p{L}\p{Nd}._@-]{1,39}\z")]
    private static partial Regex Name();
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
internal static class OperatorActions
{
    public const string Add = "operator.add";
    public const string Reset = "operator.reset";
    public const string Duties = "operator.duties";
    public const string Remove = "operator.remove";
    public const string Separate = "operator.separate";
    public const string SignIn = "operator.sign-in";
    public const string WrongCode = "operator.wrong-code";
    public const string Password = "operator.password";
    public const string Address = "operator.address";
}
