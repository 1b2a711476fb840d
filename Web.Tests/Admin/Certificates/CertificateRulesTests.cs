using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Modules.Admin;
using Web.Tests.Support;
using static Web.Tests.Support.TestAuthority;

namespace Web.Tests.Admin;

public sealed class CertificateRulesTests
{
    private const string Typed = "typed 密码";
    private static readonly TestAuthority Issuer = new();
    private static readonly X509Certificate2 Own = Issuer.Issue(rsaBits: 2048);
    private static readonly byte[] Chain = Pem(Own, Issuer.Intermediate);
    private static readonly byte[] Jks = [0xFE, 0xED, 0xFE, 0xED, 0, 0, 0, 2];
    private static readonly byte[] Csr = Text(PemEncoding.WriteString("CERTIFICATE REQUEST", new byte[99]));
    private static readonly PbeParameters Aes = new(PbeEncryptionAlgorithm.Aes256Cbc, HashAlgorithmName.SHA256, 2048);
    private static readonly CertificateRules Rules = new(new(), TimeProvider.System);

    private static readonly Dictionary<string, byte[][]> Good = new()
    {
        ["阿里云 Nginx"] = [Issuer.NginxZip(Own)],
        ["阿里云 Apache"] =
        [
            Zip(("a_chain.crt", Pem(Issuer.Intermediate)), ("a_public.crt", Pem(Own)), ("a.key", Key(Own))),
        ],
        ["阿里云 Tomcat"] = [Zip(("a.pfx", Issuer.Pfx(Own, "x1")), ("pfx-password.txt", Text("\uFEFFx1\r\n")))],
        ["腾讯云 Nginx"] =
        [
            Zip(("n/a.csr", Csr), ("n/a.key", Key(Own)), ("n/a_bundle.crt", Chain), ("n/a_bundle.pem", Chain)),
        ],
        ["腾讯云 for several servers"] =
        [
            Zip(
                ("Tomcat/a.jks", Jks),
                ("Tomcat/keystorePass.txt", Text("y")),
                ("IIS/a.pfx", Issuer.Pfx(Own, "x")),
                ("IIS/keystorePass.txt", Text("x"))
            ),
        ],
        ["zipped again on a Mac"] = [Zip(("__MACOSX/._a.zip", [0, 5, 22, 7]), ("a.zip", Issuer.NginxZip(Own)))],
        ["PFX with a typed password"] = [Issuer.Pfx(Own, Typed)],
        ["PFX without a password"] = [Issuer.Pfx(Own, "")],
        ["one file, backwards"] =
        [
            [.. Key(Own), .. Pem(Issuer.Root, Issuer.Intermediate), .. Pem(Own)],
        ],
        ["DER and PKCS#8"] =
        [
            Own.RawData,
            Issuer.Intermediate.RawData,
            Text(Own.GetRSAPrivateKey()!.ExportPkcs8PrivateKeyPem()),
        ],
        ["encrypted key"] = [Chain, Text(Own.GetRSAPrivateKey()!.ExportEncryptedPkcs8PrivateKeyPem(Typed, Aes))],
        ["saved by Notepad"] = [Notepad(Chain, Encoding.UTF8), Notepad(Key(Own), Encoding.Unicode)],
        ["elliptic curve"] = [Issuer.NginxZip(Issuer.Issue())],
        ["with last year's"] = [Issuer.NginxZip(Issuer.Issue(from: -99, until: -9)), Issuer.NginxZip(Own)],
    };

