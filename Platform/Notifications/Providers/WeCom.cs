using System.Net.Http.Json;
using Microsoft.Extensions.Options;
using Platform.Organisation;

namespace Platform.Notifications;

/// <summary>An app in 企业微信.</summary>
[Section("WeCom", Applies.AfterRestart)]
public sealed class WeComOptions : MessengerOptions
{
    public const string Host = "qyapi.weixin.qq.com";

    /// <inheritdoc />
    public override Uri Base { get; set; } = new($"https://{Host}");

    [Applies(Applies.OnServer)]
    public string Corp { get; set; } = "";

    public long Agent { get; set; }

    /// <summary>
    /// The company gives everybody their 工号 as user id (账号), so nobody needs the password for the first link.
    /// </summary>
    [Applies(Applies.OnServer)]
    public bool UserIsStaffNumber { get; set; }

    private protected override (string Setting, bool IsSet)[] Named =>
        [(nameof(Corp), Corp.Length > 0), (nameof(Agent), Agent != 0)];

    private protected override bool AwaitsConsole => Agent == 0 && Secret.Length == 0;
}

/// <summary>企业微信. Addresses are user ids.</summary>
public sealed class WeCom(
    IOptions<WeComOptions> options,
    IOptions<InboxOptions> hub,
    TimeProvider clock,
    ProviderErrors errors,
    RestoreHold? hold = null
) : Messenger(options.Value, hub.Value, hold, errors, clock), IFeature
{
    private const int TitleBytes = 128;
    private readonly WeComOptions _app = options.Value;

    public override DeliveryChannel Way => DeliveryChannel.WeCom;

    public override int AtOnce => 1_000;

    public override string Title => "企业微信";

    public override bool SignsInSilently => true;

    private protected override string Browser => "wxwork";

    public override Uri BuildSignInUrl(string state) =>
        new(
            _app.Or(WeComOptions.Host, "https://open.weixin.qq.com"),
            $"/connect/oauth2/authorize?appid={_app.Corp}"
                + $"&redirect_uri={Uri.EscapeDataString(Back.AbsoluteUri)}&response_type=code&scope=snsapi_base&state={state}&agentid={_app.Agent}#wechat_redirect"
        );

    private protected override Uri Scan(string state) =>
        new(
            _app.Or(WeComOptions.Host, "https://login.work.weixin.qq.com"),
            $"/wwlogin/sso/login?login_type=CorpApp"
                + $"&appid={_app.Corp}&agentid={_app.Agent}&redirect_uri={Uri.EscapeDataString(Back.AbsoluteUri)}&state={state}"
        );

    private protected override async Task<Delivery> Deliver(
        IReadOnlyCollection<string> addresses,
        MessageCard card,
        Uri link
    )
    {
        var message = new
        {
            touser = string.Join('|', addresses),
            msgtype = "textcard",
            agentid = _app.Agent,
            textcard = new
            {
                title = MessageCard.Cut(card.Text, TitleBytes),
                description = "点击查看",
                url = link,
            },
            enable_duplicate_check = 1,
        };
        var reply = Checked(
            await Call(token => Http.PostAsJsonAsync(Load($"message/send?access_token={token}"), message))
        );
        await Errors.Works(Messages);
        var invalid = $"{reply.Body["invaliduser"]}".Split('|', StringSplitOptions.RemoveEmptyEntries);
        return new Delivery(null, (Miss.Refused, invalid));
    }

    /// <summary>Outsiders have another kind of id, or one that names their company.</summary>
    private protected override async Task<OutsidePerson?> Holder(string code)
    {
        var reply = await Patiently(() => Get("auth/getuserinfo", $"code={Uri.EscapeDataString(code)}"));
        return (string?)reply.Body["userid"] is { } user && !user.Contains('/')
            ? new OutsidePerson(user, _app.UserIsStaffNumber ? user : null)
            : null;
    }

    /// <summary>A token is given to any address, so only a real call shows whether the hub's is trusted.</summary>
    private protected override async Task<ProbeResult> Examine()
    {
        var app = Checked(await Get("agent/get", $"agentid={_app.Agent}")).Body;
        if ((int?)app["close"] == 1)
        {
            return new ProbeResult(new Bilingual("应用已在企业微信中停用", "the app is disabled in 企业微信"));
        }

        return
            (string?)app["redirect_domain"] is { } domain
            && !domain.Equals(Back.Authority, StringComparison.OrdinalIgnoreCase)
            ? new ProbeResult(
                new Bilingual(
                    $"应用的可信域名是“{domain}”，须改为 {Back.Authority} 才能打开链接",
                    $"the app's 可信域名 is \"{domain}\", and links open only if it is {Back.Authority}"
                )
            )
            : ProbeResult.Well;
    }

    private protected override async Task<(string Text, TimeSpan Left)> Token()
    {
        var query = $"corpid={Uri.EscapeDataString(_app.Corp)}&corpsecret={Uri.EscapeDataString(_app.Secret)}";
        var reply = Checked(await MessengerReply.Read(Http.GetAsync(Load($"gettoken?{query}"))));
        return ($"{reply.Field("access_token")}", TimeSpan.FromSeconds((int)reply.Field("expires_in")));
    }

    private protected override bool IsStale(string code) => code is "40014" or "42001";

    private protected override ProviderError? Explain(MessengerReply reply) => MessengerErrors.OfWeCom(reply);

    private Task<MessengerReply> Get(string call, string query) =>
        Call(token => Http.GetAsync(Load($"{call}?access_token={token}&{query}")));

    private Uri Load(string call) => new(_app.Base, $"/cgi-bin/{call}");
}
