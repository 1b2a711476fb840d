using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Fido2NetLib;
using Fido2NetLib.Objects;
using Microsoft.Extensions.DependencyInjection;
using Platform.Http;

namespace Platform.Organisation;

/// <summary>
/// WebAuthn for the host at which the hub is open. A challenge is made from a random secret that the database holds and spends,
/// so any web node can check the answer.
/// </summary>
internal sealed class Passkeys(HttpRequest request, string member)
{
    private readonly Fido2Configuration _site = new()
    {
        RPID = request.Host.Host,
        RPName = request.Host.Host,
        Origins = new HashSet<string> { $"{request.Scheme}://{request.Host.Value}" },
    };

    /// <summary>
    /// Browsers make passkeys for names only, not for IP addresses, and without https only for localhost. They make
    /// none after a warning of the certificate.
    /// </summary>
    public bool ArePossible =>
        Uri.CheckHostName(Host) == UriHostNameType.Dns
        && (request.IsHttps || Host == "localhost")
        && !(request.IsHttps && request.HttpContext.RequestServices.GetRequiredService<OwnHttps>().IsSelfMade(request));

    public string Host => request.Host.Host;

    /// <summary>What the browser needs to make one, as JSON.</summary>
    public string Offer(string secret, string name, IEnumerable<Passkey> held) => Creation(secret, name, held).ToJson();

    /// <summary>Null where the browser's answer does not hold.</summary>
    public Task<Passkey?> Accept(string secret, string? answer, string name, DateTimeOffset now) =>
        Try(async () =>
        {
            var made = await new Fido2(_site).MakeNewCredentialAsync(
                new MakeNewCredentialParams
                {
                    AttestationResponse = JsonSerializer.Deserialize<AuthenticatorAttestationRawResponse>(
                        answer ?? ""
                    )!,
                    OriginalOptions = Creation(secret, name, []),
                    // The database refuses one that somebody has.
                    IsCredentialIdUniqueToUserCallback = static (_, _) => Task.FromResult(true),
                }
            );
            return new Passkey(
                Base64Url.EncodeToString(made.Id),
                name,
                Host,
                now,
                Base64Url.EncodeToString(made.PublicKey),
                made.SignCount
            );
        });

    /// <summary>What the browser needs to use one, as JSON; null where none of them works at this host.</summary>
    public string? CreateChallenge(string secret, IReadOnlyList<Passkey> held) =>
        held.Any(key => key.Host == Host) ? Assertion(secret, held).ToJson() : null;

    /// <summary>The passkey that signed and its new count; null where the answer does not hold.</summary>
    public Task<Tuple<Passkey, long>?> Check(string secret, string answer, IReadOnlyList<Passkey> held) =>
        Try(async () =>
        {
            var signed = JsonSerializer.Deserialize<AuthenticatorAssertionRawResponse>(answer)!;
            var key = held.First(it => it.Host == Host && it.Id == Base64Url.EncodeToString(signed.RawId));
            var verdict = await new Fido2(_site).MakeAssertionAsync(
                new MakeAssertionParams
                {
                    AssertionResponse = signed,
                    OriginalOptions = Assertion(secret, held),
                    StoredPublicKey = Base64Url.DecodeFromChars(key.PublicKey),
                    StoredSignatureCounter = (uint)key.Counter,
                    IsUserHandleOwnerOfCredentialIdCallback = (input, _) =>
                        Task.FromResult(input.UserHandle.AsSpan().SequenceEqual(Encoding.UTF8.GetBytes(member))),
                }
            );
            return Tuple.Create(key, (long)verdict.SignCount);
        });

    private CredentialCreateOptions Creation(string secret, string name, IEnumerable<Passkey> held)
    {
        var options = new Fido2(_site).RequestNewCredential(
            new RequestNewCredentialParams
            {
                User = new Fido2User
                {
                    Id = Encoding.UTF8.GetBytes(member),
                    Name = name,
                    DisplayName = name,
                },
                ExcludeCredentials = Named(held),
                AuthenticatorSelection = new AuthenticatorSelection
                {
                    ResidentKey = ResidentKeyRequirement.Preferred,
                    UserVerification = UserVerificationRequirement.Preferred,
                },
            }
        );
        options.Challenge = Challenge(secret);
        return options;
    }

    private AssertionOptions Assertion(string secret, IEnumerable<Passkey> held) =>
        AssertionOptions.Create(_site, Challenge(secret), Named(held), UserVerificationRequirement.Preferred, null);

    private PublicKeyCredentialDescriptor[] Named(IEnumerable<Passkey> held) =>
        [
            .. held.Where(key => key.Host == Host)
                .Select(static key => new PublicKeyCredentialDescriptor(Base64Url.DecodeFromChars(key.Id))),
        ];

    private static byte[] Challenge(string secret) => SHA256.HashData(Encoding.UTF8.GetBytes($"passkey {secret}"));

    // The answer comes from anybody, and the library throws all kinds of faults at one that is malformed. Nothing in here reads or writes anything.
    private static async Task<T?> Try<T>(Func<Task<T>> check)
        where T : class
    {
        try
        {
            return await check();
        }
        catch (Exception)
        {
            return null;
        }
    }
}
