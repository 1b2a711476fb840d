using System.Collections.Concurrent;
using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text.Json;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Grains.Dues;

/// <summary>The contract of one set of books with one provider.</summary>
public sealed class Merchant
{
    /// <summary>The committee's id.</summary>
    public string Books { get; set; } = "";
    public PayChannel Channel { get; set; }
    public Uri? Gateway { get; set; }
    public string Id { get; set; } = "";
    public string App { get; set; } = "";

    /// <summary>微信支付: the serial number of the merchant's certificate.</summary>
    public string Serial { get; set; } = "";

    /// <summary>The merchant's RSA key, as PEM.</summary>
    public string PrivateKey { get; set; } = "";

    /// <summary>The provider's public RSA key or certificate, as PEM.</summary>
    public string ProviderKey { get; set; } = "";

    /// <summary>
    /// 微信支付: the id of <see cref="ProviderKey"/>. It tells the provider which of its keys to sign with.
    /// </summary>
    public string ProviderSerial { get; set; } = "";

    /// <summary>微信支付: the APIv3 key. The wallet: the HMAC key.</summary>
    public string Secret { get; set; } = "";
}

/// <summary>Keys come from the hub's settings, so neither the database nor any route holds one.</summary>
[Section("Payments", Applies.OnServer)]
public sealed class PaymentOptions : IChannelSettings
{
    public List<Merchant> Merchants { get; } = [];

    /// <summary>Where <c>hub simulate</c> runs. Books without a merchant then take simulated money.</summary>
    public Uri? Simulator { get; set; }

    IEnumerable<string> IChannelSettings.Faults(string name) =>
        Merchants
            .SelectMany(
                (it, nth) =>
                    SettingFaults.Missing(
                        $"{name}:{nameof(Merchants)}:{nth}",
                        (nameof(it.Books), it.Books.Length > 0),
                        (nameof(it.Channel), it.Channel < PayChannel.Cash),
                        (nameof(it.Gateway), it.Gateway is { IsAbsoluteUri: true }),
                        (nameof(it.Id), it.Id.Length > 0),
                        (nameof(it.App), it.Channel == PayChannel.Wallet || it.App.Length > 0),
                        (nameof(it.Serial), it.Channel != PayChannel.WeChat || it.Serial.Length > 0),
                        (nameof(it.Secret), it.Channel == PayChannel.Alipay || it.Secret.Length > 0),
                        (
                            nameof(it.PrivateKey),
                            it.Channel == PayChannel.Wallet || PemEncoding.TryFind(it.PrivateKey, out _)
                        ),
                        (
                            nameof(it.ProviderKey),
                            it.Channel == PayChannel.Wallet || PemEncoding.TryFind(it.ProviderKey, out _)
                        )
                    )
            )
            .Concat(
                Merchants
                    .CountBy(static it => (it.Channel, it.Id))
                    .Where(static it => it.Value > 1)
                    .Select(it =>
                        $"{name}: the merchant {it.Key.Id} is set twice, so its statement would be booked twice"
                    )
            );
}

/// <summary>Finds the provider for a set of books and a channel.</summary>
public sealed partial class Merchants(
    IOptions<PaymentOptions> options,
    RestoreHold hold,
    TimeProvider clock,
    ILogger<Merchants> logger
) : IFeature, IDisposable
{
    /// <summary>The simulator marks everything it sends with this header.</summary>
    public const string SimulatedHeader = "X-Simulated";
    internal static readonly PayChannel[] Channels = [PayChannel.WeChat, PayChannel.Alipay, PayChannel.Wallet];
    private const int StatementBytesMost = 256 << 20;

    private readonly HttpClient _http = CreateClient();
    private readonly ConcurrentDictionary<(string, PayChannel), IPaymentProvider> _providers = new();

    public bool IsSimulated(string books) =>
        options.Value.Simulator is not null && !options.Value.Merchants.Exists(it => it.Books == books);

    /// <summary>Empty for books that take cash only.</summary>
    public PayChannel[] ChannelsOf(string books) =>
        IsSimulated(books)
            ? Channels
            :
            [
                .. options
                    .Value.Merchants.Where(it => it.Books == books)
                    .Select(static it => it.Channel)
                    .Distinct()
                    .Order(),
            ];

    /// <summary>
    /// Returns the default value where the call has no answer that can be trusted. The provider may still have acted on
    /// it.
    /// </summary>
    public async Task<T?> Call<T>(string books, PayChannel channel, Func<IPaymentProvider, Task<T>> call)
    {
        if (await hold.IsOn())
        {
            return default;
        }

        try
        {
            return await call(
                _providers.GetValueOrDefault((books, channel))
                    ?? (_providers[(books, channel)] = await Connect(books, channel))
            );
        }
        catch (Exception fault)
            when (fault
                    is ProviderException
                        or HttpRequestException
                        or OperationCanceledException
                        or IOException
                        or InvalidDataException
                        or JsonException
                        or FormatException
                        or CryptographicException
                        or KeyNotFoundException
                        or InvalidOperationException
                        or ArgumentException
            )
        {
            LogFailed(channel, fault is ProviderException ? fault.Message : fault.GetType().Name);
            if (IsSimulated(books))
            {
                // A simulator that was restarted has new keys.
                _providers.TryRemove((books, channel), out _);
            }

            return default;
        }
    }

    public void Dispose() => _http.Dispose();

    private async Task<IPaymentProvider> Connect(string books, PayChannel channel)
    {
        var merchant = IsSimulated(books)
            ? await _http.GetFromJsonAsync<Merchant>(new Uri(options.Value.Simulator!, $"/pay/merchants/{books}"))
            : options.Value.Merchants.Find(it => it.Books == books && it.Channel == channel);
        var link = new ProviderLink(
            merchant ?? throw new ProviderException("no merchant"),
            _http,
            clock,
            options.Value.Simulator is not null
        );
        return channel switch
        {
            PayChannel.WeChat => new WeChatPay(link, merchant),
            PayChannel.Alipay => new Alipay(link, merchant),
            _ => new WalletPay(link, merchant),
        };
    }

    private static HttpClient CreateClient()
    {
        var http = ProviderCalls.Create();
        http.MaxResponseContentBufferSize = StatementBytesMost;
        http.DefaultRequestHeaders.Add("User-Agent", "Hub");
        http.DefaultRequestHeaders.Add("Accept", "application/json");
        return http;
    }

    [LoggerMessage(
        Level = LogLevel.Information,
        Message = "An exchange with the payment provider {Channel} failed: {Reason}"
    )]
    private partial void LogFailed(PayChannel channel, string reason);
}
