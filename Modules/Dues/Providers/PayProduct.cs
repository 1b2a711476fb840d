using System.Text.Json.Serialization;

namespace Modules.Dues;

/// <summary>Where the payer has opened Hub.</summary>
public enum PayDevice
{
    PhoneBrowser,
    Computer,

    /// <summary>Inside 微信 on a phone.</summary>
    WeChat,

    /// <summary>Inside 企业微信 on a phone.</summary>
    WeCom,

    /// <summary>Inside another app on a phone, such as 钉钉 or 飞书.</summary>
    OtherApp,
}

/// <summary>What a merchant contracts with a provider. The names are used in settings.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<PayProduct>))]
public enum PayProduct
{
    /// <summary>微信支付: a QR code on a computer.</summary>
    Native,

    /// <summary>微信支付: inside 微信.</summary>
    Jsapi,

    /// <summary>微信支付: in a phone's browser.</summary>
    H5,

    /// <summary>支付宝: 手机网站支付.</summary>
    Wap,

    /// <summary>支付宝: 电脑网站支付.</summary>
    Page,

    /// <summary>支付宝: 当面付. It is meant for shop counters, and does not bring the payer back.</summary>
    FaceToFace,

    /// <summary>The one page of an enterprise's wallet.</summary>
    Wallet,
}

internal static class PayProducts
{
    public static PayChannel Channel(this PayProduct product) =>
        product switch
        {
            PayProduct.Native or PayProduct.Jsapi or PayProduct.H5 => PayChannel.WeChat,
            PayProduct.Wallet => PayChannel.Wallet,
            _ => PayChannel.Alipay,
        };

    /// <summary>The best of the contracted products that works on a device; null if none does.</summary>
    public static PayProduct? For(this PayProduct[] contracted, PayDevice device) =>
        Array.FindAll(WorkingOn(device), contracted.Contains) is [var best, ..] ? best : null;

    /// <summary>
    /// 微信支付 does not support H5 inside apps, and a code cannot be scanned from the phone's own screen. 微信 blocks
    /// 支付宝. Neither provider says what works inside 企业微信, so neither is offered there.
    /// </summary>
    private static PayProduct[] WorkingOn(PayDevice device) =>
        device switch
        {
            PayDevice.Computer => [PayProduct.Native, PayProduct.Page, PayProduct.FaceToFace, PayProduct.Wallet],
            PayDevice.WeChat => [PayProduct.Jsapi, PayProduct.Wallet],
            PayDevice.WeCom => [PayProduct.Wallet],
            PayDevice.OtherApp => [PayProduct.Wap, PayProduct.Page, PayProduct.FaceToFace, PayProduct.Wallet],
            _ => [PayProduct.H5, .. WorkingOn(PayDevice.OtherApp)],
        };
}
