using System.Collections.Concurrent;
using System.Net.Http.Json;
using Microsoft.Extensions.Options;

namespace Modules.Dues;

/// <summary>What a merchant is called for. Each purpose fails and recovers by itself.</summary>
internal sealed record Purpose(string Key, string Zh, string En)
{
    public static readonly Purpose Settings = new("settings", "设置", "settings");
    public static readonly Purpose OpenId = new("openid", "网页授权", "网页授权");
    public static readonly Purpose Query = new("query", "查单", "queries");
    public static readonly Purpose Callback = new("callback", "支付通知", "callbacks");
    public static readonly Purpose Refund = new("refund", "退款", "refunds");
    public static readonly Purpose Statement = new("statement", "对账单", "statements");

    public static Purpose Order(PayProduct product) =>
        new($"order/{product}", $"下单（{product}）", $"orders ({product})");
}

/// <summary>Finds the provider for a set of books and a channel, and brings its errors to operators.</summary>
public sealed class Merchants(
    IOptions<PaymentOptions> options,
    RestoreHold hold,
    ProviderErrors errors,
    TimeProvider clock
) : IFeature, IDisposable
{
    /// <summary>The simulator marks everything it sends with this header.</summary>
    public const string SimulatedHeader = "X-Simulated";
    internal static readonly PayChannel[] Channels = [PayChannel.WeChat, PayChannel.Alipay, PayChannel.Wallet];

    private readonly HttpClient _http = ProviderLink.CreateClient();
    private readonly ConcurrentDictionary<(string, PayChannel), IPaymentProvider> _providers = new();

    public bool IsSimulated(string books) =>
        options.Value.Simulator is not null && !options.Value.Merchants.Exists(merchant => merchant.Books == books);

    /// <summary>Empty for books that take cash only.</summary>
    public PayChannel[] ChannelsOf(string books) =>
        IsSimulated(books) ? Channels : Array.FindAll(Channels, channel => Configured(books, channel) is not null);

    public void Dispose() => _http.Dispose();

    /// <summary>Returns an error where the call has no answer that can be trusted. The provider may still have acted on it.</summary>
    internal async Task<(T? Answer, ProviderError? Error)> Call<T>(
        string books,
        PayChannel channel,
        Purpose purpose,
        Func<IPaymentProvider, Task<T>> call
    )
    {
        if (await hold.IsOn())
        {
            return (default, ProviderError.Outage(nameof(RestoreHold)));
        }

        var (answer, error) = await ProviderLink.Try(Run);
        // A simulator that was restarted has new keys.
        if (error is { Kind: ProviderErrorKind.Lasting } && IsSimulated(books))
        {
            _providers.TryRemove((books, channel), out _);
            (answer, error) = await ProviderLink.Try(Run);
        }

        // Anybody can send a callback, so only one that the provider has signed may raise a trouble.
        if (error is not null && purpose == Purpose.Callback && error != PaymentErrors.Secret)
        {
            error = error with { Kind = ProviderErrorKind.Individual };
        }

        var use = UseOf(books, channel, purpose);
        await (error is null ? errors.Works(use) : errors.Note(use, error));
        return (answer, error);

        async Task<T> Run() =>
            await call(
                _providers.GetValueOrDefault((books, channel))
                    ?? (_providers[(books, channel)] = await Connect(books, channel))
            );
    }

    internal static (string Zh, string En) NameOf(PayChannel channel) =>
        channel switch
        {
            PayChannel.WeChat => ("微信支付", "WeChat Pay"),
            PayChannel.Alipay => ("支付宝", "Alipay"),
            _ => ("企业钱包", "Wallet"),
        };

    private Merchant? Configured(string books, PayChannel channel) =>
        options.Value.Merchants.Find(merchant => merchant.Books == books && merchant.Channel == channel);

    private ProviderUse UseOf(string books, PayChannel channel, Purpose purpose)
    {
        var (zh, en) = NameOf(channel);
        var merchant = Configured(books, channel)?.Id ?? books;
        return new ProviderUse(
            $"{channel}/{books}/{purpose.Key}",
            $"{zh}商户 {merchant} 的{purpose.Zh}",
            $"{en} merchant {merchant}, {purpose.En}"
        );
    }

    private async Task<IPaymentProvider> Connect(string books, PayChannel channel)
    {
        var simulator = options.Value.Simulator;
        var merchant = (
            IsSimulated(books)
                ? await _http.GetFromJsonAsync<Merchant>(new Uri(simulator!, $"/pay/merchants/{books}"))
                : Configured(books, channel)
        ) ?? throw new ProviderException(PaymentErrors.NoMerchant);
        // The simulator gives one merchant for all three providers.
        merchant.Channel = channel;
        return new ProviderLink(merchant, _http, clock, acceptsSimulator: simulator is not null).Provider();
    }
}
