using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace Modules.Admin;

/// <summary>The certificate of a hub that was given none. It is kept, because browsers warn again of every new one.</summary>
public sealed class SelfMadeCertificate(HubDatabase database, TimeProvider clock) : IFeature
{
    /// <summary>Apple's systems refuse more than 825 days.</summary>
    private static readonly TimeSpan Life = TimeSpan.FromDays(820);

    /// <summary>At both ends of its life, for devices whose clocks are off.</summary>
    private static readonly TimeSpan Margin = TimeSpan.FromDays(2);

    public bool IsDue(X509Certificate2 certificate) => certificate.NotAfter < clock.Now() + Margin;

    /// <summary>The one that is kept, or a new one where that is about to expire. Of two nodes at once, the first wins.</summary>
    /// <param name="hosts">The names and addresses that a new one is made out to.</param>
    public async Task<CertificatePair> Ensure(IEnumerable<string> hosts)
    {
        var now = DateTimeOffset.FromUnixTimeSeconds(clock.Now().ToUnixTimeSeconds());
        Sql kept = $"select chain, key_secret as key from self_made_certificate where expires_at >= {now + Margin}";
        if (await database.First<CertificatePair>(kept) is { } pair)
        {
            return pair;
        }

        var made = Make(hosts, now);
        await database.Execute(
            $"""
            insert into self_made_certificate (id, chain, key_secret, expires_at)
            values (1, {made.Chain}, {made.Key}, {now + Life})
            on conflict (id) do update
            set chain = excluded.chain, key_secret = excluded.key_secret, expires_at = excluded.expires_at
            where self_made_certificate.expires_at < {now + Margin}
            """
        );
        return await database.First<CertificatePair>(kept) ?? made;
    }

    // Apple wants alternative names and the purpose. Firefox wants no authority as a server, and no serial number twice.
    private static CertificatePair Make(IEnumerable<string> hosts, DateTimeOffset now)
    {
        var names = new SubjectAlternativeNameBuilder();
        foreach (var host in hosts.Distinct(StringComparer.OrdinalIgnoreCase))
        {
            if (IPAddress.TryParse(host, out var address))
            {
                names.AddIpAddress(address);
            }
            else if (Ascii.IsValid(host) && !host.EndsWith('-') && Uri.CheckHostName(host) == UriHostNameType.Dns)
            {
                names.AddDnsName(host);
            }
        }

        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest(
            $"CN=Hub {RandomNumberGenerator.GetHexString(8)}",
            key,
            HashAlgorithmName.SHA256
        )
        {
            CertificateExtensions =
            {
                names.Build(),
                X509BasicConstraintsExtension.CreateForEndEntity(critical: true),
                new X509KeyUsageExtension(X509KeyUsageFlags.DigitalSignature, critical: true),
                new X509EnhancedKeyUsageExtension([new Oid(CertificateRules.ServerPurpose)], critical: false),
            },
        };
        using var certificate = request.CreateSelfSigned(now - Margin, now + Life);
        return new CertificatePair(certificate.ExportCertificatePem(), key.ExportPkcs8PrivateKeyPem());
    }
}
