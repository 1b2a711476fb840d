using System.Net.Security;
using System.Security.Cryptography.X509Certificates;

namespace Modules.Admin;

/// <summary>A certificate and its private key, as PEM.</summary>
/// <param name="Chain">The server's own certificate first, then those that vouch for it.</param>
public sealed record CertificatePair(string Chain, string Key)
{
    public X509Certificate2 Own() => X509Certificate2.CreateFromPem(Chain);

    /// <summary>As a TLS handshake takes it.</summary>
    public SslStreamCertificateContext Open()
    {
        var all = new X509Certificate2Collection();
        all.ImportFromPem(Chain);
        return SslStreamCertificateContext.Create(
            X509Certificate2.CreateFromPem(Chain, Key).ForServer(),
            all,
            offline: true
        );
    }

    /// <summary>Never the key, wherever this is printed.</summary>
    public override string ToString() => nameof(CertificatePair);
}
