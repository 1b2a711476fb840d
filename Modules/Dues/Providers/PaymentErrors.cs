namespace Modules.Dues;

/// <summary>What the payment providers' errors mean, and what an operator does about each.</summary>
internal static class PaymentErrors
{
    public static readonly ProviderError PrivateKey = Lasting(
        "PrivateKey",
        "PrivateKey 不是 RSA 私钥。请填商户自己的私钥，不是公钥或证书。",
        "PrivateKey is not an RSA private key. Give the merchant's private key, not a public key or a certificate."
    );

    public static readonly ProviderError ProviderKey = Lasting(
        "ProviderKey",
        "ProviderKey 不是 RSA 公钥或证书。",
        "ProviderKey is not an RSA public key or certificate."
    );

    public static readonly ProviderError OwnPublicKey = Lasting(
        "ProviderKey",
        "ProviderKey 填的是商户自己的公钥，应填支付宝公钥或微信支付公钥。",
        "ProviderKey is the merchant's own public key. Give 支付宝公钥 or 微信支付公钥."
    );

    public static readonly ProviderError Secret = Lasting(
        "Secret",
        "支付通知解不开。Secret 应是商户平台里 32 个字符的 APIv3 密钥。",
        "Callbacks cannot be decrypted. Secret must be the merchant's APIv3 key of 32 characters."
    );

    public static readonly ProviderError BadSignature = Lasting(
        "BadSignature",
        "对方的签名验证不通过。请核对 ProviderKey（企业钱包是 Secret）；更换期间新旧密钥都要填。",
        "The provider's signature does not verify. Check ProviderKey (for a wallet, Secret); during a change it needs both keys."
    );

    public static readonly ProviderError UnknownKey = Lasting(
        "UnknownKey",
        "微信支付换了签名用的密钥。请把新的平台证书或微信支付公钥加到 ProviderKey。",
        "微信支付 signs with another key. Add the new platform certificate or 微信支付公钥 to ProviderKey."
    );

    public static readonly ProviderError Clock = Lasting(
        "Clock",
        "消息里的时间与本机相差五分钟以上。请校准本机时间。",
        "The message's time is over five minutes from this machine's. Set the clock right."
    );

    public static readonly ProviderError OtherMerchant = Lasting(
        "OtherMerchant",
        "消息是给别的商户的。请核对 Id 和 App。",
        "The message is for another merchant. Check Id and App."
    );

    public static readonly ProviderError NoMerchant = Lasting(
        "NoMerchant",
        "这个商户已从设置里删除，但还有订单或退款没有了结。",
        "The merchant is no longer in the settings, but has an open order or refund."
    );

    public static readonly ProviderError Simulator = Lasting(
        "Simulator",
        "这个地址是模拟器，但没有设置 Payments:Simulator。",
        "This is the simulator, and Payments:Simulator is not set."
    );

    public static readonly ProviderError PayerAddress = Lasting(
        "PayerAddress",
        "H5 支付需要付款人的真实 IP，这里只看到本机代理的地址。请设置 Proxies。",
        "H5 needs the payer's real address, and Hub sees only that of a proxy on this machine. Set Proxies."
    );

    public static readonly ProviderError SignatureTest = new(
        ProviderErrorKind.Passing,
        "SIGNTEST",
        "微信支付在测试错误的签名会不会被拒绝，不用处理。",
        "微信支付 is testing that a wrong signature is refused. Nothing needs doing."
    );

    public static readonly ProviderError RefundClosed = Individual(
        "CLOSED",
        "一笔退款被关闭。系统会换单号重试，仍不成功就交给财务。",
        "A refund was closed. Hub tries it under a new number, and then hands it to the finance officer."
    );

    public static readonly ProviderError RefundAbnormal = Individual(
        "ABNORMAL",
        "一笔退款退不到付款人的卡上，须由财务在商户平台的交易中心处理。",
        "A refund cannot reach the payer's card. The finance officer deals with it under 交易中心 of the merchant platform."
    );

    public static readonly ProviderError WalletRefund = Lasting(
        "NotRefunded",
        "企业钱包没有退款。",
        "The wallet has not made a refund."
    );

    /// <summary>For an answer that names no error of its own.</summary>
    public static ProviderError OfStatus(int status) =>
        status switch
        {
            429 => ProviderError.Busy("HTTP 429"),
            408 or >= 500 => ProviderError.Outage($"HTTP {status}"),
            _ => Lasting(
                $"HTTP {status}",
                "对方拒绝了调用。请核对 Gateway 和密钥。",
                "The call is refused. Check Gateway and the keys."
            ),
        };

