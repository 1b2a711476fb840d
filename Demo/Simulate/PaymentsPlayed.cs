using System.Collections.Concurrent;
using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Modules.Dues;

namespace Demo.Simulate;

/// <summary>
/// The money side of all three providers: orders, refunds, statements and faults. Each format has its own file. Keys
/// are new at every start.
/// </summary>
internal sealed class PaymentsPlayed(TimeProvider clock)
{
    private static readonly TimeSpan China = TimeSpan.FromHours(8);
    private const string CashierPath = "/api/simulator";
    private const int FeePermille = 6;
    private static readonly TimeSpan Late = TimeSpan.FromSeconds(20);
    private static readonly HttpClient Http = new(new SocketsHttpHandler { UseProxy = false })
    {
        Timeout = TimeSpan.FromSeconds(5),
    };
    private static readonly JsonSerializerOptions Json = new(JsonSerializerOptions.Web)
    {
        Converters = { new JsonStringEnumConverter(JsonNamingPolicy.CamelCase) },
    };

    private readonly Lock _gate = new();
    private readonly Lazy<RSA> _providerKey = new(NewKey);
    private readonly Lazy<RSA> _merchantKey = new(NewKey);
    private readonly Lazy<X509Certificate2> _certificate = new(NewCertificate);
    private readonly ConcurrentDictionary<string, bool> _merchants = new();
    private PaymentFault[] _faults = [];
    private int? _ordersLeft;
    private bool _cashierAtHub;
    private CancellationToken _stopping;

    public ConcurrentDictionary<string, PlayedOrder> Orders { get; } = new();

    public string Secret { get; } = RandomNumberGenerator.GetHexString(32);

    public string AppSecret { get; } = RandomNumberGenerator.GetHexString(32, lowercase: true);

    /// <summary>微信支付's platform certificate. Its key differs from the public key that merchants are given.</summary>
    public X509Certificate2 Certificate => _certificate.Value;

    public FakeWeChatCashier WeChat => field ?? Interlocked.CompareExchange(ref field, new(this), null) ?? field;

    public DateTimeOffset Now => clock.GetUtcNow().ToOffset(China);

    /// <summary>Gives each new order faults of its own, for runs in which everything goes wrong at once.</summary>
    public Func<PaymentFault[]>? Draw { get; set; }

    public static string Origin(HttpRequest request) => $"{request.Scheme}://{request.Host}";

    public static async Task<string> BodyOf(HttpRequest request)
    {
        using var reader = new StreamReader(request.Body);
        return await reader.ReadToEndAsync();
    }

    /// <summary>What a cashier shows in place of the button.</summary>
    public static IResult Refuse(string text) =>
        Results.Content(
            $"""
            <!doctype html><html lang="zh-CN"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
            <link rel="icon" href="data:,"><title>模拟支付</title>
            <p role="alert" data-testid="provider-refusal">{text}</p>
            """,
            "text/html; charset=utf-8",
            statusCode: StatusCodes.Status403Forbidden
        );

    /// <summary>Sends the payer on to the page with the button.</summary>
    public static IResult Admit(HttpRequest request, string order, string? back = null) =>
        Results.Redirect(
            $"{request.PathBase}/pay?order={order}{(back is null ? "" : $"&redirect_url={WebUtility.UrlEncode(back)}")}"
        );

    public static bool IsInWeChat(HttpRequest request) =>
        request.Headers.UserAgent.ToString().Contains("MicroMessenger", StringComparison.Ordinal);

    /// <summary>Opens a link of 支付宝 as a payer does. Until then, 支付宝 knows nothing of the order.</summary>
    public static async Task Open(string link)
    {
        using var page = await Http.GetAsync(link);
        page.EnsureSuccessStatusCode();
    }

    public bool IsOn(PaymentFault fault) => _faults.Contains(fault);

    public bool Knows(string merchant) => _merchants.ContainsKey(merchant);

    /// <summary>Where the payer's pages are. In the demo it is a path at the hub.</summary>
    public string CashierOf(HttpRequest call) => _cashierAtHub ? CashierPath : Origin(call);

