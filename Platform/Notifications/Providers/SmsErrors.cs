using static Platform.Core.ProviderErrorKind;

namespace Platform.Notifications;

/// <summary>What the SMS providers' error codes mean. Null: Hub does not know the code.</summary>
internal static class SmsErrors
{
    public static readonly ProviderError Unpermitted = Get(
        Lasting,
        "这个密钥没有所需的短信权限，或不允许从本系统的地址使用。",
        "The key lacks the permission for this SMS call, or may not be used from the hub's address."
    );

    public static readonly ProviderError NoReceipt = Get(
        Passing,
        "运营商还没有回执。如果没有收到，请到对方后台查看发送记录。",
        "The carrier has sent no receipt yet. If nothing arrives, look it up in the provider's console."
    );

    private static readonly ProviderError Key = Get(
        Lasting,
        "对方不认可 Sms:KeyId 或 Sms:Secret，请与对方后台核对。",
        "The provider refuses Sms:KeyId or Sms:Secret. Compare with its console."
    );

    private static readonly ProviderError Sign = Get(
        Lasting,
        "短信签名（Sms:Sign）不存在或未通过审核。",
        "The signature in Sms:Sign is unknown or not approved."
    );

    private static readonly ProviderError Template = Get(
        Lasting,
        "短信模板（Sms:Summons、Sms:Code）未通过审核，或变量不符。每个模板只能有一个变量。",
        "A template (Sms:Summons, Sms:Code) is not approved, or its variables do not fit. Each must have exactly one."
    );

    private static readonly ProviderError Account = Get(
        Lasting,
        "短信账户余额不足、已停机或未开通，请到对方后台处理。",
        "The SMS account is empty, suspended or not opened. See to it in the provider's console."
    );

    private static readonly ProviderError Quota = Get(
        Lasting,
        "已达到在对方后台设置的发送上限。",
        "The sending limit that is set in the provider's console has been reached."
    );

    private static readonly ProviderError Clock = Get(
        Lasting,
        "本机时钟不准，对方拒绝了调用。请开启 NTP。",
        "The provider refuses the call because this machine's clock is off. Turn NTP on."
    );

    private static readonly ProviderError Number = Get(
        Individual,
        "个别号码有误、已退订，或收到的短信太多。其他人不受影响。",
        "A number is wrong, has opted out, or has had too many messages. Nobody else is affected."
    );

    /// <summary>The provider took the SMS, and the carrier did not deliver it.</summary>
    public static ProviderError Undelivered(string code, string requestId) =>
        new(
            Individual,
            code,
            "运营商没有送达。请核对号码，并用 hub check 查看签名的报备情况。",
            "The carrier did not deliver it. Check the number, and the signature's registration with hub check.",
            requestId
        );

    /// <summary>The SMS was sent, and asking for its receipt failed.</summary>
    public static ProviderError ReceiptUnread(ProviderError cause) =>
        new(
            Passing,
            cause.Code,
            "读不到运营商的回执。密钥需要有查询发送记录的权限。",
            "The carrier's receipt could not be read. The key needs the permission to look up what was sent.",
            cause.RequestId
        );

    /// <summary>From its list 国内消息API错误码.</summary>
    public static ProviderError? OfAliyun(string code) =>
        code switch
        {
            "isv.MOBILE_NUMBER_ILLEGAL" or "isv.BUSINESS_LIMIT_CONTROL" or "isv.BLACK_KEY_CONTROL_LIMIT" => Number,
            "InvalidAccessKeyId.NotFound" or "InvalidAccessKeyId.Inactive" or "SignatureDoesNotMatch" => Key,
            "isp.RAM_PERMISSION_DENY" or "Forbidden.RAM" or "isv.DENY_IP_RANGE" => Unpermitted,
            "isv.SMS_SIGNATURE_ILLEGAL" => Sign,
            "isv.SMS_TEMPLATE_ILLEGAL" or "isv.TEMPLATE_MISSING_PARAMETERS" or "isv.TEMPLATE_PARAMS_ILLEGAL" =>
                Template,
            "isv.AMOUNT_NOT_ENOUGH" or "isv.OUT_OF_SERVICE" or "isv.ACCOUNT_ABNORMAL" or "isv.ACCOUNT_NOT_EXISTS" =>
                Account,
            "isv.PRODUCT_UN_SUBSCRIPT" or "isv.PRODUCT_UNSUBSCRIBE" => Account,
            "isv.DAY_LIMIT_CONTROL" or "isv.MONTH_LIMIT_CONTROL" => Quota,
            "InvalidTimeStamp.Expired" => Clock,
            "Throttling" or "Throttling.User" => ProviderError.Busy(code),
            "isp.SYSTEM_ERROR" or "InternalError" or "ServiceUnavailable" => ProviderError.Outage(code),
            _ => null,
        };

    /// <summary>From TencentCloud/tencentcloud-sdk-go, tencentcloud/sms/v20210111/errors.go.</summary>
    public static ProviderError? OfTencent(string code) =>
        code.Split('.') switch
        {
            [_, "IncorrectPhoneNumber" or "PhoneNumberInBlacklist" or "DeliveryFrequencyLimit"] => Number,
            ["LimitExceeded", var limit] => limit.StartsWith("PhoneNumber", StringComparison.Ordinal) ? Number : Quota,
            [_, "SignatureExpire" or "RequestTimeException"] => Clock,
            [_, "UnauthorizedOperation" or "RequestPermissionDeny" or "RequestIpNotInWhitelist"] => Unpermitted,
            [_, "NotEnterpriseCertification"] or ["UnauthorizedOperation"] => Unpermitted,
            ["AuthFailure", ..] => Key,
            [_, "SmsSdkAppIdVerifyFail" or "SdkAppIdNotExist" or "SdkAppIdIsDisabled"] => Get(
                Lasting,
                "对方不认可 Sms:App，请填写短信应用的 SDKAppID。",
                "The provider refuses Sms:App, which has to be the SDKAppID of an SMS application."
            ),
            [_, "SignatureIncorrectOrUnapproved"] => Sign,
            [_, var cause] when cause.StartsWith("Template", StringComparison.Ordinal) => Template,
            [_, "InsufficientBalanceInSmsPackage" or "SerivceSuspendDueToArrears"] => Account,
            ["RequestLimitExceeded", ..] => ProviderError.Busy(code),
            ["InternalError", ..] => ProviderError.Outage(code),
            _ => null,
        };

    /// <summary>For an answer that has nothing but its HTTP status.</summary>
    public static SmsRefusedException OfStatus(int status) =>
        new(
            $"HTTP {status}",
            "",
            status switch
            {
                >= 500 => ProviderError.Outage(""),
                429 => ProviderError.Busy(""),
                401 or 403 or 404 or 405 or 407 or < 400 => Get(
                    Lasting,
                    "短信网关或出口代理拒绝了调用。请检查 Sms:Gateway 和 Sms:Secret。",
                    "The SMS gateway or a proxy refuses the call. Check Sms:Gateway and Sms:Secret."
                ),
                _ => Number,
            }
        );

    private static ProviderError Get(ProviderErrorKind kind, string zh, string en) => new(kind, "", zh, en);
}
