using System.IO.Compression;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace Web.Tests.Support;

/// <summary>A root and an intermediate authority that no machine knows. All of them have the same names.</summary>
internal sealed class TestAuthority
{
    public const string Host = "hub.test";

    public TestAuthority(int daysLeft = 900)
    {
        using var rootKey = NewKey();
        using var key = NewKey();
        Root = Authority("CN=Test Root", rootKey).CreateSelfSigned(Day(-900), Day(900));
        Intermediate = Sign(Authority("CN=Test Issuer", key), Root, -900, daysLeft).CopyWithPrivateKey(key);
    }

    public X509Certificate2 Root { get; }

    public X509Certificate2 Intermediate { get; }

    /// <param name="from">Days from today, as is <paramref name="until"/>.</param>
    /// <param name="rsaBits">Null: an elliptic curve.</param>
    public X509Certificate2 Issue(
        string host = Host,
        int from = -1,
        int until = 89,
        int? rsaBits = null,
        bool hasPurpose = true
    )
    {
        using var rsa = rsaBits is { } bits ? RSA.Create(bits) : null;
        using var curve = NewKey();
        var key = new PublicKey(rsa ?? (AsymmetricAlgorithm)curve);
        var request = new CertificateRequest(new X500DistinguishedName($"CN={host}"), key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddDnsName(host);
        request.CertificateExtensions.Add(names.Build());
        if (hasPurpose)
        {
            request.CertificateExtensions.Add(
                new X509EnhancedKeyUsageExtension([new Oid("1.3.6.1.5.5.7.3.1")], critical: false)
            );
        }

        using var signed = Sign(request, Intermediate, from, until);
        return rsa is null ? signed.CopyWithPrivateKey(curve) : signed.CopyWithPrivateKey(rsa);
    }

    public byte[] NginxZip(X509Certificate2 own) => Zip(("hub.pem", Pem(own, Intermediate)), ("hub.key", Key(own)));

    public byte[] Pfx(X509Certificate2 own, string password) =>
        new X509Certificate2Collection { own, X509CertificateLoader.LoadCertificate(Intermediate.RawData) }.Export(
            X509ContentType.Pkcs12,
            password
        )!;

    public static byte[] Text(string text) => Encoding.UTF8.GetBytes(text);

    public static byte[] Pem(params X509Certificate2[] all) =>
        Text(string.Join('\n', all.Select(static it => it.ExportCertificatePem())));

    public static byte[] Key(X509Certificate2 own) =>
        Text(own.GetRSAPrivateKey()?.ExportRSAPrivateKeyPem() ?? own.GetECDsaPrivateKey()!.ExportECPrivateKeyPem());

    public static byte[] Zip(params (string Name, byte[] Content)[] files)
    {
        using var bytes = new MemoryStream();
        using (var zip = new ZipArchive(bytes, ZipArchiveMode.Create))
        {
            foreach (var (name, content) in files)
            {
                using var entry = zip.CreateEntry(name).Open();
                entry.Write(content);
            }
        }

        return bytes.ToArray();
    }

    private static ECDsa NewKey() => ECDsa.Create(ECCurve.NamedCurves.nistP256);

    private static DateTimeOffset Day(int fromToday) => TimeProvider.System.GetUtcNow().AddDays(fromToday);

    private static CertificateRequest Authority(string name, ECDsa key) =>
        new(name, key, HashAlgorithmName.SHA256)
        {
            CertificateExtensions = { X509BasicConstraintsExtension.CreateForCertificateAuthority() },
        };

    private static X509Certificate2 Sign(CertificateRequest request, X509Certificate2 by, int from, int until) =>
        request.Create(
            by.SubjectName,
            X509SignatureGenerator.CreateForECDsa(by.GetECDsaPrivateKey()!),
            Day(from),
            Day(until),
            Guid.NewGuid().ToByteArray()
        );
}
