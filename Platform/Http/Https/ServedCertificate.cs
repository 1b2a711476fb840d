using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace Platform.Http;

/// <summary>Where the certificate comes from.</summary>
public enum CertificateSource
{
    /// <summary>The hub has none: HTTPS is left to what stands before it.</summary>
    Proxy,
    SelfMade,
    Uploaded,

    /// <summary>The setting Tls:Certificate.</summary>
    Files,
}

/// <summary>The certificate that a node shows.</summary>
/// <param name="Context">Made at the first handshake, because that reads all the authorities of the machine.</param>
/// <param name="IsTrusted">This server knows the authority behind it.</param>
/// <param name="Host">A name of it that leads to the hub; null where none is known.</param>
public sealed record ServedCertificate(
    CertificateSource Source,
    X509Certificate2 Own,
    Lazy<SslStreamCertificateContext> Context,
    bool IsTrusted,
    string? Host
)
{
    /// <summary>Some devices refuse it even if they know its authority.</summary>
    public bool IsRefusedBySome { get; init; }

    public bool IsSelfSigned { get; } = Own.Subject == Own.Issuer;

    public DateTimeOffset ExpiresAt { get; } = Own.NotAfter.ToUniversalTime();

    public bool Covers(string host) => Uri.CheckHostName(host) != UriHostNameType.Unknown && Own.MatchesHostname(host);

    public WhoSpeaks WhoSpeaks(DateTimeOffset now) =>
        Source == CertificateSource.SelfMade ? Platform.Http.WhoSpeaks.AfterWarning
        : IsTrusted && !IsRefusedBySome && now < ExpiresAt ? Platform.Http.WhoSpeaks.Everybody
        : Platform.Http.WhoSpeaks.WhereTrusted;
}
