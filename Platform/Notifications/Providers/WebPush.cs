using System.Buffers.Text;
using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Net;
using System.Net.Http.Headers;
using System.Security.Cryptography;
using System.Text;
using System.Text.Encodings.Web;
using System.Text.Json;
using Lib.Net.Http.WebPush;
using Lib.Net.Http.WebPush.Authentication;
using Microsoft.Extensions.Options;
using Platform.Organisation;

namespace Platform.Notifications;

/// <summary>A browser that shows messages, as it describes itself.</summary>
/// <param name="Endpoint">The address that the browser's push service gave it.</param>
/// <param name="P256dh">Its public key.</param>
/// <param name="Auth">Its secret.</param>
[method: ExplicitConstructor]
public sealed record PushBrowser(string? Endpoint, string? P256dh, string? Auth);

/// <summary>
/// Messages that a browser shows while no page is open. An address here is the member, who may have several browsers: one
/// that shows the message is enough. Their services read nothing of it.
/// </summary>
public sealed class WebPush(
    HubDatabase database,
    CommandRunner commands,
    Outside outside,
    IOptions<InboxOptions> hub,
    RestoreHold hold,
    TimeProvider clock,
    ProviderErrors errors
) : IChannel, IFeature, IDisposable
{
    private const int MaxBrowsers = 10;
    private const int Beside = 16;

    /// <summary>
    /// Of a crowd, each of those beside each other takes about so long: sealing thousands of messages at once would
    /// slow the rooms down.
    /// </summary>
    private const int PaceMs = 200;
    private const int PointBytes = 65;
    private const int SecretBytes = 16;
    private const int TopicBytes = 24;

    /// <summary>Push services take 3 KB, the link included.</summary>
    private const int TextBytes = 2_000;
    private static readonly JsonSerializerOptions Plain = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };
    private static readonly ProviderUse Use = new("WebPush", "浏览器推送", "Web push");
    private static readonly TimeSpan Again = TimeSpan.FromMinutes(1);

    /// <summary>However long a service asks to be left alone.</summary>
    private static readonly TimeSpan MaxAway = TimeSpan.FromHours(1);

    /// <summary>So many people's browsers in a row have to fail before it is the service that does.</summary>
    private const int MaxSilent = 3;

    /// <summary>Until when a push service is left alone, by its address with the port.</summary>
    private readonly ConcurrentDictionary<string, DateTimeOffset> _away = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Whose browsers a service has failed since it last took a message.</summary>
    private readonly ConcurrentDictionary<string, ImmutableHashSet<string>> _failed = new(
        StringComparer.OrdinalIgnoreCase
    );
    private readonly PushServiceClient _service = new(outside.Http) { AutoRetryAfter = false };
    private VapidAuthentication? _hub;

    public DeliveryChannel Way => DeliveryChannel.WebPush;

    /// <summary>Nothing is called before somebody asks for it in their browser.</summary>
    public bool IsOn => true;

    public int AtOnce => 500;

    /// <summary>By this key browsers know whose messages to take.</summary>
    public async Task<string> Key() => (await Hub()).PublicKey;

    /// <summary>From now on this browser shows the member's messages, and nobody else's.</summary>
    public async Task<Refusal?> Add(string member, PushBrowser browser)
    {
        if (!IsSound(browser))
        {
            return CommonRefusals.Invalid;
        }

        return await commands.Run(
            new Changes()
                // Whose only browser it was has none now.
                .May(
                    $"""
                    delete from contact where channel = {Way} and member <> {member} and member in (select member
                        from push_browser where endpoint = {browser.Endpoint})
                        and not exists (select 1 from push_browser o where o.member = contact.member
                            and o.endpoint <> {browser.Endpoint})
                    """
                )
                .Must(
                    $"""
                    insert into push_browser (endpoint, member, p256dh, auth, at)
                        values ({browser.Endpoint}, {member}, {browser.P256dh}, {browser.Auth}, {clock.Now()})
                    on conflict (endpoint) do update set member = excluded.member, p256dh = excluded.p256dh,
                        auth = excluded.auth, at = excluded.at
                    """
                )
                .May(
                    $"""
                    delete from push_browser where member = {member} and endpoint not in (
                        select endpoint from push_browser where member = {member}
                            order by at desc, endpoint limit {MaxBrowsers})
                    """
                )
                .May(
                    $"insert into contact (channel, address, member) values ({Way}, {member}, {member}) on conflict do nothing"
                )
                .Audit(AccountActions.Link, member, Way.ToString()),
            member
        );
    }

    public async Task<Delivery> Send(IReadOnlyCollection<string> addresses, MessageCard card)
    {
        if (await hold.IsOn())
        {
            return Delivery.Held(addresses);
        }

        var known = await Hub();
        var browsers = (
            await database.Query<Owned>(
                $"select member, endpoint, p256dh, auth from push_browser where member in {addresses}"
            )
        ).ToLookup(static browser => browser.Member);
        var missed = new ConcurrentDictionary<string, Miss>(StringComparer.OrdinalIgnoreCase);
        await Parallel.ForEachAsync(
            addresses,
            new ParallelOptions { MaxDegreeOfParallelism = Beside },
            async (member, _) =>
            {
                var pace =
                    addresses.Count > Beside
                        ? Task.Delay(Random.Shared.Next(PaceMs / 2, PaceMs * 3 / 2), CancellationToken.None)
                        : Task.CompletedTask;
                // Side by side: somebody with ten browsers that hang keeps nobody waiting for longer than one.
                var fates = await Task.WhenAll(browsers[member].Select(browser => Show(browser, card, known)));
                if (!fates.Contains(null))
                {
                    missed[member] = fates.Max() ?? Miss.Refused;
                }

                await pace;
            }
        );
        return new Delivery(missed, clock.Now() + Again);
    }

    /// <summary>Sends one message to a browser that is not kept. Null: it was sent.</summary>
    public async Task<Miss?> Try(PushBrowser browser, MessageCard card) =>
        await hold.IsOn() ? Miss.Away
        : IsSound(browser)
            ? await Show(new Owned("", browser.Endpoint!, browser.P256dh!, browser.Auth!), card, await Hub())
        : Miss.Refused;

    public void Dispose() => _hub?.Dispose();

    /// <summary>Without its keys, the hub can reach none of the browsers.</summary>
    public static Sql[] ForgetAll()
    {
        Sql key = $"delete from push_key";
        Sql browsers = $"delete from push_browser";
        Sql contacts = $"delete from contact where channel = {DeliveryChannel.WebPush}";
        return [key, browsers, contacts];
    }

    private async Task<Miss?> Show(Owned browser, MessageCard card, VapidAuthentication known)
    {
        var subscription = new PushSubscription { Endpoint = browser.Endpoint };
        subscription.SetKey(PushEncryptionKeyName.P256DH, browser.P256dh);
        subscription.SetKey(PushEncryptionKeyName.Auth, browser.Auth);
        var message = new PushMessage(
            JsonSerializer.Serialize(new { text = MessageCard.Cut(card.Text, TextBytes), path = card.Path }, Plain)
        )
        {
            // A newer one about the same gathering takes its place; after its end it is not shown at all.
            Topic = TopicOf(card.Path),
            TimeToLive = Math.Max(0, (int)(card.Until - clock.Now()).TotalSeconds),
            Urgency = PushMessageUrgency.High,
        };
        var service = new Uri(browser.Endpoint).GetLeftPart(UriPartial.Authority);
        if (_away.TryGetValue(service, out var until) && clock.Now() < until)
        {
            return Miss.Away;
        }

        try
        {
            await _service.RequestPushMessageDeliveryAsync(subscription, message, known);
            _failed.TryRemove(service, out _);
            await errors.Works(Use);
            return null;
        }
        catch (PushServiceClientException gone) when (gone.StatusCode is HttpStatusCode.NotFound or HttpStatusCode.Gone)
        {
            await database.Execute($"delete from push_browser where endpoint = {browser.Endpoint}");
            await database.Execute(
                $"""
                delete from contact where channel = {Way} and member = {browser.Member} and not exists (select 1
                    from push_browser where member = {browser.Member})
                """
            );
            return Miss.Refused;
        }
        catch (CryptographicException)
        {
            return Miss.Refused;
        }
        catch (PushServiceClientException refused)
        {
            await errors.Note(Use, Refusal(service, $"HTTP {(int)refused.StatusCode}"));
            if (
                refused.StatusCode is HttpStatusCode.TooManyRequests or HttpStatusCode.ServiceUnavailable
                && Wait(refused.Headers?.RetryAfter) is { } wait
            )
            {
                _away[service] = clock.Now() + (wait < MaxAway ? wait : MaxAway);
                return Miss.Away;
            }

            if (refused.StatusCode is not (HttpStatusCode.TooManyRequests or >= HttpStatusCode.InternalServerError))
            {
                return Miss.Refused;
            }

            Fail(service, browser.Member);
            return Miss.Away;
        }
        catch (Exception fault) when (fault is HttpRequestException or OperationCanceledException)
        {
            await errors.Note(Use, Refusal(service, ProviderError.Unanswered(fault).Code));
            Fail(service, browser.Member);
            return ProviderCalls.IsUnsent(fault) ? Miss.Away : Miss.Unsure;
        }
    }

    /// <summary>RFC 8030 allows 32 characters of base64url. A hash also keeps the place from the push service.</summary>
    private static string TopicOf(string path) =>
        Base64Url.EncodeToString(SHA256.HashData(Encoding.UTF8.GetBytes(path)).AsSpan(0, TopicBytes));

    /// <summary>Members name these addresses, so no answer from one of them may alarm operators.</summary>
    private static ProviderError Refusal(string service, string code) =>
        new(
            ProviderErrorKind.Individual,
            code,
            $"推送服务 {service} 没有收下消息。有别的渠道的人会改走别的渠道。",
            $"The push service {service} did not take a message. People who have another channel are called there."
        );

    private bool IsSound(PushBrowser browser) =>
        outside.ReadUsual(browser.Endpoint) is not null && IsPoint(browser.P256dh) && IsKey(browser.Auth, SecretBytes);

    private TimeSpan? Wait(RetryConditionHeaderValue? after) => after?.Delta ?? (after?.Date - clock.Now());

    /// <summary>
    /// Members name these addresses, so what fails for one says nothing of the others. Google's service, though, cannot be
    /// reached from everywhere: thousands must not wait for it ten seconds each.
    /// </summary>
    private void Fail(string service, string member)
    {
        if (_failed.AddOrUpdate(service, [member], (_, others) => others.Add(member)).Count >= MaxSilent)
        {
            _away[service] = clock.Now() + Again;
            _failed.TryRemove(service, out _);
        }
    }

    /// <summary>Made once. Browsers bind themselves to it, so a new pair would end them all.</summary>
    private async Task<VapidAuthentication> Hub()
    {
        if (_hub is not null)
        {
            return _hub;
        }

        using var made = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var pair = made.ExportParameters(includePrivateParameters: true);
        byte[] point = [4, .. pair.Q.X!, .. pair.Q.Y!];
        await database.Execute(
            $"""
            insert into push_key (id, public_key, private_key)
            values (1, {Base64Url.EncodeToString(point)}, {Base64Url.EncodeToString(pair.D)}) on conflict do nothing
            """
        );
        var (publicKey, privateKey) = await database.First<(string, string)>(
            $"select public_key, private_key from push_key"
        );
        return _hub = new VapidAuthentication(publicKey, privateKey)
        {
            Subject = hub.Value.Url.Scheme == "https" ? hub.Value.Url.AbsoluteUri : "mailto:hub@example.invalid",
            TokenCache = new Tokens(clock),
        };
    }

    /// <summary>Nothing can be sealed for a point that is not on the curve.</summary>
    private static bool IsPoint(string? text)
    {
        if (!IsKey(text, PointBytes) || Base64Url.DecodeFromChars(text) is not [4, ..] point)
        {
            return false;
        }

        try
        {
            using var key = ECDiffieHellman.Create(
                new ECParameters
                {
                    Curve = ECCurve.NamedCurves.nistP256,
                    Q = new ECPoint { X = point[1..33], Y = point[33..] },
                }
            );
            return true;
        }
        catch (CryptographicException)
        {
            return false;
        }
    }

    private static bool IsKey(string? text, int bytes) =>
        text is not null && Base64Url.IsValid(text, out var length) && length == bytes;

    /// <summary>One token a push service: thousands of messages need no more.</summary>
    private sealed class Tokens(TimeProvider clock) : IVapidTokenCache
    {
        private readonly ConcurrentDictionary<string, (DateTimeOffset Ends, string Token)> _all = new(
            StringComparer.Ordinal
        );

        public string? Get(string audience) =>
            _all.TryGetValue(audience, out var kept) && kept.Ends > clock.Now().AddMinutes(1) ? kept.Token : null;

        public void Put(string audience, DateTimeOffset expiration, string token) =>
            _all[audience] = (expiration, token);
    }

    [method: ExplicitConstructor]
    private sealed record Owned(string Member, string Endpoint, string P256dh, string Auth);
}
