using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;

namespace Modules.Admin;

/// <summary>
/// The certificates and keys in some files. Each file is known by its content, because every provider names them in its own
/// way. What is of no use, such as a signing request or a note, is passed over.
/// </summary>
internal sealed class CertificateFiles
{
    private const int MaxPasswords = 8,
        MaxPasswordLength = 128;

    private readonly string[] _passwords;
    private readonly List<(byte[] Public, string Pem)> _keys = [];

    /// <param name="password">As typed. A file of one line, such as pfx-password.txt or keystorePass.txt, is tried too.</param>
    public CertificateFiles(IReadOnlyList<byte[]> files, string password)
    {
        var written = files
            .Select(static file => TextOf(file).Trim())
            .Where(static text => text.Length <= MaxPasswordLength && !text.Any(char.IsControl));
        _passwords = [.. new[] { password, password.Trim(), "" }.Concat(written).Distinct().Take(MaxPasswords)];
        foreach (var file in files)
        {
            Read(file);
        }
    }

    public List<X509Certificate2> Certificates { get; } = [];

    public bool HasKey => _keys.Count > 0;

    /// <summary>Why something could not be read. It matters only if the rest is not enough.</summary>
    public Refusal? Obstacle { get; private set; }

    public bool HasJavaStore { get; private set; }

    /// <summary>The DER of 1.2.156.10197.1.301, the curve SM2.</summary>
    private static ReadOnlySpan<byte> Sm2 => [0x06, 0x08, 0x2A, 0x81, 0x1C, 0xCF, 0x55, 0x01, 0x82, 0x2D];

    /// <summary>As PEM; null where none of the keys is this certificate's.</summary>
    public string? KeyOf(X509Certificate2 certificate)
    {
        var wanted = certificate.PublicKey.ExportSubjectPublicKeyInfo();
        return _keys.Find(key => key.Public.AsSpan().SequenceEqual(wanted)).Pem;
    }

    private void Read(byte[] file)
    {
        switch (file)
        {
            case [0xFE, 0xED, 0xFE, 0xED, ..] or [0xCE, 0xCE, 0xCE, 0xCE, ..]:
                HasJavaStore = true;
                break;
            // A sequence that begins with the version 3, with a length or without.
            case [0x30, 0x82, _, _, 0x02, 0x01, 0x03, ..] or [0x30, 0x80, 0x02, 0x01, 0x03, ..]:
                Unlock(password => ReadPfx(file, password));
                break;
            case [0x30, 0x82, _, _, 0x30, ..]:
                ReadBlock("CERTIFICATE", Convert.ToBase64String(file));
                break;
            default:
                foreach (Match block in PemBlock.Matches(TextOf(file)))
                {
                    ReadBlock(block.Groups["label"].Value, block.Groups["body"].Value);
                }

                break;
        }
    }

    private void ReadBlock(string label, string body)
    {
        if (body.Contains("Proc-Type:", StringComparison.Ordinal))
        {
            Obstacle ??= HttpsRefusals.OldEncryption;
            return;
        }

        try
        {
            var der = Convert.FromBase64String(string.Concat(body.Where(static it => !char.IsWhiteSpace(it))));
            var pem = PemEncoding.WriteString(label, der);
            if (der.AsSpan().IndexOf(Sm2) >= 0)
            {
                Obstacle = HttpsRefusals.Sm2;
            }
            else if (label == "CERTIFICATE")
            {
                Certificates.Add(X509CertificateLoader.LoadCertificate(der));
            }
            else if (label == "ENCRYPTED PRIVATE KEY")
            {
                Unlock(password => ReadKey(key => key.ImportFromEncryptedPem(pem, password)));
            }
            else if (!ReadKey(key => key.ImportFromPem(pem)))
            {
                Obstacle ??= HttpsRefusals.KeyKind;
            }
        }
        catch (Exception fault) when (fault is FormatException or CryptographicException)
        {
            Obstacle ??= HttpsRefusals.Damaged;
        }
    }

    private void Unlock(Func<string, bool> open)
    {
        if (!_passwords.Any(open))
        {
            Obstacle ??= HttpsRefusals.Password;
        }
    }

    /// <summary>False where the password is another.</summary>
    private bool ReadPfx(byte[] file, string password)
    {
        const int WrongPassword = unchecked((int)0x80070056);
        try
        {
            // Without the keys first: one of SM2 could not be loaded, and would look like damage.
            var withoutKeys = new Pkcs12LoaderLimits { IgnorePrivateKeys = true };
            foreach (var it in X509CertificateLoader.LoadPkcs12Collection(file, password, loaderLimits: withoutKeys))
            {
                ReadBlock("CERTIFICATE", Convert.ToBase64String(it.RawData));
            }

            foreach (
                var it in X509CertificateLoader.LoadPkcs12Collection(file, password, X509KeyStorageFlags.Exportable)
            )
            {
                using var key = it.GetRSAPrivateKey() ?? (AsymmetricAlgorithm?)it.GetECDsaPrivateKey();
                if (key is not null)
                {
                    Keep(key);
                }
            }
        }
        catch (CryptographicException fault) when (fault.HResult == WrongPassword)
        {
            return false;
        }
        catch (Exception fault) when (fault is CryptographicException or NotSupportedException)
        {
            Obstacle ??= HttpsRefusals.Damaged;
        }

        return true;
    }

    private bool ReadKey(Action<AsymmetricAlgorithm> import) =>
        ReadKey(RSA.Create, import) || ReadKey(ECDsa.Create, import);

    private bool ReadKey(Func<AsymmetricAlgorithm> create, Action<AsymmetricAlgorithm> import)
    {
        try
        {
            using var key = create();
            import(key);
            Keep(key);
            return true;
        }
        catch (Exception fault) when (fault is CryptographicException or ArgumentException or NotSupportedException)
        {
            return false;
        }
    }

    private void Keep(AsymmetricAlgorithm key) =>
        _keys.Add((key.ExportSubjectPublicKeyInfo(), key.ExportPkcs8PrivateKeyPem()));

    private static string TextOf(byte[] file)
    {
        using var reader = new StreamReader(new MemoryStream(file), detectEncodingFromByteOrderMarks: true);
        return reader.ReadToEnd();
    }

    /// <summary>Laxer than RFC 7468: files are joined without a line break, and one that is cut off has to be noticed.</summary>
    private static Regex PemBlock =>
        field ??= Regexes.Compile(
            @"-----BEGIN\s(?<label>CERTIFICATE|(RSA |EC |SM2 |ENCRYPTED )?PRIVATE KEY)-----(?<body>.*?)(?=-----|\z)",
            RegexOptions.Singleline | RegexOptions.ExplicitCapture
        );
}