    /// <param name="orders">For so many new orders; null for all.</param>
    public void SetFaults(PaymentFault[] faults, int? orders = null)
    {
        lock (_gate)
        {
            (_faults, _ordersLeft) = (faults, orders);
        }
    }

    public void Map(WebApplication app)
    {
        _stopping = app.Lifetime.ApplicationStopping;
        var providers = app.MapGroup("")
            .AddEndpointFilter(
                (call, next) =>
                {
                    call.HttpContext.Response.Headers[Merchants.SimulatedHeader] = "1";
                    return _faults.Contains(PaymentFault.Down)
                        ? new(Results.StatusCode(StatusCodes.Status503ServiceUnavailable))
                        : next(call);
                }
            );
        FakeWeChatPay.Map(providers, this);
        WeChat.MapOfficialAccount(providers);
        FakeAlipay.Map(providers, this);
        WalletPlayed.Map(providers, this);

        MapCashier(app);
        app.MapGet("/pay/merchants/{books}", Enrol);
        app.MapGet("/pay/certificate", () => Certificate.ExportCertificatePem());
        app.MapGet("/pay/faults", () => new { Payments = _faults, Orders = _ordersLeft });
        app.MapGet("/pay/orders", () => Orders.Values.OrderByDescending(static it => it.Expires));
    }

    /// <summary>
    /// Serves the payer's page at the demo hub's own address, so any phone that reaches the hub can pay. Keys and
    /// faults stay on this machine.
    /// </summary>
    public void ServeCashierAt(IApplicationBuilder hub)
    {
        _cashierAtHub = true;
        // On a busy machine, finding two keys can take longer than the first payment waits for its provider.
        _ = Task.Run(() => (_providerKey.Value, _merchantKey.Value));
        hub.Map(CashierPath, cashier => cashier.UseRouting().UseEndpoints(MapCashier));
    }

    public string Sign(string text, bool withCertificate = false) =>
        Sign(Encoding.UTF8.GetBytes(text), withCertificate);

    public string Sign(byte[] bytes, bool withCertificate = false) =>
        Convert.ToBase64String(
            (withCertificate ? Certificate.GetRSAPrivateKey()! : _providerKey.Value).SignData(
                bytes,
                HashAlgorithmName.SHA256,
                RSASignaturePadding.Pkcs1
            )
        );

    public bool IsSigned(string text, string? signature) =>
        _merchantKey.Value.VerifyData(
            Encoding.UTF8.GetBytes(text),
            Convert.FromBase64String(signature ?? ""),
            HashAlgorithmName.SHA256,
            RSASignaturePadding.Pkcs1
        );

    public PlayedOrder? Find(PayChannel channel, string id) =>
        Orders.TryGetValue(id, out var order) && order.Channel == channel ? order : null;

    /// <summary>Returns the page on which it is paid. The same id again is the same order.</summary>
    /// <param name="call">The merchant's call, or the payer's visit where that creates the order.</param>
    public async Task<string> Create(HttpContext call, PlayedOrder order)
    {
        bool isNew;
        lock (_gate)
        {
            order = order with { Faults = Draw?.Invoke() ?? (_ordersLeft <= 0 ? [] : _faults) };
            isNew = Orders.TryAdd(order.Id, order);
            _ordersLeft -= isNew && _ordersLeft > 0 ? 1 : 0;
        }

        if (isNew && order.Has(PaymentFault.CallbackEarly))
        {
            await Pay(order.Id);
        }

        if (isNew && order.Has(PaymentFault.CreateUnanswered) && HttpMethods.IsPost(call.Request.Method))
        {
            call.Abort();
        }

        return $"{CashierOf(call.Request)}/pay?order={order.Id}";
    }

