using System.Buffers.Text;
using System.Formats.Cbor;
using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Grains.Gatherings;
using Microsoft.Extensions.Options;
using Modules.Admin;
using Modules.Dues;
using Web.Tests.Organisation;
using Web.Tests.Study;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

/// <summary>What a script cannot spell out: media, and whatever is signed.</summary>
internal sealed class Props(Setting on)
{
    public async Task UseAsync(string name)
    {
        switch (name)
        {
            case "Music":
                on.File = SampleRecordings.Read("sound.mp3");
                on.Given["bytes"] = on.File.Length;
                break;
            case "Packet":
                on.File = [0, 1, 0, 1, 1, 0x78];
                break;
            case "Frame":
                on.File = new FrameHeader(FrameTraits.Key, 0, 1, 1280, 720, 0, 0).WithPayload([
                    0,
                    0,
                    1,
                    .. new byte[100],
                ]);
                break;
            case "Lesson":
                on.Given["lesson"] = await LessonFixture.SendAsync(on.Hub);
                break;
            case "Callback":
                await SignCallbackAsync();
                break;
            case "Certificate":
                await IssueCertificateAsync();
                break;
            case "BackupKey":
                on.Given["secret"] = on.Get<IOptions<BackupOptions>>().Value.Secret = Platform
                    .Storage.Backups.BackupKey.New()
                    .Text();
                break;
            case "Passkey":
                await MakePasskeyAsync();
                break;
            default:
                throw new FormatException($"No such prop: {name}");
        }
    }

    /// <summary>The wallet's word that the order has closed.</summary>
    private async Task SignCallbackAsync()
    {
        using var simulator = new HubCaller($"{on.Get<IOptions<PaymentOptions>>().Value.Simulator}");
        var merchant = (await simulator.GetAsync($"/pay/merchants/{Tenant.Root}")).Json;
        var time = $"{on.Now.ToUnixTimeSeconds()}";
        var body = $$"""{"merchant":"{{merchant.Text("id")}}","order":"{{on.Given["/id"]}}","state":"closed"}""";
        var signature = HMACSHA256.HashData(
            Encoding.UTF8.GetBytes(merchant.Text("secret")),
            Encoding.UTF8.GetBytes($"{time}.{body}")
        );
        on.File = Encoding.UTF8.GetBytes(body);
        (on.Headers["Wallet-Time"], on.Headers["Wallet-Signature"]) = (time, Convert.ToHexStringLower(signature));
    }

    private async Task IssueCertificateAsync()
    {
        await on.Get<StoredCertificates>().Follow();
        var (from, until) = (on.Now.AddDays(-1), on.Now.AddDays(90));
        using var rootKey = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var root = new CertificateRequest("CN=Matrix Root", rootKey, HashAlgorithmName.SHA256)
        {
            CertificateExtensions = { X509BasicConstraintsExtension.CreateForCertificateAuthority() },
        }.CreateSelfSigned(from, until);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var own = new CertificateRequest("CN=hub", key, HashAlgorithmName.SHA256)
        {
            CertificateExtensions = { names.Build() },
        }.Create(root, from, until, [1]);
        on.Given["files"] = new JsonArray(
            Convert.ToBase64String(TestAuthority.Pem(own, root)),
            Convert.ToBase64String(TestAuthority.Text(key.ExportECPrivateKeyPem()))
        );
    }

    /// <summary>A browser's answer with the attestation "none". Passkeys need the hub under a name.</summary>
    private async Task MakePasskeyAsync()
    {
        var origin = on.Hub.Origin.Replace("127.0.0.1", "localhost", StringComparison.Ordinal);
        on.Holder = new HubCaller(origin);
        await on.Holder.SignInAsync(Tenant.Spare.Number, Person.Password);
        var offer = await on.PostAsync(null, "/api/me/factors/passkey/offer", new { });
        var challenge = JsonElement.Parse(offer.Text("options")).Text("challenge");
        var client = JsonSerializer.SerializeToUtf8Bytes(
            new
            {
                type = "webauthn.create",
                challenge,
                origin,
            }
        );
        var id = RandomNumberGenerator.GetBytes(16);
        on.Given["answer"] = $$$"""
            {"id":"{{{Base64Url.EncodeToString(id)}}}","rawId":"{{{Base64Url.EncodeToString(id)}}}","type":"public-key",
            "clientExtensionResults":{},"response":{"clientDataJSON":"{{{Base64Url.EncodeToString(client)}}}",
            "attestationObject":"{{{Base64Url.EncodeToString(Attestation(id))}}}","transports":[]}}
            """;
    }

    private static byte[] Attestation(byte[] id)
    {
        const byte PresentWithKey = 0x41;
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var point = key.ExportParameters(false).Q;
        // COSE: {kty: EC2, alg: ES256, crv: P-256, x, y}
        byte[] cose = [0xA5, 1, 2, 3, 0x26, 0x20, 1, 0x21, 0x58, 32, .. point.X!, 0x22, 0x58, 32, .. point.Y!];
        var counterAndModel = new byte[4 + 16];
        var cbor = new CborWriter();
        cbor.WriteStartMap(3);
        cbor.WriteTextString("fmt");
        cbor.WriteTextString("none");
        cbor.WriteTextString("attStmt");
        cbor.WriteStartMap(0);
        cbor.WriteEndMap();
        cbor.WriteTextString("authData");
        cbor.WriteByteString([
            .. SHA256.HashData("localhost"u8),
            PresentWithKey,
            .. counterAndModel,
            0,
            (byte)id.Length,
            .. id,
            .. cose,
        ]);
        cbor.WriteEndMap();
        return cbor.Encode();
    }
}
