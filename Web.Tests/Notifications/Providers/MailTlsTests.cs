using System.Net;
using System.Numerics;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Http;
using Web.Tests.Support;

namespace Web.Tests.Notifications;

/// <summary>
/// A mail server that somebody else has written, with a certificate from the company's own CA. The CA is named in the
/// environment, so <c>hub check</c> runs as a process.
/// </summary>
[Trait("Category", "Slow")]
public sealed class MailTlsTests : IDisposable
{
    private static readonly byte[] Serial = [1, 2, 3];
    private static readonly string Password = $"{Guid.NewGuid():N}";
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("has no list", true, "ok +Mail")]
    [InlineData("has a list that cannot be reached", true, "ok +Mail")]
    [InlineData("has revoked it", true, "FAIL +Mail .*revoked")]
    [InlineData("has no list", false, "FAIL +Mail .*SSL_CERT_FILE")]
    public async Task A_certificate_of_a_trusted_CA_is_taken_unless_it_is_known_to_be_revoked(
        string ca,
        bool isTrusted,
        string line
    )
    {
        // Elsewhere .NET does not read SSL_CERT_FILE.
        Tools.RequireLinux();
        using var authority = Authority();
        var list = new CertificateRevocationListBuilder();
        list.AddEntry(Serial);
        var revoked = list.Build(
            authority,
            BigInteger.One,
            TimeProvider.System.GetUtcNow().AddDays(1),
            HashAlgorithmName.SHA256
        );
        await using var lists = await Listener.StartAsync(_ =>
            ca == "has revoked it" ? Results.Bytes(revoked) : Results.StatusCode(StatusCodes.Status502BadGateway)
        );
        await using var server = new SecondOpinion("smtp.mjs");
        var (key, cert) = Issue(authority, ca == "has no list" ? null : $"{lists.Url}/ca.crl");
        var port = await server.AskAsync(
            new
            {
                key,
                cert,
                password = Password,
            }
        );
        await File.WriteAllTextAsync(_folder["ca.pem"], isTrusted ? authority.ExportCertificatePem() : "");

        await using var check = HubProcess.Start(
            new Dictionary<string, string>
            {
                ["SSL_CERT_FILE"] = _folder["ca.pem"],
                // .NET keeps revocation lists there.
                ["HOME"] = _folder.Path,
                ["HUB__Uploads__LibreOffice"] = "off",
                ["HUB__Mail__Host"] = "127.0.0.1",
                ["HUB__Mail__Port"] = $"{port}",
                ["HUB__Mail__From"] = "hub@example.cn",
                ["HUB__Mail__User"] = "hub",
                ["HUB__Mail__Password"] = Password,
            },
            ["check", "--port", "0", "--data", _folder["data"]]
        );

        Assert.Matches(line, await check.ReadAllAsync());
    }

    private static X509Certificate2 Authority()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=Company CA", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority());
        return request.CreateSelfSigned(
            TimeProvider.System.GetUtcNow().AddDays(-2),
            TimeProvider.System.GetUtcNow().AddDays(2)
        );
    }

    private static (string Key, string Certificate) Issue(X509Certificate2 authority, string? list)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=mail", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        request.CertificateExtensions.Add(names.Build());
        if (list is not null)
        {
            request.CertificateExtensions.Add(
                CertificateRevocationListBuilder.BuildCrlDistributionPointExtension([list])
            );
        }

        using var issued = request.Create(
            authority,
            TimeProvider.System.GetUtcNow().AddDays(-1),
            TimeProvider.System.GetUtcNow().AddDays(1),
            Serial
        );
        return (key.ExportPkcs8PrivateKeyPem(), issued.ExportCertificatePem());
    }
}
