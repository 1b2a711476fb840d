using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using Modules.Dues;

namespace Grains.Tests.Dues;

/// <summary>What the providers' own SDKs accept and the simulator does not send.</summary>
public sealed class ProviderSignatureTests
{
    private static readonly RSA Key = RSA.Create(2048);
    private static readonly HttpClient Http = new();
    private readonly FakeClock _clock = new();

    [Fact]
    public void An_empty_field_of_an_Alipay_callback_is_part_of_what_is_signed()
    {
        var merchant = new Merchant
        {
            App = "1",
            Id = "2",
            ProviderKey = Key.ExportSubjectPublicKeyInfoPem(),
        };
        var fields =
            $"app_id=1&body=&notify_time={_clock.GetUtcNow().ToOffset(ProviderLink.China):yyyy-MM-dd HH:mm:ss}&out_trade_no=a&seller_id=2&trade_status=TRADE_CLOSED";
        var callback = new ProviderMessage(
            200,
            static _ => null,
            Encoding.UTF8.GetBytes($"sign_type=RSA2&sign={Uri.EscapeDataString(Sign(fields))}&{fields}")
        );
        Assert.Equal(new Trade("a", TradeState.Closed), new Alipay(LinkOf(merchant), merchant).ReadCallback(callback));
    }

    [Fact]
    public void A_platform_certificate_serves_as_the_providers_key()
    {
        using var certificate = new CertificateRequest(
            "CN=provider",
            Key,
            HashAlgorithmName.SHA256,
            RSASignaturePadding.Pkcs1
        ).CreateSelfSigned(_clock.GetUtcNow(), _clock.GetUtcNow().AddDays(1));
        var link = LinkOf(new Merchant { ProviderKey = certificate.ExportCertificatePem() });
        link.Verify("paid", Sign("paid"));
        Assert.Throws<ProviderException>(() => link.Verify("paid", Sign("closed")));
        link.Verify("paid", Sign("paid"), certificate.SerialNumber.TrimStart('0').ToLowerInvariant());
        Assert.Equal(PaymentErrors.UnknownKey, link.Keys.Verify("paid", Sign("paid"), "5157F09E"));
    }

    [Theory]
    [InlineData(null, "")]
    [InlineData("/etc/hub/key.pem", "m:ProviderKey takes the key itself, as PEM or Base64")]
    [InlineData("", "m:ProviderKey is missing")]
    public void A_hub_starts_with_keys_in_bare_Base64(string? providerKey, string fault)
    {
        var merchant = new Merchant
        {
            Books = "b-1",
            Channel = PayChannel.Alipay,
            Gateway = new Uri("https://example.cn"),
            Id = "1",
            App = "2",
            Products = [PayProduct.Wap],
            PrivateKey = Convert.ToBase64String(Key.ExportPkcs8PrivateKey()),
            ProviderKey = providerKey ?? Convert.ToBase64String(Key.ExportSubjectPublicKeyInfo()),
        };

        Assert.Equal(fault, string.Concat(merchant.Faults("m").Select(static it => it.En)));
    }

    [Fact]
    public void An_Alipay_merchant_has_to_name_its_products() =>
        Assert.Contains(new Merchant { Channel = PayChannel.Alipay }.Faults("m"), static it =>
            it.En == "m:Products is missing"
        );

    [Theory]
    [InlineData(PayProduct.Jsapi, "m:AppSecret is missing")]
    [InlineData(PayProduct.Wap, "m:Products: Wap is no product of WeChat")]
    public void A_product_that_cannot_work_keeps_the_hub_from_starting(PayProduct product, string fault) =>
        Assert.Contains(
            fault,
            new Merchant { Products = [product] }
                .Faults("m")
                .Select(static it => it.En)
        );

    private static string Sign(string text) =>
        Convert.ToBase64String(
            Key.SignData(Encoding.UTF8.GetBytes(text), HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1)
        );

    private ProviderLink LinkOf(Merchant merchant) => new(merchant, Http, _clock, acceptsSimulator: false);
}
