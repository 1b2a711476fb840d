using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Modules.Admin;

namespace Testing;

public static class TestCertificates
{
    public static X509Certificate2 Create(string host, DateTimeOffset until) => SelfSigned(host, until).ForServer();

    private static X509Certificate2 SelfSigned(string host, DateTimeOffset until)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        return new CertificateRequest($"CN={host}", key, HashAlgorithmName.SHA256).CreateSelfSigned(
            until.AddYears(-1),
            until
        );
    }

    /// <summary>Writes a certificate that vouches for itself, and its key, as PEM files.</summary>
    public static void Write(string certificateFile, string keyFile, string host, DateTimeOffset until)
    {
        using var certificate = SelfSigned(host, until);
        using var key = certificate.GetECDsaPrivateKey()!;
        File.WriteAllText(certificateFile, certificate.ExportCertificatePem());
        File.WriteAllText(keyFile, key.ExportPkcs8PrivateKeyPem());
    }
}
