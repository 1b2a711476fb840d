using System.Net;
using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Demo.Simulate;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.WebUtilities;
using Modules.Dues;
using Web.Tests.Support;

namespace Web.Tests.Dues;

/// <summary>Hub's signatures and the simulator's, judged by other people's SDKs.</summary>
public sealed class PaymentOpinionTests : IAsyncLifetime
{
    private static readonly HttpClient Http = ProviderLink.CreateClient();

    private readonly Simulator _simulator = new(TimeProvider.System);
    private WebApplication _providers = null!;
    private Merchant _merchant = null!;

    private PaymentsPlayed Bank => _simulator.Payments;

    /// <summary>The merchant as the scripts read it.</summary>
    private object Settings =>
        new
        {
            Gateway = _providers.Urls.First(),
            _merchant.Id,
            _merchant.App,
            _merchant.Serial,
            _merchant.PrivateKey,
            _merchant.ProviderKey,
            _merchant.ProviderSerial,
        };

    public async Task InitializeAsync()
    {
        _providers = await Simulator.StartAsync(_simulator, 0, default);
        // This call makes the simulator's keys, which can take longer than Hub's own client waits.
        using var http = new HttpClient();
        _merchant = (await http.GetFromJsonAsync<Merchant>($"{_providers.Urls.First()}/pay/merchants/b-1"))!;
    }

    public async Task DisposeAsync()
    {
        await _providers.StopAsync();
        await _providers.DisposeAsync();
    }

    [Fact]
    public async Task The_WeChat_SDK_accepts_every_call_of_Hub_and_Hub_its_answers_and_its_callback()
    {
        await using var sdk = new SecondOpinion("wechatpay.mjs");
        using RSA theirs = RSA.Create(2048),
            own = RSA.Create();
        own.ImportFromPem(_merchant.PrivateKey);
        var (key, ownKey) = (theirs.ExportPkcs8PrivateKeyPem(), own.ExportSubjectPublicKeyInfoPem());
        var transaction = new
        {
            mchid = _merchant.Id,
            out_trade_no = "order1",
            trade_state = "SUCCESS",
            success_time = "2026-06-10T09:00:00+08:00",
            amount = new { total = 50_00, currency = "CNY" },
            // One answer serves every call.
            h5_url = "https://example.cn/?a=1",
            code_url = "weixin://wxpay/bizpayurl?pr=1",
            prepay_id = "wx1",
            status = "SUCCESS",
        };
        var answer = await SealedAsync(
            new
            {
                task = "answer",
                body = transaction,
                key,
            }
        );
        await using var listener = await Listener.StartAsync(heard =>
            heard.Url.EndsWith("/Rorder1", StringComparison.Ordinal)
                ? Results.NotFound()
                : new SignedJson(answer.Body, [.. answer.Headers.Select(static header => (header.Key, header.Value))])
        );
        (_merchant.Gateway, _merchant.ProviderKey) = (new Uri(listener.Url), theirs.ExportSubjectPublicKeyInfoPem());
        var hub = ProviderOf(PayChannel.WeChat);

        await hub.Create(TradeOf(PayProduct.H5));
        await hub.Create(TradeOf(PayProduct.Native));
        var fields = (await hub.Create(TradeOf(PayProduct.Jsapi))).WeChat;
        var found = await hub.Query("order1");
        await hub.Close("order1");
        Assert.True(await hub.Refund("order1", "Rorder1", 50_00, 50_00));

        Assert.Equal(7, listener.Heard.Count);
        foreach (var request in listener.Heard)
        {
            Assert.True(
                (bool)
                    await sdk.AskAsync(
                        new
                        {
                            task = "verifyRequest",
                            request,
                            key = ownKey,
                        }
                    ),
                request.Url
            );
        }

        var altered = listener.Heard.First() with { Body = [] };
        Assert.False(
            (bool)
                await sdk.AskAsync(
                    new
                    {
                        task = "verifyRequest",
                        request = altered,
                        key = ownKey,
                    }
                )
        );
        Assert.True(
            (bool)
                await sdk.AskAsync(
                    new
                    {
                        task = "verifyPayRequest",
                        fields,
                        key = ownKey,
                    }
                )
        );
        var callback = await SealedAsync(
            new
            {
                task = "callback",
                transaction,
                secret = _merchant.Secret,
                key,
            }
        );
        Assert.Equal((TradeState.Paid, 50_00), (found.State, found.Fen));
        Assert.Equal(
            found,
            hub.ReadCallback(new(200, callback.Headers.GetValueOrDefault, Encoding.UTF8.GetBytes(callback.Body)))
        );

        async Task<Sealed> SealedAsync(object question) =>
            (await sdk.AskAsync(question)).Deserialize<Sealed>(JsonSerializerOptions.Web)!;
    }

