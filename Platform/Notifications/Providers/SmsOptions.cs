namespace Platform.Notifications;

/// <summary>Who sends the hub's SMS.</summary>
public enum SmsProvider
{
    /// <summary>A program of the customer's, which is called like a webhook.</summary>
    Gateway,

    /// <summary>阿里云.</summary>
    Aliyun,

    /// <summary>腾讯云.</summary>
    Tencent,
}

/// <summary>The account that sends the hub's SMS. Without <see cref="Secret"/> there are none.</summary>
[Section("Sms", Applies.AtOnce)]
public sealed class SmsOptions : IChannelSettings
{
    private const string Prefix = "whsec_";
    private const int SecretBytes = 24;
    private const string GatewaySummons = "summons";
    private const string GatewayCode = "code";

    [Applies(Applies.OnServer)]
    public SmsProvider Provider { get; set; }

    /// <summary>
    /// Where the customer's gateway takes <c>{"id","phone","template","values"}</c>, signed by Standard Webhooks. For a cloud
    /// provider it replaces the usual address. https, or this machine.
    /// </summary>
    public Uri? Gateway { get; set; }

    /// <summary>阿里云's AccessKey ID, or 腾讯云's SecretId.</summary>
    [Applies(Applies.OnServer)]
    public string KeyId { get; set; } = "";

    /// <summary>
    /// Signs the calls: 阿里云's AccessKey Secret, 腾讯云's SecretKey, or for a gateway at least 24 bytes in Base64, with or
    /// without <c>whsec_</c>.
    /// </summary>
    [Applies(Applies.OnServer)]
    public string Secret { get; set; } = "";

    /// <summary>The approved 签名 that a cloud provider puts before each text, without its brackets.</summary>
    public string Sign { get; set; } = "";

    /// <summary>腾讯云's SDKAppID.</summary>
    [Applies(Applies.OnServer)]
    public string App { get; set; } = "";

    /// <summary>腾讯云's region.</summary>
    [Applies(Applies.OnServer)]
    public string Region { get; set; } = "ap-guangzhou";

    /// <summary>The approved text for a summons, with the value <c>time</c>. A gateway also gets <c>link</c>.</summary>
    public string Summons { get; set; } = GatewaySummons;

    /// <summary>The approved text for a code, with the value <c>code</c>.</summary>
    public string Code { get; set; } = GatewayCode;

    /// <summary>So many go out on one day, unless the organisation has decided otherwise.</summary>
    public int Daily { get; set; } = 1_000;

    internal Uri? Address =>
        Gateway
        ?? Provider switch
        {
            SmsProvider.Aliyun => new Uri("https://dysmsapi.aliyuncs.com"),
            SmsProvider.Tencent => new Uri("https://sms.tencentcloudapi.com"),
            _ => null,
        };

    internal bool IsOn => Address is not null && IsSafe && Secret.Length > 0;

    private bool IsSafe =>
        Gateway
            is null
                or { IsAbsoluteUri: true, Scheme: "https" }
                or { IsAbsoluteUri: true, IsLoopback: true, Scheme: "http" };

    IEnumerable<Bilingual> IChannelSettings.Faults(string name)
    {
        foreach (var fault in Provider == SmsProvider.Gateway ? GatewayFaults(name) : CloudFaults(name))
        {
            yield return fault;
        }

        if (!IsSafe)
        {
            yield return new Bilingual(
                $"{name}:{nameof(Gateway)} 须以 https:// 开头",
                $"{name}:{nameof(Gateway)} has to begin with https://"
            );
        }

        if (Daily < 0)
        {
            yield return new Bilingual(
                $"{name}:{nameof(Daily)} 不能是负数",
                $"{name}:{nameof(Daily)} cannot be negative"
            );
        }
    }

    private IEnumerable<Bilingual> GatewayFaults(string name)
    {
        if (KeyId.Length > 0)
        {
            return
            [
                new Bilingual(
                    $"使用 {name}:{nameof(KeyId)} 时，须把 {name}:{nameof(Provider)} 设为 Aliyun 或 Tencent",
                    $"{name}:{nameof(KeyId)} needs {name}:{nameof(Provider)}, which is Aliyun or Tencent"
                ),
            ];
        }

        var missing = SettingFaults.Missing(
            name,
            (nameof(Gateway), Gateway is not null),
            (nameof(Secret), Secret.Length > 0)
        );
        return Secret.Length == 0 || IsKey(Secret)
            ? missing
            : missing.Append(
                new Bilingual(
                    $"{name}:{nameof(Secret)} 须是 Base64 编码，至少 {SecretBytes} 字节",
                    $"{name}:{nameof(Secret)} has to be at least {SecretBytes} bytes in Base64"
                )
            );
    }

    private IEnumerable<Bilingual> CloudFaults(string name)
    {
        var isTencent = Provider == SmsProvider.Tencent;
        (string Setting, string Value)[] templates =
        [
            (nameof(Summons), Summons == GatewaySummons ? "" : Summons),
            (nameof(Code), Code == GatewayCode ? "" : Code),
        ];
        return
        [
            .. SettingFaults.Missing(
                name,
                [
                    (nameof(Provider), true),
                    (nameof(KeyId), KeyId.Length > 0),
                    (nameof(Secret), Secret.Length > 0),
                    (nameof(Sign), Sign.Length > 0),
                    (nameof(App), !isTencent || App.Length > 0),
                    .. templates.Select(static template => (template.Setting, template.Value.Length > 0)),
                ]
            ),
            .. templates
                .Where(template => isTencent && template.Value.Length > 0 && !long.TryParse(template.Value, out _))
                .Select(template => new Bilingual(
                    $"{name}:{template.Setting} 须是模板的数字 ID",
                    $"{name}:{template.Setting} has to be the number of a template"
                )),
        ];
    }

    private static bool IsKey(string secret)
    {
        var text = secret.StartsWith(Prefix, StringComparison.Ordinal) ? secret[Prefix.Length..] : secret;
        return Convert.TryFromBase64String(text, new byte[text.Length], out var length) && length >= SecretBytes;
    }
}
