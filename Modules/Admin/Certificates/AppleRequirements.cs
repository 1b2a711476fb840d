using System.Security.Cryptography.X509Certificates;

namespace Modules.Admin;

/// <summary>Why some devices will refuse a certificate that the hub can serve.</summary>
/// <param name="Kind"><c>life</c>, <c>purpose</c>, <c>names</c> or <c>weak</c>.</param>
public sealed record CertificateWarning(string Kind, string Zh, string En);

/// <summary>What iOS and macOS demand, also of a company's own authority: https://support.apple.com/103769.</summary>
internal static class AppleRequirements
{
    private const int MaxDays = 825;

    /// <summary>Life and purpose are demanded of certificates that begin after this.</summary>
    private static readonly DateTime Since = new(2019, 7, 1, 0, 0, 0, DateTimeKind.Utc);

    public static IEnumerable<CertificateWarning> Unmet(X509Certificate2 own, IEnumerable<X509Certificate2> chain)
    {
        var (from, until) = (own.NotBefore.ToUniversalTime(), own.NotAfter.ToUniversalTime());
        var days = Math.Ceiling((until - from).TotalDays);
        if (from > Since && days > MaxDays)
        {
            yield return Refused(
                "life",
                $"有效期长达 {days} 天，不能超过 {MaxDays} 天",
                $"it is valid for {days} days, and they allow {MaxDays}"
            );
        }

        var purposes = own.Extensions.OfType<X509EnhancedKeyUsageExtension>();
        if (
            from > Since
            && !purposes.Any(static it => it.EnhancedKeyUsages[CertificateRules.ServerPurpose] is not null)
        )
        {
            yield return Refused(
                "purpose",
                "扩展密钥用法中没有服务器身份验证（serverAuth）",
                "its extended key usage lacks serverAuth"
            );
        }

        if (CertificateInfo.NamesOf(own).Length == 0)
        {
            yield return Refused("names", "没有使用者可选名称（SAN）", "it has no subject alternative name");
        }

        if (chain.Append(own).Any(IsWeak))
        {
            yield return Refused(
                "weak",
                "证书链中有 SHA-1 或 MD5 签名，或不足 2048 位的 RSA 密钥",
                "its chain has a SHA-1 or MD5 signature, or an RSA key under 2048 bits"
            );
        }
    }

    // Nobody relies on the signature that a root has given itself.
    private static bool IsWeak(X509Certificate2 link)
    {
        using var rsa = link.GetRSAPublicKey();
        return rsa?.KeySize < CertificateRules.MinRsaBits
            || (link.Subject != link.Issuer && CertificateRules.WeakSignatures.Contains(link.SignatureAlgorithm.Value));
    }

    private static CertificateWarning Refused(string kind, string zh, string en) =>
        new(
            kind,
            $"iPhone、iPad 和 Mac 会拒绝这张证书：{zh}。",
            $"iPhones, iPads and Macs refuse this certificate: {en}."
        );
}
