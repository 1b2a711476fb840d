using System.Security.Cryptography.X509Certificates;

namespace Modules.Admin;

/// <summary>A certificate and those that vouch for it, in order, as far as they were given or this server knows them.</summary>
internal sealed record CertificateChain(X509Certificate2[] Links, X509ChainStatusFlags Faults)
{
    private const X509ChainStatusFlags UnknownAuthority =
        X509ChainStatusFlags.PartialChain | X509ChainStatusFlags.UntrustedRoot;

    /// <summary>Whatever its dates.</summary>
    public bool IsTrusted => (Faults & ~X509ChainStatusFlags.NotTimeValid) == 0;

    /// <summary>A link is forged, or its issuer may not issue it.</summary>
    public bool IsBroken => (Faults & ~(UnknownAuthority | X509ChainStatusFlags.NotTimeValid)) != 0;

    /// <summary>Nothing is fetched: phones do not fetch a missing link either.</summary>
    public static CertificateChain From(X509Certificate2 own, IEnumerable<X509Certificate2> others, DateTimeOffset at)
    {
        using var chain = new X509Chain
        {
            ChainPolicy =
            {
                RevocationMode = X509RevocationMode.NoCheck,
                DisableCertificateDownloads = true,
                VerificationTime = at.LocalDateTime,
            },
        };
        chain.ChainPolicy.ExtraStore.AddRange(others.ToArray());
        chain.Build(own);
        return new CertificateChain(
            [.. chain.ChainElements.Select(static it => it.Certificate)],
            chain.ChainStatus.Aggregate(X509ChainStatusFlags.NoError, static (all, it) => all | it.Status)
        );
    }
}
