using System.Net;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Demo.Simulate;
using Modules.Dues;
using Platform.Core;

namespace Web.Tests.Dues;

/// <summary>What members and operators learn when a provider refuses, and which keys a merchant may have.</summary>
[Trait("Database", "Both")]
public sealed class MerchantErrorTests(PayingHub paying) : PayingSuite(paying), IClassFixture<PayingHub>
{
    [Theory]
    [InlineData("weChat", "NO_AUTH")]
    [InlineData("alipay", "isv.insufficient-isv-permissions")]
    public async Task A_missing_contract_reaches_the_member_the_log_and_operators_until_it_is_mended(
        string channel,
        string code
    )
    {
        Bank.SetFaults([PaymentFault.NotContracted]);
        using var payer = await MemberOnAsync("phoneBrowser");

        (await payer.AskAsync(channel)).Expect(HttpStatusCode.Conflict, "dues.merchant");

        var error = Assert.Single(await ErrorsAsync(), IsAboutOrdering);
        Assert.Equal((ProviderErrorKind.Lasting, code, null), (error.Kind, error.Code, error.EndedAt));
        Assert.NotEmpty(error.RequestId);
        Assert.Contains($"{code} (request {error.RequestId})", Paying.Hub.Logs.Text, StringComparison.Ordinal);
        Bank.SetFaults([]);
        await payer.OrderAsync(channel);
        Assert.NotNull(Assert.Single(await ErrorsAsync(), IsAboutOrdering).EndedAt);
    }

    [Theory]
    [InlineData(PayChannel.WeChat, "app", "APPID_MCHID_NOT_MATCH")]
    [InlineData(PayChannel.WeChat, "serial", "SIGN_ERROR")]
    [InlineData(PayChannel.WeChat, "privateKey", "PrivateKey")]
    [InlineData(PayChannel.Alipay, "app", "isv.invalid-app-id")]
    [InlineData(PayChannel.Alipay, "providerKey", "ProviderKey")]
    [InlineData(PayChannel.Wallet, "secret", "HTTP 401")]
    public async Task A_wrong_setting_does_not_look_like_an_outage(PayChannel channel, string setting, string code)
    {
        await SetMerchantAsync(channel, settings => settings[setting] = "wrong");
        using var payer = await MemberOnAsync("phoneBrowser");

        (await payer.AskAsync($"{channel}")).Expect(HttpStatusCode.Conflict, "dues.merchant");

        var error = Assert.Single(await ErrorsAsync(), IsAboutOrdering);
        Assert.Equal((ProviderErrorKind.Lasting, code), (error.Kind, error.Code));
    }

    [Fact]
    public async Task A_wrong_app_secret_is_noted_with_its_request_id_and_without_the_secret()
    {
        await SetMerchantAsync(PayChannel.WeChat, static settings => settings["appSecret"] = "hush-hush");
        using var payer = await MemberOnAsync("weChat");
        var authorize = (await payer.AskAsync("weChat")).Json.Text("authorize");
        Assert.NotNull(authorize);

        (await payer.AskAsync("weChat", await payer.CodeAsync(authorize))).Expect(
            HttpStatusCode.Conflict,
            "dues.merchant"
        );

        Assert.True(await ErrorsAsync() is [{ Code: "40125", RequestId.Length: > 0 }]);
        Assert.DoesNotContain("hush-hush", Paying.Hub.Logs.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("weChat", false, ProviderErrorKind.Passing)]
    [InlineData("alipay", false, ProviderErrorKind.Passing)]
    [InlineData("weChat", true, ProviderErrorKind.Outage)]
    [InlineData("alipay", true, ProviderErrorKind.Outage)]
    public async Task A_provider_that_is_busy_or_down_is_worth_another_try(
        string channel,
        bool isDown,
        ProviderErrorKind kind
    )
    {
        Bank.SetFaults([isDown ? PaymentFault.Down : PaymentFault.Busy]);
        using var payer = await MemberOnAsync("phoneBrowser");

        (await payer.AskAsync(channel)).Expect(HttpStatusCode.ServiceUnavailable, "dues.provider");

        Assert.Equal(kind, Assert.Single(await ErrorsAsync(), IsAboutOrdering).Kind);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task While_WeChat_changes_its_key_answers_and_callbacks_are_verified_by_serial(bool namesPublicKey)
    {
        await SetMerchantAsync(PayChannel.WeChat, settings =>
        {
            settings["providerKey"] = $"{settings["providerKey"]}\n{Bank.Certificate.ExportCertificatePem()}";
            settings["providerSerial"] = namesPublicKey ? FakeWeChatPay.PublicKeyId : "";
        });
        Bank.SetFaults([PaymentFault.KeyChanging]);
        using var payer = await MemberOnAsync("phoneBrowser");
        var order = await Bank.Pay((await payer.OrderAsync("weChat")).Text("id")!);

        Assert.True(await Bank.CallBack(order));
        Bank.SetFaults([]);
        Assert.True(await Bank.CallBack(order));
    }

    [Fact]
    public async Task A_forged_callback_is_no_trouble_but_a_wrong_APIv3_key_is()
    {
        await SetMerchantAsync(PayChannel.WeChat, static settings => settings["secret"] = new string('x', 32));
        using var payer = await MemberOnAsync("phoneBrowser");
        var order = Bank.Orders[(await payer.OrderAsync("weChat")).Text("id")!];

        Assert.False(await Bank.CallBack(order with { Faults = [PaymentFault.CallbackBadlySigned] }));
        Assert.Equal(ProviderErrorKind.Individual, Assert.Single(await ErrorsAsync()).Kind);
        Assert.False(await Bank.CallBack(order));
        Assert.Contains(await ErrorsAsync(), static error =>
            error is { Kind: ProviderErrorKind.Lasting, Code: "Secret" }
        );
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Keys_work_in_bare_Base64_as_Alipay_shows_them(bool isPkcs8)
    {
        await SetMerchantAsync(PayChannel.Alipay, settings =>
        {
            using var own = KeyOf(settings["privateKey"]);
            using var theirs = KeyOf(settings["providerKey"]);
            settings["privateKey"] = Convert.ToBase64String(
                isPkcs8 ? own.ExportPkcs8PrivateKey() : own.ExportRSAPrivateKey()
            );
            settings["providerKey"] = Convert.ToBase64String(theirs.ExportSubjectPublicKeyInfo());
        });
        using var payer = await MemberOnAsync("phoneBrowser");
        var checkout = await payer.OrderAsync("alipay");

        Assert.Equal(Payer.Admitted, await payer.OpenAsync(checkout));
        Assert.True(await Bank.CallBack(await Bank.Pay(checkout.Text("id")!)));
    }

    [Fact]
    public async Task A_statement_that_is_still_being_made_is_no_error()
    {
        using var payer = await MemberOnAsync("phoneBrowser");
        await Bank.Pay((await payer.OrderAsync("weChat")).Text("id")!);
        Bank.SetFaults([PaymentFault.StatementLate]);
        Scene.SetClock("2026-06-11 03:00");

        Assert.Equal(DuesRefusals.StatementLate, await Scene.Get<Statements>().Fetch(Books.Finance, Books.Id));
        Assert.Empty(await ErrorsAsync());
    }

    private static bool IsAboutOrdering(NotedProviderError error) =>
        error.Use.Contains("/order", StringComparison.Ordinal);

    private static RSA KeyOf(JsonNode? pem)
    {
        var key = RSA.Create();
        key.ImportFromPem($"{pem}");
        return key;
    }
}
