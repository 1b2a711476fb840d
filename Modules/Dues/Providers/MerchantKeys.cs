using System.Buffers.Text;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;

namespace Modules.Dues;

/// <summary>A key with which the provider signs. Only one from a certificate has a serial number and an end.</summary>
internal sealed record ProviderKey(RSA Key, string? Serial = null, DateTimeOffset? EndsAt = null);

/// <summary>A merchant's own RSA key and those of its provider. Each is read at its first use.</summary>
internal sealed class MerchantKeys(Merchant merchant)
{
    private readonly Lazy<RSA> _own = new(() => ReadOwn(merchant.PrivateKey));
    private readonly Lazy<List<ProviderKey>> _theirs = new(() => ReadTheirs(merchant.ProviderKey));

    private delegate void Import(ReadOnlySpan<byte> bytes, out int read);

    public RSA Own => _own.Value;

    public IReadOnlyList<ProviderKey> Theirs => _theirs.Value;

    /// <summary>The contents of each PEM block, or of the whole text if it is bare Base64, as 支付宝 shows its keys.</summary>
    public static List<byte[]> Blocks(string text)
    {
        var blocks = new List<byte[]>();
        for (var rest = text.AsSpan(); PemEncoding.TryFind(rest, out var pem); rest = rest[pem.Location.End..])
        {
            blocks.Add(Convert.FromBase64String(rest[pem.Base64Data].ToString()));
        }

        return blocks.Count == 0 && Base64.IsValid(text, out var length) && length > 0
            ? [Convert.FromBase64String(text)]
            : blocks;
    }

    public string Sign(string text) =>
        Convert.ToBase64String(
            Own.SignData(Encoding.UTF8.GetBytes(text), HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1)
        );

    /// <param name="serial">The key that the provider says it used. A certificate with another serial is not tried.</param>
    /// <returns>Null if the provider has signed the text.</returns>
    public ProviderError? Verify(string text, string? signature, string? serial = null) =>
        Verify(Encoding.UTF8.GetBytes(text), signature, serial);

    public ProviderError? Verify(byte[] signed, string? signature, string? serial = null)
    {
        var named = Theirs.Where(key => serial is null || key.Serial is null || IsSame(key.Serial, serial)).ToList();
        var bytes = Base64.IsValid(signature ?? "") ? Convert.FromBase64String(signature ?? "") : [];
        return named.Exists(key =>
                key.Key.VerifyData(signed, bytes, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1)
            )
                ? null
            : named.Count == 0 ? PaymentErrors.UnknownKey
            : PaymentErrors.BadSignature;
    }

    private static bool IsSame(string one, string other) =>
        one.TrimStart('0').Equals(other.TrimStart('0'), StringComparison.OrdinalIgnoreCase);

    private static RSA ReadOwn(string text)
    {
        var key = RSA.Create();
        return Blocks(text)
            .Exists(block => Imports(key.ImportPkcs8PrivateKey, block) || Imports(key.ImportRSAPrivateKey, block))
            ? key
            : throw new ProviderException(PaymentErrors.PrivateKey);
    }

    private static List<ProviderKey> ReadTheirs(string text) =>
        Blocks(text) is { Count: > 0 } blocks
            ? blocks.ConvertAll(block => ReadPublic(block) ?? throw new ProviderException(PaymentErrors.ProviderKey))
            : throw new ProviderException(PaymentErrors.ProviderKey);

    private static ProviderKey? ReadPublic(byte[] block)
    {
        var key = RSA.Create();
        if (Imports(key.ImportSubjectPublicKeyInfo, block) || Imports(key.ImportRSAPublicKey, block))
        {
            return new ProviderKey(key);
        }

        key.Dispose();
        try
        {
            using var certificate = X509CertificateLoader.LoadCertificate(block);
            return certificate.GetRSAPublicKey() is { } certified
                ? new ProviderKey(certified, certificate.SerialNumber, certificate.NotAfter)
                : null;
        }
        catch (CryptographicException)
        {
            return null;
        }
    }

    private static bool Imports(Import import, byte[] block)
    {
        try
        {
            import(block, out _);
            return true;
        }
        catch (CryptographicException)
        {
            return false;
        }
    }
}
