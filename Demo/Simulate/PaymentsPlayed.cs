using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using Grains.Dues;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace Demo.Simulate;

/// <summary>
/// What can go wrong with a payment. A fault stays with the orders that were created while it was on.
/// </summary>
internal enum PaymentFault
{
    CallbackLost,
    CallbackLate,
    CallbackTenTimes,
    CallbackEarly,
    CallbackBadlySigned,

    /// <summary>The provider takes, and reports, one fen more than was ordered.</summary>
    CallbackWrongAmount,
    CallbackOtherOrder,
    CallbackAfterRefund,
    CreateUnanswered,
    PaidAfterClose,
    Cancelled,
    NoBalance,

    /// <summary>The first two requests are answered with "processing".</summary>
    RefundSlow,

    /// <summary>Until the faults are set again.</summary>
    RefundFailing,

    /// <summary>Until the faults are set again.</summary>
    StatementLate,
    StatementLineMissing,
    StatementExtraLine,
    StatementFenOff,

    /// <summary>No call is answered, until the faults are set again.</summary>
    Down,
}

/// <summary>An order as the provider keeps it.</summary>
internal sealed record PlayedOrder(
    PayChannel Channel,
    string Merchant,
    string Id,
    long Ordered,
    DateTimeOffset Expires,
    string Callback,
    string? Back
)
{
    public PaymentFault[] Faults { get; init; } = [];
    public TradeState State { get; set; } = TradeState.Waiting;
    public DateTimeOffset? PaidAt { get; set; }
    public int RefundRequests { get; set; }
    public ConcurrentDictionary<string, PlayedRefund> Refunds { get; init; } = new();

    public long Fen => Has(PaymentFault.CallbackWrongAmount) ? Ordered + 1 : Ordered;

    public bool Has(PaymentFault fault) => Faults.Contains(fault);
}

internal sealed record PlayedRefund(long Fen, DateTimeOffset At);

internal enum RefundAnswer
{
    Done,
    Repeated,
    Processing,
    Failed,
}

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
    private readonly Lazy<RSA> _providerKey = new(static () => RSA.Create(2048));
    private readonly Lazy<RSA> _merchantKey = new(static () => RSA.Create(2048));
    private PaymentFault[] _faults = [];
    private int? _ordersLeft;
    private bool _cashierAtHub;
    private CancellationToken _stopping;

    public ConcurrentDictionary<string, PlayedOrder> Orders { get; } = new();

    public string Secret { get; } = RandomNumberGenerator.GetHexString(32);

    public DateTimeOffset Now => clock.GetUtcNow().ToOffset(China);

    /// <summary>Gives each new order faults of its own, for runs in which everything goes wrong at once.</summary>
    public Func<PaymentFault[]>? Draw { get; set; }

    public static string Origin(HttpRequest request) => $"{request.Scheme}://{request.Host}";

    public static async Task<string> BodyOf(HttpRequest request)
    {
        using var reader = new StreamReader(request.Body);
        return await reader.ReadToEndAsync();
    }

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
        WeChatPayPlayed.Map(providers, this);
        AlipayPlayed.Map(providers, this);
        WalletPlayed.Map(providers, this);

        MapCashier(app);
        app.MapGet("/pay/merchants/{books}", (string books, HttpRequest request) => new
            {
                Gateway = Origin(request),
                Id = MerchantOf(books),
                App = MerchantOf(books),
                Serial = "simulated",
                Secret,
                PrivateKey = _merchantKey.Value.ExportPkcs8PrivateKeyPem(),
                ProviderKey = _providerKey.Value.ExportSubjectPublicKeyInfoPem(),
            });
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
        hub.Map(CashierPath, cashier => cashier.UseRouting().UseEndpoints(MapCashier));
    }

    public string Sign(string text) =>
        Convert.ToBase64String(
            _providerKey.Value.SignData(
                Encoding.UTF8.GetBytes(text),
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

        if (isNew && order.Has(PaymentFault.CreateUnanswered))
        {
            call.Abort();
        }

        return $"{(_cashierAtHub ? CashierPath : Origin(call.Request))}/pay?order={order.Id}";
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
                var stranger = order with { Id = $"X{id}", Faults = [], Refunds = new() };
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
                : (
                    _faults.Contains(PaymentFault.RefundFailing)
                    && (_ordersLeft is null || order.Has(PaymentFault.RefundFailing))
                )
                || order.Refunds.Values.Sum(static it => it.Fen) + fen > order.Fen
                    ? RefundAnswer.Failed
                : order.Has(PaymentFault.RefundSlow) && ++order.RefundRequests <= 2 ? RefundAnswer.Processing
                : RefundAnswer.Done;
            if (answer != RefundAnswer.Done)
            {
                return answer;
            }

            order!.Refunds[refund] = new PlayedRefund(fen, Now);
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
            PayChannel.WeChat => WeChatPayPlayed.Callback(this, told, spoiler),
            PayChannel.Alipay => AlipayPlayed.Callback(this, told, spoiler),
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

    private void MapCashier(IEndpointRouteBuilder app)
    {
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

    private static string MerchantOf(string books) =>
        Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(books)))[..10];

    private static long FeeOf(long fen) => Money.Share(fen, FeePermille, 1_000);
}

/// <summary>JSON with the headers that sign it, as an answer or as a callback.</summary>
internal sealed class SignedJson(string json, params (string Name, string Value)[] headers) : IResult
{
    public Task ExecuteAsync(HttpContext httpContext)
    {
        Array.ForEach(headers, it => httpContext.Response.Headers[it.Name] = it.Value);
        return Results.Text(json, "application/json").ExecuteAsync(httpContext);
    }

    public HttpContent ToContent()
    {
        var content = new StringContent(json, Encoding.UTF8, "application/json");
        Array.ForEach(headers, it => content.Headers.Add(it.Name, it.Value));
        return content;
    }
}