    private static readonly Dictionary<string, byte[][]> Bad = new()
    {
        ["no-certificate"] = [Csr, Key(Own), []],
        ["no-key"] = [Chain],
        ["other-key"] = [Chain, Key(Issuer.Issue())],
        ["password"] = [Issuer.Pfx(Own, "another")],
        ["jks"] = [Zip(("a.jks", Jks), ("jks-password.txt", Text("x")))],
        ["national-algorithm"] = [OnSm2(Issuer.Issue())],
        ["damaged"] = [Chain[..200], Key(Own)],
        ["damaged PFX"] = [Issuer.Pfx(Own, Typed)[..900]],
        ["zip"] = [Issuer.NginxZip(Own)[..900]],
        ["too-large"] = [Zip(("zeros", new byte[CertificateArchive.MaxBytes + 1]))],
        ["weak"] = [Issuer.NginxZip(Issuer.Issue(rsaBits: 1024))],
        ["expired"] = [Issuer.NginxZip(Issuer.Issue(from: -9, until: -1))],
        ["early"] = [Issuer.NginxZip(Issuer.Issue(from: 1))],
        ["name"] = [Issuer.NginxZip(Issuer.Issue("other.test"))],
        ["self-signed"] = [Pem(Issuer.Root), Key(Issuer.Root)],
        ["chain missing"] = [Pem(Own), Key(Own)],
        ["chain with a gap"] = [Pem(Own, Issuer.Root), Key(Own)],
        ["chain of a namesake"] = [new TestAuthority().NginxZip(Own)],
        ["chain-expired"] = [DownloadFrom(new TestAuthority(daysLeft: -1))],
    };

    public static TheoryData<string> GoodOnes => [.. Good.Keys];

    public static TheoryData<string> BadOnes => [.. Bad.Keys];

    [Theory]
    [MemberData(nameof(GoodOnes))]
    public void A_certificate_is_taken_as_it_is_delivered(string upload)
    {
        var (pair, refusal) = Rules.Read(Good[upload], Typed, Host);

        Assert.Null(refusal);
        var served = pair!.Open();
        Assert.True(served.TargetCertificate.MatchesHostname(Host));
        Assert.Equal(Issuer.Intermediate.Thumbprint, Assert.Single(served.IntermediateCertificates).Thumbprint);
    }

    [Theory]
    [MemberData(nameof(BadOnes))]
    public void A_bad_upload_is_refused_with_its_cause(string upload) =>
        Assert.Equal($"https.{upload.Split(' ')[0]}", Rules.Read(Bad[upload], Typed, Host).Refusal?.Rule);

    [Theory]
    [InlineData("hub.example.cn", null)]
    [InlineData("example.cn", "https.name")]
    [InlineData("192.0.2.1", "https.name")]
    public void A_wildcard_holds_for_the_names_below_it(string host, string? rule) =>
        Assert.Equal(rule, Rules.Read([Issuer.NginxZip(Issuer.Issue("*.example.cn"))], "", host).Refusal?.Rule);

    [Fact]
    public void A_file_with_any_byte_changed_is_refused_or_can_be_served()
    {
        var own = Issuer.Issue();
        byte[][][] uploads =
        [
            [Issuer.NginxZip(own)],
            [own.RawData, Key(own), Pem(Issuer.Intermediate)],
        ];
        foreach (var upload in uploads)
        {
            for (var at = 0; at < upload[0].Length; at++)
            {
                upload[0][at] ^= 0x81;
                var (pair, refusal) = Rules.Read(upload, "", Host);
                Assert.True(refusal is not null || pair!.Open().TargetCertificate.HasPrivateKey);
                upload[0][at] ^= 0x81;
            }
        }
    }

    private static byte[] DownloadFrom(TestAuthority authority) => authority.NginxZip(authority.Issue());

    private static byte[] Notepad(byte[] pem, Encoding encoding) =>
        encoding.GetBytes('\uFEFF' + Encoding.UTF8.GetString(pem).ReplaceLineEndings("\r\n"));

    /// <summary>With the name of the curve SM2 in the place of P-256.</summary>
    private static byte[] OnSm2(X509Certificate2 own) =>
        Convert.FromHexString(
            own.GetRawCertDataString().Replace("2A8648CE3D030107", "2A811CCF5501822D", StringComparison.Ordinal)
        );
}
