using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace Testing;

/// <summary>One certificate (ECDSA P-256) for the servers that this process starts on 127.0.0.1, and clients that trust it.</summary>
public static class LoopbackTls
{
    private static readonly X509Certificate2 Certificate = Create();

    /// <summary>For WebSockets. Each has a connection of its own anyway.</summary>
    public static HttpMessageInvoker Shared { get; } = new(Handler());

    /// <summary>Writes both as PEM files.</summary>
    public static (string Certificate, string Key) Write(string folder)
    {
        var files = (Certificate: Path.Combine(folder, "tls.pem"), Key: Path.Combine(folder, "tls.key"));
        using var key = Certificate.GetECDsaPrivateKey()!;
        File.WriteAllText(files.Certificate, Certificate.ExportCertificatePem());
        File.WriteAllText(files.Key, key.ExportPkcs8PrivateKeyPem());
        return files;
    }

    /// <summary>Resumes no session, because the people that it stands for share none.</summary>
    public static SocketsHttpHandler Handler() =>
        new()
        {
            UseCookies = false,
            UseProxy = false,
            SslOptions =
            {
                AllowTlsResume = false,
                CertificateChainPolicy = new X509ChainPolicy
                {
                    TrustMode = X509ChainTrustMode.CustomRootTrust,
                    CustomTrustStore = { Certificate },
                    RevocationMode = X509RevocationMode.NoCheck,
                    DisableCertificateDownloads = true,
                },
            },
        };

    private static X509Certificate2 Create()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=localhost", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        request.CertificateExtensions.Add(names.Build());
        return request.CreateSelfSigned(
            TimeProvider.System.GetUtcNow().AddDays(-1),
            TimeProvider.System.GetUtcNow().AddMonths(6)
        );
    }
}
