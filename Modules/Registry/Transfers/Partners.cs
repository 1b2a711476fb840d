using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Serialization;
using Microsoft.Extensions.Options;

namespace Modules.Registry;

/// <summary>Another installation, with which this one exchanges transfer letters.</summary>
/// <param name="Id">The fingerprint of its key.</param>
[method: ExplicitConstructor]
public sealed record Partner(string Id, string Name, string Url, [property: JsonIgnore] string PublicKey);

/// <param name="Card">What the other installation's operator pastes: this one's name, address and public key.</param>
/// <param name="Fingerprint">To be compared by phone.</param>
public sealed record PartnersView(string Card, string Fingerprint, IReadOnlyList<Partner> Partners);

public sealed record AddPartner(string? Card);

/// <summary>
/// Signs what this installation says to another, and checks what another has said (ECDSA P-256). The two never call each other:
/// people carry the text, as a QR code or pasted.
/// </summary>
public sealed class Partners(
    HubDatabase database,
    CommandRunner commands,
    IOptions<InboxOptions> hub,
    TimeProvider clock
) : IFeature
{
    /// <summary>What fits into a QR code.</summary>
    private const int MaxText = 2_300;
    private const int FingerprintBytes = 16;

    // Chinese stays unescaped, which halves the QR code.
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        RespectNullableAnnotations = true,
        Converters = { new JsonStringEnumConverter(allowIntegerValues: false) },
    };

    public Task<IReadOnlyList<Partner>> All() =>
        database.Query<Partner>($"select id, name, url, public_key from partner order by name, id");

    public async Task<PartnersView> Read()
    {
        var name = await database.First<string>(
            $"select name from node where parent is null and substr(id, 1, 2) = 'b-' order by created_at limit 1"
        );
        var key = (await Key()).Public;
        return new PartnersView(
            Encode(new OwnCard(name ?? hub.Value.Url.Host, hub.Value.Url.GetLeftPart(UriPartial.Authority), key)),
            IdOf(key),
            await All()
        );
    }

    public async Task<Refusal?> Add(Operator caller, AddPartner request)
    {
        if (
            Decode<OwnCard>(request.Card?.Trim()) is not { Name: not null, Key: not null } card
            || !IsKey(card.Key)
            || card.Key == (await Key()).Public
            || !Uri.TryCreate(card.Url, UriKind.Absolute, out var url)
            || url is not { Scheme: "https" or "http", UserInfo: "" }
            || PlainText.Clean(card.Name) is var name
                && PlainText.CodePoints(name) is 0 or > TransferLimits.PlaceCodePoints
        )
        {
            return TransferRefusals.PartnerCard;
        }

        return await commands.Run(
            new Changes()
                .Audit(PartnerActions.Add, IdOf(card.Key), url.Host)
                .Must(
                    $"""
                    insert into partner (id, name, url, public_key, at)
                    values ({IdOf(card.Key)}, {name}, {url.GetLeftPart(UriPartial.Authority)}, {card.Key},
                        {clock.Now()})
                    on conflict (id) do update set name = excluded.name, url = excluded.url
                    """
                ),
            caller.Id
        );
    }

    public Task<Refusal?> Remove(Operator caller, string id) =>
        commands.Run(
            new Changes().May($"delete from partner where id = {id}").Audit(PartnerActions.Remove, id),
            caller.Id
        );

    /// <summary>A link that opens the message at the partner. It follows the #, so no server's log gets it.</summary>
    public async Task<string> Sign(Partner to, LetterMessage message)
    {
        var body = Encode(message with { From = IdOf((await Key()).Public), To = to.Id });
        return $"{to.Url}/org/letter#{body}.{Base64Url.EncodeToString(await Signature(body))}";
    }

    /// <summary>Signs a JSON text. That can never pass for a letter, which is signed as base64url.</summary>
    public async Task<string> Sign(string json) => Convert.ToBase64String(await Signature(json));

    /// <summary>This installation's public key if the signature is its own; otherwise null.</summary>
    public async Task<string?> KeyOf(string json, string signature)
    {
        var own = (await Key()).Public;
        return Verifies(own, json, Convert.FromBase64String(signature)) ? own : null;
    }

    /// <summary>Takes a link, or what follows its #.</summary>
    internal async Task<(Refusal? Refusal, Partner From, LetterMessage Message)> Verify(string? text)
    {
        if (
            text?.Trim().Split('#')[^1].Split('.') is not [var body, var signature]
            || Decode<LetterMessage>(body) is not { } message
            || !Base64Url.IsValid(signature)
        )
        {
            return (TransferRefusals.LetterForged, null!, null!);
        }

        if ((await All()).FirstOrDefault(it => it.Id == message.From) is not { } from)
        {
            return (TransferRefusals.LetterStranger, null!, null!);
        }

        var refusal =
            !Verifies(from.PublicKey, body, Base64Url.DecodeFromChars(signature)) ? TransferRefusals.LetterForged
            : message.To != IdOf((await Key()).Public) ? TransferRefusals.LetterElsewhere
            : null;
        return (refusal, from, message);
    }

    public static Sql ForgetKey => $"delete from letter_key";

    private async Task<byte[]> Signature(string text)
    {
        using var key = ECDsa.Create();
        key.ImportPkcs8PrivateKey(Convert.FromBase64String((await Key()).Secret), out _);
        return key.SignData(Encoding.UTF8.GetBytes(text), HashAlgorithmName.SHA256);
    }

    private static bool Verifies(string publicKey, string text, byte[] signature)
    {
        using var key = ECDsa.Create();
        key.ImportSubjectPublicKeyInfo(Convert.FromBase64String(publicKey), out _);
        return key.VerifyData(Encoding.UTF8.GetBytes(text), signature, HashAlgorithmName.SHA256);
    }

    private async Task<(string Public, string Secret)> Key()
    {
        if (await database.First<(string, string)?>($"select public_key, secret from letter_key") is { } stored)
        {
            return stored;
        }

        using var made = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        await database.Execute(
            $"""
            insert into letter_key (id, public_key, secret)
            values (1, {Convert.ToBase64String(made.ExportSubjectPublicKeyInfo())},
                {Convert.ToBase64String(made.ExportPkcs8PrivateKey())}) on conflict do nothing
            """
        );
        return await Key();
    }

    private static bool IsKey(string key)
    {
        try
        {
            using var read = ECDsa.Create();
            read.ImportSubjectPublicKeyInfo(Convert.FromBase64String(key), out _);
            return read.KeySize == 256;
        }
        catch (Exception fault) when (fault is FormatException or CryptographicException)
        {
            return false;
        }
    }

    private static string IdOf(string key) =>
        Convert.ToHexStringLower(SHA256.HashData(Convert.FromBase64String(key)), 0, FingerprintBytes);

    private static string Encode<T>(T value) =>
        Base64Url.EncodeToString(JsonSerializer.SerializeToUtf8Bytes(value, Json));

    private static T? Decode<T>(string? text)
        where T : class
    {
        try
        {
            return text is { Length: <= MaxText }
                ? JsonSerializer.Deserialize<T>(Base64Url.DecodeFromChars(text), Json)
                : null;
        }
        catch (Exception fault) when (fault is FormatException or JsonException)
        {
            return null;
        }
    }

    private sealed record OwnCard(string? Name, string? Url, string? Key);
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
internal static class PartnerActions
{
    public const string Add = "partner.add";
    public const string Remove = "partner.remove";
}
