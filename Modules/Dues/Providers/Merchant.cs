using System.Text.Json.Serialization;

namespace Modules.Dues;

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

    /// <summary>The merchant's RSA key, as PEM or bare Base64.</summary>
    public string PrivateKey { get; set; } = "";

    /// <summary>The provider's public RSA keys and certificates, as PEM one after the other, or one as bare Base64.</summary>
    public string ProviderKey { get; set; } = "";

    /// <summary>
    /// 微信支付: the id of the public key in <see cref="ProviderKey"/>. It tells the provider to sign with that key.
    /// </summary>
    public string ProviderSerial { get; set; } = "";

    /// <summary>微信支付: the APIv3 key. The wallet: the HMAC key.</summary>
    public string Secret { get; set; } = "";

    /// <summary>The products that the merchant has contracted. See <see cref="Contracted"/> for an empty list.</summary>
    public List<PayProduct> Products { get; set; } = [];

    /// <summary>微信支付: the secret of the 服务号, with which JSAPI learns the payer's openid.</summary>
    public string AppSecret { get; set; } = "";

    /// <summary>微信支付: a simulator's address, in place of open.weixin.qq.com and api.weixin.qq.com.</summary>
    public Uri? AppGateway { get; set; }

    /// <summary>The demo serves the payer's pages under this path at the hub, because phones cannot reach its simulator.</summary>
    [JsonInclude]
    internal string? CashierPath { get; set; }

    /// <summary>
    /// Without the setting, 微信支付 is asked for every product, because it tells Hub when it refuses one. 支付宝 tells
    /// only the payer, so its merchant has to name them.
    /// </summary>
    public PayProduct[] Contracted() =>
        Channel switch
        {
            PayChannel.Wallet => [PayProduct.Wallet],
            _ when Products.Count > 0 || Channel == PayChannel.Alipay =>
            [
                .. Products.Where(product => product.Channel() == Channel),
            ],
            _ when AppSecret.Length > 0 => [PayProduct.Native, PayProduct.Jsapi, PayProduct.H5],
            _ => [PayProduct.Native, PayProduct.H5],
        };

    internal IEnumerable<Bilingual> Faults(string name)
    {
        var (isWallet, isWeChat) = (Channel == PayChannel.Wallet, Channel == PayChannel.WeChat);
        (string Setting, string Text)[] keys = [(nameof(PrivateKey), PrivateKey), (nameof(ProviderKey), ProviderKey)];
        return
        [
            .. SettingFaults.Missing(
                name,
                (nameof(Books), Books.Length > 0),
                (nameof(Channel), Channel < PayChannel.Cash),
                (nameof(Gateway), Gateway is { IsAbsoluteUri: true }),
                (nameof(Id), Id.Length > 0),
                (nameof(App), isWallet || App.Length > 0),
                (nameof(Serial), !isWeChat || Serial.Length > 0),
                (nameof(Secret), Channel == PayChannel.Alipay || Secret.Length > 0),
                (nameof(PrivateKey), isWallet || PrivateKey.Length > 0),
                (nameof(ProviderKey), isWallet || ProviderKey.Length > 0),
                (nameof(Products), Channel != PayChannel.Alipay || Products.Count > 0),
                (nameof(AppSecret), !Products.Contains(PayProduct.Jsapi) || AppSecret.Length > 0)
            ),
            .. keys.Where(key => !isWallet && key.Text.Length > 0 && MerchantKeys.Blocks(key.Text).Count == 0)
                .Select(key => new Bilingual(
                    $"{name}:{key.Setting} 应填密钥的内容（PEM 或 Base64）",
                    $"{name}:{key.Setting} takes the key itself, as PEM or Base64"
                )),
            .. Products
                .Where(product => product.Channel() != Channel)
                .Select(product => new Bilingual(
                    $"{name}:{nameof(Products)}：{Channel} 没有 {product} 这个产品",
                    $"{name}:{nameof(Products)}: {product} is no product of {Channel}"
                )),
        ];
    }
}

/// <summary>Keys come from the hub's settings, so neither the database nor any route holds one.</summary>
[Section("Payments", Applies.OnServer)]
public sealed class PaymentOptions : IChannelSettings
{
    public List<Merchant> Merchants { get; } = [];

    /// <summary>Where <c>hub simulate</c> runs. Books without a merchant then take simulated money.</summary>
    public Uri? Simulator { get; set; }

    IEnumerable<Bilingual> IChannelSettings.Faults(string name) =>
        Merchants
            .SelectMany((merchant, nth) => merchant.Faults($"{name}:{nameof(Merchants)}:{nth}"))
            .Concat(
                Merchants
                    .CountBy(static merchant => (merchant.Channel, merchant.Id))
                    .Where(static count => count.Value > 1)
                    .Select(count => new Bilingual(
                        $"{name}：商户 {count.Key.Id} 设置了两次，对账单会重复入账",
                        $"{name}: the merchant {count.Key.Id} is set twice, so its statement would be booked twice"
                    ))
            );
}