    public static ProviderError OfWeChat(int status, string code) =>
        code switch
        {
            "" => OfStatus(status),
            _ when status == 429 => ProviderError.Busy(code),
            _ when status >= 500 => ProviderError.Outage(code),
            "ORDERPAID" or "ORDER_PAID" or "ORDER_CLOSED" or "OUT_TRADE_NO_USED" or "ACCOUNT_ERROR" or "TRADE_ERROR" =>
                OneOrder(code),
            "SIGN_ERROR" or "MCH_NOT_EXISTS" => Lasting(
                code,
                "微信支付不认这个商户的签名。请核对 Id、Serial、PrivateKey 和本机时间。",
                "微信支付 does not accept the merchant's signature. Check Id, Serial, PrivateKey and the clock."
            ),
            "NO_AUTH" => Lasting(
                code,
                "商户没有开通这个产品，或已被限制收款。请到商户平台的产品中心开通，或从 Products 里去掉。",
                "The merchant lacks this product or is restricted. Contract it under 产品中心, or leave it out of Products."
            ),
            "APPID_MCHID_NOT_MATCH" => Lasting(
                code,
                "App 没有与商户号绑定。请到商户平台的产品中心关联 AppID。",
                "App is not bound to the merchant. Bind the AppID under 产品中心."
            ),
            "NOT_ENOUGH" => LowBalance(code),
            _ => ProviderError.Unknown(code),
        };

    /// <summary>The errors of 网页授权.</summary>
    public static ProviderError OfOfficialAccount(int code) =>
        code switch
        {
            -1 or 45011 => ProviderError.Busy($"{code}"),
            40029 or 40163 or 42003 => Individual(
                $"{code}",
                "一位付款人的授权已用过或已过期。",
                "One payer's code was used before or has expired."
            ),
            40001 or 40013 or 40125 => Lasting(
                $"{code}",
                "请核对服务号的 App 和 AppSecret。",
                "Check App and AppSecret of the 服务号."
            ),
            _ => ProviderError.Unknown($"{code}"),
        };

    public static ProviderError OfAlipay(string code, string subCode) =>
        subCode switch
        {
            _ when code is "20000" or "40005" => ProviderError.Busy(subCode.Length > 0 ? subCode : code),
            "ACQ.SYSTEM_ERROR" or "USER_RATE_LIMIT" => ProviderError.Busy(subCode),
            "ACQ.TRADE_HAS_SUCCESS"
            or "ACQ.TRADE_HAS_CLOSE"
            or "ACQ.TRADE_HAS_FINISHED"
            or "ACQ.TRADE_NOT_EXIST"
            or "ACQ.TRADE_NOT_ALLOW_REFUND"
            or "ACQ.TRADE_STATUS_ERROR"
            or "ACQ.REASON_TRADE_BEEN_FREEZEN"
            or "ACQ.REFUND_AMT_NOT_EQUAL_TOTAL"
            or "ACQ.BUYER_ERROR"
            or "ACQ.BUYER_NOT_EXIST"
            or "ACQ.BUYER_ENABLE_STATUS_FORBID" => OneOrder(subCode),
            "isv.invalid-app-id" => Lasting(
                subCode,
                "支付宝不认识这个应用。请核对 App 和 Gateway，并确认应用已上线。",
                "支付宝 does not know the app. Check App and Gateway, and that the app is online."
            ),
            "isv.invalid-signature" => Lasting(
                subCode,
                "PrivateKey 与上传的应用公钥不是一对，或应用用的是证书模式。",
                "PrivateKey does not belong to the uploaded 应用公钥, or the app is in certificate mode."
            ),
            "isv.insufficient-isv-permissions" or "ACQ.ACCESS_FORBIDDEN" => Lasting(
                subCode,
                "商户没有签约这个产品，或产品没有绑定到应用。请核对 Products。",
                "The merchant has not contracted this product, or it is not bound to the app. Check Products."
            ),
            "ACQ.SELLER_BALANCE_NOT_ENOUGH" => LowBalance(subCode),
            _ => ProviderError.Unknown(subCode.Length > 0 ? subCode : code),
        };

    private static ProviderError OneOrder(string code) =>
        Individual(
            code,
            "对方拒绝了一笔订单或退款，其他的不受影响。",
            "One order or refund is refused. Others are not affected."
        );

    private static ProviderError LowBalance(string code) =>
        Lasting(code, "商户余额不够退款，请充值。", "The merchant's balance is too low for a refund. Top it up.");

    private static ProviderError Lasting(string code, string zh, string en) =>
        new(ProviderErrorKind.Lasting, code, zh, en);

    private static ProviderError Individual(string code, string zh, string en) =>
        new(ProviderErrorKind.Individual, code, zh, en);
}
