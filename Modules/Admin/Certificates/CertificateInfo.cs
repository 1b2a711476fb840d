using System.Net.Security;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Modules.Admin;

/// <summary>What an operator is shown of a certificate.</summary>
/// <param name="Fingerprint">SHA-256, as browsers show it.</param>
/// <param name="IsTrusted">This server knows the authority behind it, so phones probably do.</param>
public sealed record CertificateInfo(
    string[] Names,
    string Issuer,
    DateTimeOffset ValidFrom,
    DateTimeOffset ValidUntil,
    DateTimeOffset RenewFrom,
    string Fingerprint,
    bool IsTrusted,
    CertificateWarning[] Warnings
)
{
    public static CertificateInfo From(SslStreamCertificateContext served)
    {
        var own = served.TargetCertificate;
        var (from, until) = (own.NotBefore.ToUniversalTime(), own.NotAfter.ToUniversalTime());
        var chain = CertificateChain.From(own, served.IntermediateCertificates, from);
        return new CertificateInfo(
            NamesOf(own),
            own.GetNameInfo(X509NameType.SimpleName, forIssuer: true),
            from,
            until,
            until - CertificateWatch.WarningFor(until - from),
            FingerprintOf(own),
            chain.IsTrusted,
            [.. AppleRequirements.Unmet(own, chain.Links)]
        );
    }

    internal static string FingerprintOf(X509Certificate2 certificate) =>
        certificate.GetCertHashString(HashAlgorithmName.SHA256);

    internal static string[] NamesOf(X509Certificate2 certificate) =>
        [
            .. certificate
                .Extensions.OfType<X509SubjectAlternativeNameExtension>()
                .SelectMany(static names =>
                    names.EnumerateDnsNames().Concat(names.EnumerateIPAddresses().Select(static it => $"{it}"))
                ),
        ];
}