    /// <summary>The payer taps. Returns once the hub has answered the first callback, if one is sent now.</summary>
    public async Task<PlayedOrder> Pay(string id)
    {
        var order = Orders[id];
        lock (_gate)
        {
            if (order.State == TradeState.Paid || order.Has(PaymentFault.NoBalance))
            {
                return order;
            }

            if (
                order.Has(PaymentFault.Cancelled)
                || (
                    (order.State == TradeState.Closed || Now >= order.Expires)
                    && !order.Has(PaymentFault.PaidAfterClose)
                )
            )
            {
                order.State = TradeState.Closed;
                return order;
            }

            (order.PaidAt, order.State) = (Now, TradeState.Paid);
            if (order.Has(PaymentFault.StatementExtraLine))
            {
                var stranger = order with { Id = $"X{id}", Faults = [], Refunds = new(), UnpaidRefunds = new() };
                Orders[stranger.Id] = stranger;
            }
        }

        if (
            !order.Has(PaymentFault.CallbackLost)
            && (
                order.Has(PaymentFault.CallbackLate)
                || !(
                    await Task.WhenAll(
                        Enumerable
                            .Range(0, order.Has(PaymentFault.CallbackTenTimes) ? 10 : 1)
                            .Select(_ => CallBack(order))
                    )
                ).Contains(true)
            )
        )
        {
            _ = Task.Delay(Late, clock, _stopping)
                .ContinueWith(_ => CallBack(order), TaskContinuationOptions.OnlyOnRanToCompletion);
        }

        return order;
    }

    /// <summary>False if it was paid first.</summary>
    public bool Close(PlayedOrder order)
    {
        lock (_gate)
        {
            order.State = order.State == TradeState.Paid ? TradeState.Paid : TradeState.Closed;
            return order.State == TradeState.Closed;
        }
    }

    public async Task<RefundAnswer> Refund(PlayedOrder? order, string refund, long fen)
    {
        lock (_gate)
        {
            var answer =
                order is not { State: TradeState.Paid } ? RefundAnswer.Failed
                : order.Refunds.ContainsKey(refund) ? RefundAnswer.Repeated
                : order.UnpaidRefunds.GetValueOrDefault(refund).Answer == RefundAnswer.Closed ? RefundAnswer.Closed
                : IsOn(PaymentFault.RefundClosed) && order.Channel == PayChannel.WeChat ? RefundAnswer.Closed
                : IsOn(PaymentFault.RefundImpossible) ? RefundAnswer.Impossible
                : IsOn(PaymentFault.RefundProcessing) ? RefundAnswer.Processing
                : (
                    _faults.Contains(PaymentFault.RefundFailing)
                    && (_ordersLeft is null || order.Has(PaymentFault.RefundFailing))
                )
                || order.Refunds.Values.Sum(static it => it.Fen) + fen > order.Fen
                    ? RefundAnswer.Failed
                : order.Has(PaymentFault.RefundSlow) && ++order.RefundRequests <= 2 ? RefundAnswer.Processing
                : RefundAnswer.Done;
            if (answer is RefundAnswer.Processing or RefundAnswer.Closed or RefundAnswer.Impossible)
            {
                order!.UnpaidRefunds[refund] = (fen, answer);
            }

            if (answer != RefundAnswer.Done)
            {
                return answer;
            }

            order!.Refunds[refund] = new PlayedRefund(fen, Now);
            order.UnpaidRefunds.TryRemove(refund, out _);
        }

        if (order.Has(PaymentFault.CallbackAfterRefund))
        {
            await CallBack(order);
        }

        return RefundAnswer.Done;
    }

    /// <summary>Null while it is late. Unlike a real provider, this one also tells today's lines so far.</summary>
    public List<(string Order, ProviderLine Line)>? Statement(PayChannel channel, string merchant, DateOnly day)
    {
        var lines = new List<(string, ProviderLine)>();
        foreach (
            var order in Orders
                .Values.Where(it => (it.Channel, it.Merchant, it.State) == (channel, merchant, TradeState.Paid))
                .OrderBy(static it => it.Id, StringComparer.Ordinal)
        )
        {
            if (DateOnly.FromDateTime(order.PaidAt!.Value.Date) == day && !order.Has(PaymentFault.StatementLineMissing))
            {
                lines.Add(
                    (
                        order.Id,
                        new ProviderLine(
                            order.Id,
                            order.Has(PaymentFault.StatementFenOff) ? order.Fen - 1 : order.Fen,
                            FeeOf(order.Fen)
                        )
                    )
                );
            }

            lines.AddRange(
                order
                    .Refunds.Where(it => DateOnly.FromDateTime(it.Value.At.Date) == day)
                    .Select(it => (order.Id, new ProviderLine(it.Key, -it.Value.Fen, -FeeOf(it.Value.Fen))))
            );
        }

        return _faults.Contains(PaymentFault.StatementLate) ? null : lines;
    }