    [Fact]
    public async Task The_WeChat_SDK_can_order_at_the_simulator()
    {
        var order = new
        {
            description = "缴费",
            out_trade_no = "order1",
            notify_url = "http://127.0.0.1/",
            time_expire = Bank.Now.AddMinutes(15),
            amount = new { total = 50_00 },
        };

        var found = await SecondOpinion.AskAsync(
            "wechatpay.mjs",
            new
            {
                task = "order",
                merchant = Settings,
                order,
            }
        );

        Assert.Equal("NOTPAY", $"{found["trade_state"]}");
        Assert.NotNull(found["code_url"]);
    }

    [Fact]
    public async Task The_Alipay_SDK_writes_and_signs_every_link_and_call_exactly_as_Hub_does()
    {
        await using var sdk = new SecondOpinion("alipay.mjs");
        const string Missing = """{"code":"40004","sub_code":"ACQ.TRADE_NOT_EXIST"}""";
        await using var listener = await Listener.StartAsync(heard =>
            Results.Text(
                $$"""{"{{FieldsOf(heard.Body)["method"].Replace('.', '_')}}_response":{{Missing}},"sign":"{{Bank.Sign(Missing)}}"}"""
            )
        );
        _merchant.Gateway = new Uri(listener.Url);
        var hub = ProviderOf(PayChannel.Alipay);

        Cashier[] links = [await hub.Create(TradeOf(PayProduct.Wap)), await hub.Create(TradeOf(PayProduct.Page))];
        await hub.Close("order1");
        await Assert.ThrowsAsync<ProviderException>(() => hub.Refund("order1", "Rorder1", 50_00, 50_00));
        await Assert.ThrowsAsync<ProviderException>(() => hub.Statement(new DateOnly(2026, 6, 10)));

        var forms = links
            .Select(static cashier => Encoding.UTF8.GetBytes(new Uri(cashier.Link).Query))
            .Concat(listener.Heard.Select(static heard => heard.Body))
            .Select(FieldsOf)
            .ToList();
        Assert.Equal(7, forms.DistinctBy(static fields => fields["method"]).Count());
        foreach (var fields in forms)
        {
            var theirs = await sdk.AskAsync(
                new
                {
                    task = "sign",
                    merchant = Settings,
                    fields,
                }
            );
            Assert.Equal(theirs.Deserialize<Dictionary<string, string>>(), fields);
        }
    }

    [Fact]
    public async Task The_Alipay_SDK_can_order_at_the_simulator_and_accepts_its_answers_and_its_callback()
    {
        await using var sdk = new SecondOpinion("alipay.mjs");
        var bizContent = new
        {
            out_trade_no = "order1",
            total_amount = "50.00",
            subject = "缴费",
            product_code = "QUICK_WAP_WAY",
            time_expire = $"{Bank.Now.AddMinutes(15):yyyy-MM-dd HH:mm:ss}",
        };
        var link = await sdk.AskAsync(
            new
            {
                task = "link",
                merchant = Settings,
                method = "alipay.trade.wap.pay",
                @params = new { notifyUrl = "http://127.0.0.1/", bizContent },
            }
        );
        var query = new
        {
            task = "query",
            merchant = Settings,
            order = "order1",
        };

        Assert.Equal("ACQ.TRADE_NOT_EXIST", $"{(await sdk.AskAsync(query))["subCode"]}");
        await PaymentsPlayed.Open($"{link}");
        Assert.Equal("WAIT_BUYER_PAY", $"{(await sdk.AskAsync(query))["tradeStatus"]}");
        using var callback = FakeAlipay.Callback(Bank, Bank.Orders["order1"], "");
        var form = await callback.ReadAsStringAsync();
        Assert.True(
            (bool)
                await sdk.AskAsync(
                    new
                    {
                        task = "verifyCallback",
                        merchant = Settings,
                        form,
                    }
                )
        );
    }

    private static Dictionary<string, string> FieldsOf(byte[] form) =>
        QueryHelpers
            .ParseQuery(Encoding.UTF8.GetString(form))
            .ToDictionary(static field => field.Key, static field => $"{field.Value}");

    private static NewTrade TradeOf(PayProduct product) =>
        new(
            "order1",
            product,
            50_00,
            TimeProvider.System.GetUtcNow().AddMinutes(15),
            new Uri("https://hub.example.cn/api/payments/order1"),
            new Uri("https://hub.example.cn/me/dues?order=order1"),
            IPAddress.Parse("203.0.113.9"),
            "o-payer"
        );

    private IPaymentProvider ProviderOf(PayChannel channel)
    {
        _merchant.Channel = channel;
        return new ProviderLink(_merchant, Http, TimeProvider.System, acceptsSimulator: true).Provider();
    }

    private sealed record Sealed(string Body, Dictionary<string, string> Headers);
}
