using System.Security.Cryptography.X509Certificates;

namespace Modules.Admin;

/// <summary>Windows makes no TLS handshake with a key that is only in memory (dotnet/runtime#23749).</summary>
internal static class HandshakeKey
{
    /// <summary>The certificate as a server on this system can use it. It takes the place of the one given.</summary>
    public static X509Certificate2 ForServer(this X509Certificate2 certificate) =>
        OperatingSystem.IsWindows() ? ThroughPkcs12(certificate) : certificate;

    internal static X509Certificate2 ThroughPkcs12(X509Certificate2 certificate)
    {
        using (certificate)
        {
            return X509CertificateLoader.LoadPkcs12(certificate.Export(X509ContentType.Pkcs12), password: null);
        }
    }
}
