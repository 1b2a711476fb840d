using System.Buffers.Text;
using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http;
using Platform.Core;
using Platform.Notifications;

namespace Demo.Simulate;

/// <summary>
/// A push service, and the browsers behind it: they read what was sealed for them. It takes only a hub that signs its calls,
/// and shows nothing whose time is over.
/// </summary>
internal sealed class WebPushPlayed : IDisposable
{
    public const string Path = "/push";
    private const int MaxBytes = 3 << 10;
    private const int KeyBytes = 65;
    private const int Header = 16 + 4 + 1;
    private const int Tag = 16;
    private readonly ECDiffieHellman _browser = ECDiffieHellman.Create(ECCurve.NamedCurves.nistP256);
    private readonly byte[] _auth = RandomNumberGenerator.GetBytes(16);

    /// <summary>Time to live and topic of each message.</summary>
    public List<(int Seconds, string Topic)> Told { get; } = [];

    /// <summary>Somebody's browser, as it would describe itself to the hub.</summary>
    public PushBrowser Browser(string origin, string user) =>
        new($"{origin}{Path}/{user}", Base64Url.EncodeToString(Point(_browser)), Base64Url.EncodeToString(_auth));

    public void Map(WebApplication app, Simulator phones) =>
        app.MapPost($"{Path}/{{user}}", async (string user, HttpRequest request) =>
        {
            using var body = new MemoryStream();
            await request.Body.CopyToAsync(body);
            return phones.Take(() =>
            {
                if (phones.IsGone(DeliveryChannel.WebPush, user))
                {
                    return Results.StatusCode(StatusCodes.Status410Gone);
                }

                if (phones.Get(DeliveryChannel.WebPush).Busy)
                {
                    request.HttpContext.Response.Headers.RetryAfter = "60";
                    return Results.StatusCode(StatusCodes.Status429TooManyRequests);
                }

                if (!IsSigned(request))
                {
                    return Results.StatusCode(StatusCodes.Status403Forbidden);
                }

                if (!IsTopic(request.Headers["Topic"].ToString()))
                {
                    return Results.BadRequest(new { reason = "BadWebPushTopic" });
                }

                var seconds = int.Parse(request.Headers["TTL"].ToString(), CultureInfo.InvariantCulture);
                Told.Add((seconds, request.Headers["Topic"].ToString()));
                if (body.Length > MaxBytes)
                {
                    return Results.StatusCode(StatusCodes.Status413PayloadTooLarge);
                }

                var message = JsonNode.Parse(Open(body.ToArray()))!;
                var (text, path) = ((string)message["text"]!, (string)message["path"]!);
                // A browser shows one message a place.
                if (
                    seconds > 0
                    && !phones
                        .On(DeliveryChannel.WebPush, user, DateTimeOffset.MinValue)
                        .Exists(rung => rung.Title == text && rung.Url == path)
                )
                {
                    phones.Ring(DeliveryChannel.WebPush, user, text, path);
                }

                return Results.Created();
            });
        });

    public void Dispose() => _browser.Dispose();

    /// <summary>
    /// RFC 8030, section 5.4: at most 32 characters of base64url. Apple decodes it, and so also refuses a length that
    /// Base64 cannot have (measured in AltanS/collie#90).
    /// </summary>
    private static bool IsTopic(string topic) =>
        topic.Length <= 32
        && topic.Length % 4 != 1
        && topic.All(static sign => char.IsAsciiLetterOrDigit(sign) || sign is '-' or '_');

    /// <summary>RFC 8292: a token for this service, signed by the key that goes with it.</summary>
    private static bool IsSigned(HttpRequest request)
    {
        var parts = request
            .Headers.Authorization.ToString()["vapid ".Length..]
            .Split(',', StringSplitOptions.TrimEntries)
            .ToDictionary(static part => part[..1], static part => part[2..]);
        var key = Base64Url.DecodeFromChars(parts["k"]);
        using var hub = ECDsa.Create(
            new ECParameters
            {
                Curve = ECCurve.NamedCurves.nistP256,
                Q = new ECPoint { X = key[1..33], Y = key[33..] },
            }
        );
        var token = parts["t"].Split('.');
        return hub.VerifyData(
                Encoding.ASCII.GetBytes($"{token[0]}.{token[1]}"),
                Base64Url.DecodeFromChars(token[2]),
                HashAlgorithmName.SHA256
            )
            && new Uri((string)JsonNode.Parse(Base64Url.DecodeFromChars(token[1]))!["aud"]!).Host == request.Host.Host;
    }

    /// <summary>RFC 8291.</summary>
    private byte[] Open(byte[] body)
    {
        var (salt, sender, sealedText) = (body[..16], body[Header..(Header + KeyBytes)], body[(Header + KeyBytes)..]);
        using var theirs = ECDiffieHellman.Create(
            new ECParameters
            {
                Curve = ECCurve.NamedCurves.nistP256,
                Q = new ECPoint { X = sender[1..33], Y = sender[33..] },
            }
        );
        var shared = _browser.DeriveRawSecretAgreement(theirs.PublicKey);
        var secret = HKDF.DeriveKey(
            HashAlgorithmName.SHA256,
            shared,
            32,
            _auth,
            [.. "WebPush: info\0"u8, .. Point(_browser), .. sender]
        );
        using var cipher = new AesGcm(
            HKDF.DeriveKey(HashAlgorithmName.SHA256, secret, 16, salt, [.. "Content-Encoding: aes128gcm\0"u8]),
            Tag
        );
        var text = new byte[sealedText.Length - Tag];
        cipher.Decrypt(
            HKDF.DeriveKey(HashAlgorithmName.SHA256, secret, 12, salt, [.. "Content-Encoding: nonce\0"u8]),
            sealedText.AsSpan(0, text.Length),
            sealedText.AsSpan(text.Length),
            text
        );
        // The text ends with a 2 and zeros.
        return text[..Array.LastIndexOf(text, (byte)2)];
    }

    private static byte[] Point(ECDiffieHellman pair) =>
        pair.ExportParameters(includePrivateParameters: false).Q is var q ? [4, .. q.X!, .. q.Y!] : [];
}
