using System.Net.Http.Json;
using System.Text.RegularExpressions;
using Grains.Organisation;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Grains.Notifications;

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
public sealed partial class WeCom(
    IOptions<WeComOptions> options,
    IOptions<InboxOptions> hub,
    TimeProvider clock,
    ILogger<WeCom> log,
    RestoreHold? hold = null
) : Messenger(options.Value, hub.Value, hold, clock, log), IFeature
{
    private const int TitleBytes = 128;
    private readonly WeComOptions _app = options.Value;

    public override Way Way => Way.WeCom;

    public override int AtOnce => 1_000;

    public override string Title => "企业微信";

    protected override string Browser => "wxwork";

    public override Uri Ask(string state) =>
        new(
            _app.Or(WeComOptions.Host, "https://open.weixin.qq.com"),
            $"/connect/oauth2/authorize?appid={_app.Corp}"
                + $"&redirect_uri={Uri.EscapeDataString(Back.AbsoluteUri)}&response_type=code&scope=snsapi_base&state={state}&agentid={_app.Agent}#wechat_redirect"
        );

    protected override Uri Scan(string state) =>
        new(
            _app.Or(WeComOptions.Host, "https://login.work.weixin.qq.com"),
            $"/wwlogin/sso/login?login_type=CorpApp"
                + $"&appid={_app.Corp}&agentid={_app.Agent}&redirect_uri={Uri.EscapeDataString(Back.AbsoluteUri)}&state={state}"
        );

    protected override async Task<Delivery> Deliver(IReadOnlyCollection<string> addresses, MessageCard card, Uri link)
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
        var reply = await Call(token => Http.PostAsJsonAsync(Of($"message/send?access_token={token}"), message));
        // 81013: it knows none of them.
        return new Delivery(
            null,
            (
                Miss.Refused,
                reply.Code == 81013
                    ? addresses
                    : ((string?)reply.Checked().Body["invaliduser"] ?? "").Split(
                        '|',
                        StringSplitOptions.RemoveEmptyEntries
                    )
            )
        );
    }

    /// <summary>Outsiders have another kind of id, or one that names their company.</summary>
    protected override async Task<OutsidePerson?> Holder(string code)
    {
        var reply = await Call(token =>
            Http.GetAsync(Of($"auth/getuserinfo?access_token={token}&code={Uri.EscapeDataString(code)}"))
        );
        return reply.Code == 0 && (string?)reply.Body["userid"] is { } user && !user.Contains('/')
            ? new OutsidePerson(user, _app.UserIsStaffNumber ? user : null)
            : null;
    }

    protected override async Task<string> Token() =>
        (string)
            (
                await Read(
                    Http.GetAsync(
                        Of(
                            $"gettoken?corpid={Uri.EscapeDataString(_app.Corp)}&corpsecret={Uri.EscapeDataString(_app.Secret)}"
                        )
                    )
                )
            )
                .Checked()
                .Body["access_token"]!;

    protected override bool IsStale(int code) => code is 40014 or 42001;

    protected override string? Stranger(RefusedException refused) =>
        refused.Code == 60020 ? Address().Match(refused.Message).Value : null;

    private Uri Of(string call) => new(_app.Base, $"/cgi-bin/{call}");

    [GeneratedRegex(@"\d+(\.\d+){3}")]
    private static partial Regex Address();
}
