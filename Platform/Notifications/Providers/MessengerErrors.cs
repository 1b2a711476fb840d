using static Platform.Core.ProviderErrorKind;

namespace Platform.Notifications;

/// <summary>What the messengers' error codes mean. Null: Hub does not know the code.</summary>
internal static class MessengerErrors
{
    /// <summary>From binarywang/WxJava, WxCpErrorMsgEnum.java.</summary>
    public static ProviderError? OfWeCom(MessengerReply reply) =>
        reply.Code switch
        {
            "-1" or "45009" or "45033" => ProviderError.Busy(reply.Code),
            "40001" => WrongSetting(reply, "WeCom:Secret"),
            "40013" => WrongSetting(reply, "WeCom:Corp"),
            "40056" or "301002" => WrongSetting(reply, "WeCom:Agent"),
            "40029" => SpentCode(reply),
            "50001" => new(
                Lasting,
                reply.Code,
                "请把本系统的域名设为应用的“可信域名”。",
                "Make the hub's domain the app's 可信域名."
            ),
            "50003" => Disabled(reply),
            "60020" => Stranger(reply, "企业可信IP"),
            "50002" or "81013" or "82001" => Unreachable(reply),
            _ => null,
        };

    /// <summary>From 钉钉's reference: 全局错误码, 调用频率限制 and 获取工作通知消息的发送结果.</summary>
    public static ProviderError? OfDingTalk(MessengerReply reply) =>
        reply.Code switch
        {
            var code when IsOverDingTalksQuota(code) => new(
                Lasting,
                code,
                "本企业本月的钉钉接口调用量已用完，下月才恢复。请联系钉钉管理员，在“开发者后台 › 资源管理”查看用量或增购。",
                "The company's monthly quota of DingTalk API calls is used up until next month. Ask its DingTalk administrator to see 开发者后台 › 资源管理, or to buy more."
            ),
            "-1" or MessengerReply.Blocked or ['9', '0', '0', _, _] => ProviderError.Busy(reply.Code),
            var code when code.Contains("Limit", StringComparison.OrdinalIgnoreCase) => ProviderError.Busy(code),
            "143103" or "143104" => OverDingTalksLimit(reply.Code),
            "40089" or "40096" or "invalidClientIdOrSecret" => WrongSetting(reply, "DingTalk:Key, DingTalk:Secret"),
            "40078" => SpentCode(reply),
            "60011" or "Forbidden.AccessDenied.AccessTokenPermissionDenied" => Unpermitted(
                reply.Code,
                reply.Permissions
            ),
            "60020" or "Forbidden.AccessDenied.IpNotInWhiteList" => Stranger(reply, "服务器出口IP"),
            "33012" or "40003" or "50002" or "60121" or "1430000" or "1430004" => Unreachable(reply),
            _ => null,
        };

    /// <summary>From 飞书's reference: 通用错误码, 发送消息 and 批量发送消息.</summary>
    public static ProviderError? OfFeishu(MessengerReply reply) =>
        reply.Code switch
        {
            "11232" or "11233" or "11247" or "99991400" or Feishu.PersonBusy => ProviderError.Busy(reply.Code),
            "10003" or "10014" or "10015" => WrongSetting(reply, "Feishu:App, Feishu:Secret"),
            "20003" => SpentCode(reply),
            "11205" or "11240" or "230006" => new(
                Lasting,
                reply.Code,
                "请为应用添加“机器人”能力，然后发布新版本。",
                "Add the bot ability (机器人) to the app, and publish a new version."
            ),
            "11203" => Unpermitted(reply.Code, Feishu.SendToMany),
            "99991672" or "99991679" or "230027" => Unpermitted(reply.Code, reply.Permissions),
            "11207" or "99991662" or "99991673" => Disabled(reply),
            "99991401" => Stranger(reply, "IP 白名单"),
            "99991403" => new(
                Lasting,
                reply.Code,
                "本月的接口调用次数已用完，请联系飞书管理员。",
                "This month's API calls are used up. Ask the company's Feishu administrator."
            ),
            "230013" or "230029" or "230034" or "230035" or "230038" or "230053" => Unreachable(reply),
            "11101" or "99992351" or "99992361" or "99992364" => Unreachable(reply),
            _ => null,
        };

    public static bool IsOverDingTalksQuota(string code) =>
        code is "90020" or "Forbidden.AccessDenied.ApiCountLimitForOrg";

    public static ProviderError OverDingTalksLimit(string code) =>
        new(
            Passing,
            code,
            "钉钉每分钟最多送达 5,000 人，其余的人改走别的渠道，或在下一分钟发出。",
            "DingTalk delivers to 5,000 people a minute. The others are called on another channel, or in the next minute."
        );

    public static ProviderError Unpermitted(string code, string permissions) =>
        new(
            Lasting,
            code,
            $"请在开发者后台为应用开通权限{(permissions.Length > 0 ? " " + permissions : "")}，然后发布新版本。",
            $"Give the app the permission{(permissions.Length > 0 ? " " + permissions : "")} in the developer console, and publish a new version."
        );

    public static ProviderError NoTenant(string? theirs) =>
        new(
            Lasting,
            "tenant_key",
            $"还没有设置 Feishu:Tenant，谁也登录不了。最近一位尝试登录的人属于 {theirs}；请确认是本单位的人再填。",
            $"Nobody can sign in without Feishu:Tenant. The last person who tried belongs to {theirs}; set it if that was a colleague."
        );

    public static ProviderError OtherTenant(string? theirs) =>
        new(
            Individual,
            "tenant_key",
            $"有人从企业 {theirs} 登录，与 Feishu:Tenant 不符，已拒绝。",
            $"Somebody from the company {theirs} was refused, because that is not Feishu:Tenant."
        );

    /// <summary>A refusal without a code comes from a proxy, or from another server than the provider's.</summary>
    public static ProviderError NotTheProvider(string code, string setting) =>
        new(
            Lasting,
            code,
            $"应答的不是对方的接口。请检查 {setting} 和出口代理。",
            $"What answers is not the provider's API. Check {setting} and the outgoing proxy."
        );

    private static ProviderError WrongSetting(MessengerReply reply, string settings) =>
        new(
            Lasting,
            reply.Code,
            $"对方不认可 {settings}，请与对方后台核对。",
            $"The provider refuses {settings}. Compare with its console."
        );

    private static ProviderError Disabled(MessengerReply reply) =>
        new(
            Lasting,
            reply.Code,
            "应用已停用或尚未发布，请在对方后台启用。",
            "The app is disabled or unpublished. Enable it in the console."
        );

    private static ProviderError Stranger(MessengerReply reply, string list) =>
        new(
            Lasting,
            reply.Code,
            $"请把 {reply.CallerAddress ?? "本系统的出口地址"} 加入应用的“{list}”。",
            $"The provider does not let this hub in: add {reply.CallerAddress ?? "its outgoing address"} to {list} of the app."
        );

    private static ProviderError SpentCode(MessengerReply reply) =>
        new(
            Individual,
            reply.Code,
            "登录凭证已用过或已过期，本人重新登录即可。",
            "A sign-in code was used or had expired. That person can try again."
        );

    private static ProviderError Unreachable(MessengerReply reply) =>
        new(
            Individual,
            reply.Code,
            "个别人已离职、不在应用的可见范围内，或已拒收消息。其他人不受影响。",
            "Somebody has left, is outside the app's scope, or has blocked it. Nobody else is affected."
        );
}
