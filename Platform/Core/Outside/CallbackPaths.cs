namespace Platform.Core;

/// <summary>Where providers call the hub. They sign their calls instead of sending a session.</summary>
public static class CallbackPaths
{
    public const string Payments = "/api/payments";

    /// <summary>The page to which 微信 sends a payer back, and on which JSAPI opens the cashier.</summary>
    public const string WeChatPayer = "/pay-in-wechat";
}
