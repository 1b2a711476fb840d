using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text.Json.Nodes;
using Platform.Core;
using Silo.Check;
using Silo.Commands;
using Web.Tests.Hosting;

namespace Web.Tests.Dues;

/// <summary>What <c>hub check</c> says about merchants.</summary>
[Trait("Database", "Both")]
[Trait("Category", "Slow")]
public sealed class MerchantCheckTests(PayingHub paying) : PayingSuite(paying), IClassFixture<PayingHub>
{
    [Theory]
    [InlineData("WeChat")]
    [InlineData("Alipay")]
    [InlineData("Wallet")]
    public async Task A_sound_merchant_passes_and_nothing_is_ordered(string channel)
    {
        var before = Bank.Orders.Count;

        var finding = Assert.Single(await CheckAsync(channel));

        Assert.Equal(Verdict.Ok, finding.Verdict);
        Assert.Equal(before, Bank.Orders.Count);
    }

    [Theory]
    [InlineData("WeChat", "PrivateKey", "{public}", "Fail", "PrivateKey")]
    [InlineData("WeChat", "PrivateKey", "{other private}", "Fail", "SIGN_ERROR (request ")]
    [InlineData("WeChat", "ProviderKey", "{other public}", "Fail", "ProviderKey")]
    [InlineData("WeChat", "Secret", "short", "Fail", "32")]
    [InlineData("WeChat", "AppSecret", "wrong", "Fail", "40125")]
    [InlineData("WeChat", "Books", "b-nowhere", "Fail", "b-nowhere")]
    [InlineData("WeChat", "ProviderSerial", "", "Warn", "ProviderSerial")]
    [InlineData("Alipay", "App", "2021", "Fail", "isv.invalid-app-id (request ")]
    [InlineData("Alipay", "ProviderKey", "{own public}", "Fail", "merchant's own")]
    [InlineData("Alipay", "Products", "FaceToFace", "Warn", "Wap,Page")]
    [InlineData("Wallet", "Secret", "wrong", "Fail", "401")]
    public async Task A_wrong_setting_is_named(
        string channel,
        string setting,
        string value,
        string verdict,
        string text
    )
    {
        var findings = await CheckAsync(channel, (setting, value));

        Assert.Contains(findings, finding =>
            $"{finding.Verdict}" == verdict
            && $"{finding.State.En} {finding.Advice?.En}".Contains(text, StringComparison.Ordinal)
        );
        Assert.DoesNotMatch($"BEGIN|{Bank.Secret}|{Bank.AppSecret}", string.Join(' ', findings));
    }

    [Theory]
    [InlineData(null, "set Url")]
    [InlineData("https://hub.example.cn", "set Proxies")]
    public async Task A_hub_that_the_cashier_would_refuse_is_told_what_to_set(string? url, string advice) =>
        Assert.Contains(await CheckAsync("WeChat", url: url, hasProxy: false), finding =>
            finding.Advice?.En.Contains(advice, StringComparison.Ordinal) == true
        );

    private async Task<List<Finding>> CheckAsync(
        string channel,
        (string Setting, string Value)? change = null,
        string? url = "https://hub.example.cn",
        bool hasProxy = true
    )
    {
        using var http = new HttpClient { BaseAddress = Paying.Providers };
        var merchant = (await http.GetFromJsonAsync<JsonObject>($"/pay/merchants/{Books.Id}"))!
            .Where(static field => field.Value is JsonValue)
            .ToDictionary(
                static field => char.ToUpperInvariant(field.Key[0]) + field.Key[1..],
                static field => $"{field.Value}"
            );
        (merchant["Books"], merchant["Channel"]) = (Books.Id, channel);
        merchant["Products"] = channel switch
        {
            "WeChat" => "Native,Jsapi,H5",
            "Alipay" => "Wap,Page",
            _ => "",
        };
        if (change is var (setting, value))
        {
            merchant[setting] = KeyOrText(value, merchant);
        }

        var storage = Paying.Hub.Storage;
        var settings = CheckTests.Usual(storage.Data) with
        {
            Database = storage.Postgres,
            Url = url is null ? null : new Uri(url),
            Proxies = hasProxy ? [System.Net.IPNetwork.Parse("127.0.0.1/32")] : [],
        };
        settings.Server.Given["Payments:Simulator"] = new SettingValue(
            $"{Paying.Providers}",
            SettingSource.Environment
        );
        foreach (var (name, text) in merchant.Where(static field => field.Value.Length > 0))
        {
            settings.Server.Given[$"Payments:Merchants:0:{name}"] = new SettingValue(text, SettingSource.Environment);
        }

        return await CheckCommand
            .FindAsync(settings, Paying.Hub.Clock, default)
            .Where(static finding => finding.Subject.En == "merchant")
            .ToListAsync();
    }

    private static string KeyOrText(string value, Dictionary<string, string> merchant)
    {
        using var key = RSA.Create(2048);
        if (value == "{own public}")
        {
            key.ImportFromPem(merchant["PrivateKey"]);
        }

        return value switch
        {
            "{public}" => merchant["ProviderKey"],
            "{other private}" => key.ExportPkcs8PrivateKeyPem(),
            "{other public}" or "{own public}" => key.ExportSubjectPublicKeyInfoPem(),
            _ => value,
        };
    }
}
