using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Orleans.Connections.Security;
using Platform.Storage;

namespace Silo.Hosting;

/// <summary>
/// By what the processes of a cluster know each other: one certificate, which the first of them makes and keeps in the
/// database that they share. Each shows it and takes nobody who does not, so whoever may read the database may call grains,
/// and nobody else. To change it, delete the row of <c>cluster_certificate</c> and start all processes anew.
/// </summary>
internal sealed class ClusterSeal(X509Certificate2 certificate)
{
    private const string Name = "hub-cluster";
    private const int Years = 20;

    public static async Task<ClusterSeal> OpenAsync(HubDatabase database, CancellationToken cancellation) =>
        new(
            X509CertificateLoader.LoadPkcs12(await database.ClusterCertificateAsync(Make, cancellation), password: null)
        );

    public void Apply(TlsOptions options)
    {
        options.LocalCertificate = certificate;
        options.RemoteCertificateMode = RemoteCertificateMode.RequireCertificate;
        options.ClientCertificateMode = RemoteCertificateMode.RequireCertificate;
        options.RemoteCertificateValidation = (other, _, _) =>
            CryptographicOperations.FixedTimeEquals(
                other.GetCertHash(HashAlgorithmName.SHA256),
                certificate.GetCertHash(HashAlgorithmName.SHA256)
            );
        options.OnAuthenticateAsClient = static (_, client) => client.TargetHost = Name;
    }

    private static byte[] Make()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={Name}", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(
            new X509EnhancedKeyUsageExtension(
                [new Oid("1.3.6.1.5.5.7.3.1"), new Oid("1.3.6.1.5.5.7.3.2")],
                critical: false
            )
        );
        var now = DateTimeOffset.UtcNow;
        using var made = request.CreateSelfSigned(now.AddDays(-1), now.AddYears(Years));
        return made.Export(X509ContentType.Pkcs12);
    }
}
