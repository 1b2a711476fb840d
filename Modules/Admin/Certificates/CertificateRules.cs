using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Modules.Admin;

/// <summary>Finds the certificate in an upload, and decides whether browsers will take it: key, dates, chain and name.</summary>
internal sealed class CertificateRules(HubCalendar calendar, TimeProvider clock) : IFeature
{
    internal const string ServerPurpose = "1.3.6.1.5.5.7.3.1";
    internal const int MinRsaBits = 2048;
    private const int MaxNamesTold = 5;

    /// <summary>P-256 and P-384.</summary>
    private static readonly string[] Curves = ["1.2.840.10045.3.1.7", "1.3.132.0.34"];

    /// <summary>MD5 with RSA, and SHA-1 with RSA or ECDSA.</summary>
    internal static readonly string[] WeakSignatures =
    [
        "1.2.840.113549.1.1.4",
        "1.2.840.113549.1.1.5",
        "1.2.840.10045.4.1",
    ];

    /// <summary>Answers either the pair, with its chain in order, or why there is none.</summary>
    /// <param name="host">The name at which people open the hub.</param>
    public (CertificatePair? Pair, Refusal? Refusal) Read(IReadOnlyList<byte[]> upload, string password, string host)
    {
        if (CertificateArchive.Unpack(upload, out var unpacked) is { } refusal)
        {
            return (null, refusal);
        }

        try
        {
            var files = new CertificateFiles(unpacked, password);
            // Last year's certificate may still lie in the same folder.
            return files
                .Certificates.Distinct()
                .Where(it => files.KeyOf(it) is not null)
                .OrderByDescending(static it => it.NotAfter)
                .Select(it => Judge(it, files, host))
                .OrderBy(static it => it.Pair is null)
                .FirstOrDefault((null, WhyNoPair(files)));
        }
        catch (CryptographicException)
        {
            // Parts of a certificate are decoded only when they are looked at.
            return (null, HttpsRefusals.Damaged);
        }
    }

    private static Refusal WhyNoPair(CertificateFiles files) =>
        files switch
        {
            { Obstacle: { } obstacle } => obstacle,
            { HasJavaStore: true } and ({ HasKey: false } or { Certificates: [] }) => HttpsRefusals.Jks,
            { Certificates: [] } => HttpsRefusals.NoCertificate,
            { HasKey: false } => HttpsRefusals.NoKey,
            _ => HttpsRefusals.OtherKey,
        };

    private (CertificatePair? Pair, Refusal? Refusal) Judge(X509Certificate2 own, CertificateFiles files, string host)
    {
        var chain = CertificateChain.From(own, files.Certificates, clock.Now());
        if ((CheckKind(own) ?? CheckDates(own) ?? CheckChain(own, chain) ?? CheckName(own, host)) is { } refusal)
        {
            return (null, refusal);
        }

        var pem = string.Join('\n', chain.Links.Select(static it => it.ExportCertificatePem()));
        var pair = new CertificatePair(pem, files.KeyOf(own)!);
        // OpenSSL loads some damaged certificates that .NET refuses as PEM. What can't be served throws here, before it is stored.
        pair.Open().TargetCertificate.Dispose();
        return (pair, null);
    }

    private static Refusal? CheckKind(X509Certificate2 own)
    {
        using var rsa = own.GetRSAPublicKey();
        using var curve = own.GetECDsaPublicKey();
        var isStrong = rsa?.KeySize >= MinRsaBits || Curves.Contains(curve?.ExportParameters(false).Curve.Oid?.Value);
        if (!isStrong || WeakSignatures.Contains(own.SignatureAlgorithm.Value))
        {
            return HttpsRefusals.Weak;
        }

        var purposes = own.Extensions.OfType<X509EnhancedKeyUsageExtension>();
        return purposes.Any(static it => it.EnhancedKeyUsages[ServerPurpose] is null) ? HttpsRefusals.Purpose : null;
    }

    private Refusal? CheckDates(X509Certificate2 own)
    {
        var (from, until) = (calendar.DateOf(own.NotBefore), calendar.DateOf(own.NotAfter));
        var refusal =
            clock.Now() > own.NotAfter ? HttpsRefusals.Expired
            : clock.Now() < own.NotBefore ? HttpsRefusals.Early
            : null;
        return refusal?.And(
            $"它的有效期是 {from:yyyy-MM-dd} 至 {until:yyyy-MM-dd}。",
            $"It is valid from {from:yyyy-MM-dd} to {until:yyyy-MM-dd}."
        );
    }

    // An authority that this server does not know may be the company's own, or newer than the server's list.
    private Refusal? CheckChain(X509Certificate2 own, CertificateChain chain)
    {
        if (chain.Links.Length == 1 && own.Subject == own.Issuer)
        {
            return HttpsRefusals.SelfSigned;
        }

        if (chain.Links.Length <= 1 || chain.IsBroken)
        {
            var issuer = own.GetNameInfo(X509NameType.SimpleName, forIssuer: true);
            return HttpsRefusals.Chain.And($"需要的是“{issuer}”的证书。", $"That of \"{issuer}\" is needed.");
        }

        // OpenSSL does not look at the dates of the last link of a chain without a root.
        return chain.Links.Any(it => clock.Now() < it.NotBefore || clock.Now() > it.NotAfter)
            ? HttpsRefusals.ChainExpired
            : null;
    }

    private static Refusal? CheckName(X509Certificate2 own, string host)
    {
        string[] names = [.. CertificateInfo.NamesOf(own).Take(MaxNamesTold)];
        if (names.Length == 0)
        {
            return HttpsRefusals.NoName;
        }

        return Uri.CheckHostName(host) != UriHostNameType.Unknown && own.MatchesHostname(host, allowCommonName: false)
            ? null
            : HttpsRefusals.Name.And(
                $"证书签发给 {string.Join('、', names)}，现在的地址是 {host}。",
                $"It is made out to {string.Join(", ", names)}, and the address is {host}."
            );
    }
}