    /// <summary>True if the hub acknowledged it in the way the provider asks for.</summary>
    public async Task<bool> CallBack(PlayedOrder order)
    {
        var told = order.Has(PaymentFault.CallbackOtherOrder) ? order with { Id = $"Y{order.Id}" } : order;
        var spoiler = order.Has(PaymentFault.CallbackBadlySigned) ? "spoiled" : "";
        using var content = order.Channel switch
        {
            PayChannel.WeChat => FakeWeChatPay.Callback(this, told, spoiler),
            PayChannel.Alipay => FakeAlipay.Callback(this, told, spoiler),
            _ => WalletPlayed.Callback(this, told, spoiler),
        };
        try
        {
            using var answer = await Http.PostAsync(order.Callback, content, _stopping);
            return order.Channel == PayChannel.Alipay
                ? await answer.Content.ReadAsStringAsync(_stopping) == "success"
                : (int)answer.StatusCode == StatusCodes.Status204NoContent;
        }
        catch (Exception fault) when (fault is HttpRequestException or OperationCanceledException)
        {
            return false;
        }
    }

    /// <summary>The settings of a merchant, which serve for each of the three providers.</summary>
    private object Enrol(string books, HttpRequest request)
    {
        var id = MerchantOf(books);
        _merchants[id] = true;
        return new
        {
            Gateway = Origin(request),
            Id = id,
            App = id,
            Serial = FakeWeChatPay.MerchantSerial,
            Secret,
            PrivateKey = _merchantKey.Value.ExportPkcs8PrivateKeyPem(),
            ProviderKey = _providerKey.Value.ExportSubjectPublicKeyInfoPem(),
            ProviderSerial = FakeWeChatPay.PublicKeyId,
            AppSecret,
            AppGateway = Origin(request),
            // The demo is opened on real phones, and the real 微信 does not take a simulated JSAPI order.
            Products = _cashierAtHub
                ? new[] { "Native", "H5", "Wap", "Page" }
                : ["Native", "Jsapi", "H5", "Wap", "Page"],
            CashierPath = _cashierAtHub ? CashierPath : null,
        };
    }

    private void MapCashier(IEndpointRouteBuilder app)
    {
        WeChat.MapCashier(app);
        FakeAlipay.MapCashier(app, this);
        app.MapGet("/pay", static () =>
                Results.Stream(
                    typeof(Simulator).Assembly.GetManifestResourceStream("pay.html")!,
                    "text/html; charset=utf-8"
                )
            )
            .ExcludeFromDescription();
        app.MapGet("/pay/orders/{id}", (string id) =>
                Orders.TryGetValue(id, out var order) ? Results.Json(order, Json) : Results.NotFound()
            )
            .ExcludeFromDescription();
        app.MapPost("/pay/orders/{id}", async (string id) =>
                Orders.ContainsKey(id) ? Results.Json(await Pay(id), Json) : Results.NotFound()
            )
            .ExcludeFromDescription();
    }

    private static RSA NewKey()
    {
        var key = RSA.Create(2048);
        // The key is generated at its first use.
        key.ExportParameters(includePrivateParameters: false);
        return key;
    }

    private static X509Certificate2 NewCertificate()
    {
        using var key = RSA.Create(2048);
        return new CertificateRequest(
            "CN=simulated",
            key,
            HashAlgorithmName.SHA256,
            RSASignaturePadding.Pkcs1
        ).CreateSelfSigned(DateTimeOffset.UnixEpoch, TimeProvider.System.GetUtcNow().AddYears(4));
    }

    private static string MerchantOf(string books) =>
        Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(books)))[..10];

    private static long FeeOf(long fen) => Money.Share(fen, FeePermille, 1_000);
}
