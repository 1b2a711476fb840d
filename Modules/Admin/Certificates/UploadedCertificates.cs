using Platform.Storage.Audit;
using Platform.Storage.Journal;

namespace Modules.Admin;

/// <param name="Version">Changes with every upload.</param>
/// <param name="Host">The name at which it was uploaded, which is therefore known to lead to the hub.</param>
public sealed record UploadedCertificate(string Version, string Host, CertificatePair Pair);

/// <summary>Keeps the certificate that was uploaded. It needs no running hub, so that the command line can withdraw it.</summary>
public sealed class UploadedCertificates(HubDatabase database, TimeProvider clock) : IFeature
{
    /// <summary>In the audit, for the set-up and the command line.</summary>
    public const string Server = "hub";

    internal static Sql Forget => $"delete from uploaded_certificate";

    public Task<string?> Version() => database.First<string>($"select version from uploaded_certificate");

    public async Task<UploadedCertificate?> Read() =>
        await database.Query<(string Version, string Host, string Chain, string Key)>(
            $"select version, host, chain, key_secret from uploaded_certificate"
        )
            is [var row]
            ? new UploadedCertificate(row.Version, row.Host, new CertificatePair(row.Chain, row.Key))
            : null;

    /// <summary>The same certificate a second time changes nothing.</summary>
    public async Task Install(string actorId, string host, CertificatePair pair)
    {
        using var own = pair.Own();
        Sql store = $"""
            insert into uploaded_certificate (id, version, host, chain, key_secret)
            values (1, {Ids.New("")}, {host}, {pair.Chain}, {pair.Key})
            on conflict (id) do update set version = excluded.version, host = excluded.host, chain = excluded.chain,
                key_secret = excluded.key_secret
            where uploaded_certificate.chain <> excluded.chain or uploaded_certificate.host <> excluded.host
            returning host
            """;
        await Change(store, actorId, HttpsActions.Install, CertificateInfo.FingerprintOf(own));
    }

    /// <summary>False where there was none.</summary>
    public Task<bool> Withdraw(string actorId) =>
        Change($"{Forget} returning host", actorId, HttpsActions.Withdraw, "");

    private Task<bool> Change(Sql change, string actorId, string action, string detail) =>
        database.WriteAsync(
            async (connection, transaction) =>
            {
                await database.OrderAsync(connection, transaction, CancellationToken.None);
                if (await transaction.Query<string>(change) is not [var host])
                {
                    return false;
                }

                var record = new AuditWrite(clock.Now(), actorId, action, host, detail);
                await AuditRows.AppendAsync(database, connection, transaction, [record], CancellationToken.None);
                return true;
            },
            CancellationToken.None
        );
}

/// <summary>Audit action names.</summary>
internal static class HttpsActions
{
    public const string Install = "https.install";
    public const string Withdraw = "https.withdraw";
}
