using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Grains.Organisation;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Grains.Notifications;

/// <summary>An app in 钉钉.</summary>
[Section("DingTalk", Applies.AfterRestart)]
public sealed class DingTalkOptions : MessengerOptions
{
    public const string Host = "oapi.dingtalk.com";

    /// <inheritdoc />
    public override Uri Base { get; set; } = new($"https://{Host}");

    /// <summary>The app's AppKey or Client ID.</summary>
    [Applies(Applies.OnServer)]
    public string Key { get; set; } = "";

    public long Agent { get; set; }

    private protected override (string Setting, bool IsSet)[] Named =>
        [(nameof(Key), Key.Length > 0), (nameof(Agent), Agent != 0)];

    private protected override bool AwaitsConsole => Agent == 0 && Secret.Length == 0;
}

/// <summary>
/// 钉钉. Addresses are user ids. It takes any message and says only later whom it did not show it to: who got the same text
/// or 500 messages that day.
/// </summary>
public sealed class DingTalk(
    IOptions<DingTalkOptions> options,
    IOptions<InboxOptions> hub,
    TimeProvider clock,
    ILogger<DingTalk> log,
    RestoreHold? hold = null
) : Messenger(options.Value, hub.Value, hold, clock, log), IFeature
{
    /// <summary>
    /// How often it is asked what became of a message, at first after a fifth of a second and then twice as late each
    /// time.
    /// </summary>
    private const int Questions = 5;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(200);
    private readonly DingTalkOptions _app = options.Value;

    public override Way Way => Way.DingTalk;

    public override int AtOnce => 100;

    public override string Title => "钉钉";

    protected override string Browser => "DingTalk";

    public override Uri Ask(string state) =>
        new(
            _app.Or(DingTalkOptions.Host, "https://login.dingtalk.com"),
            $"/oauth2/auth?client_id={_app.Key}"
                + $"&redirect_uri={Uri.EscapeDataString(Back.AbsoluteUri)}&response_type=code&scope=openid&state={state}&prompt=consent"
        );

    protected override async Task<Delivery> Deliver(IReadOnlyCollection<string> addresses, MessageCard card, Uri link)
    {
        var message = new
        {
            agent_id = _app.Agent,
            userid_list = string.Join(',', addresses),
            msg = new
            {
                msgtype = "action_card",
                action_card = new
                {
                    title = card.Text,
                    markdown = card.Text,
                    single_title = "点击查看",
                    single_url = link,
                },
            },
        };
        var task = (long)(await Post("message/corpconversation/asyncsend_v2", message)).Checked().Body["task_id"]!;
        for (var asked = 0; asked < Questions; asked++)
        {
            await Task.Delay(Pause * (1 << asked));
            var reply = await Post(
                "message/corpconversation/getsendresult",
                new { agent_id = _app.Agent, task_id = task }
            );
            if (reply.Code != 0 || reply.Body["send_result"] is not { } result)
            {
                break;
            }

            string[] refused = [.. Of(result, "invalid_user_id_list"), .. Of(result, "failed_user_id_list")];
            string[] dropped = Of(result, "forbidden_user_id_list");
            if (
                refused.Length
                    + dropped.Length
                    + Of(result, "read_user_id_list").Length
                    + Of(result, "unread_user_id_list").Length
                >= addresses.Count
            )
            {
                return new Delivery(null, (Miss.Refused, refused), (Miss.Dropped, dropped));
            }
        }

        // It has taken the message, and says nothing against anybody.
        return Delivery.ToAll;
    }

    /// <summary>
    /// The sign-in knows people of any company: who is a colleague has to be asked of the company's own directory.
    /// </summary>
    protected override async Task<OutsidePerson?> Holder(string code)
    {
        var api = _app.Or(DingTalkOptions.Host, "https://api.dingtalk.com");
        var signed = await Read(
            Http.PostAsJsonAsync(
                new Uri(api, "/v1.0/oauth2/userAccessToken"),
                new
                {
                    clientId = _app.Key,
                    clientSecret = _app.Secret,
                    code,
                    grantType = "authorization_code",
                }
            )
        );
        if ((string?)signed.Body["accessToken"] is not { } theirs)
        {
            return null;
        }

        using var who = new HttpRequestMessage(HttpMethod.Get, new Uri(api, "/v1.0/contact/users/me"))
        {
            Headers = { { "x-acs-dingtalk-access-token", theirs } },
        };
        var me = (await Read(Http.SendAsync(who))).Body;
        var colleague = (await Post("user/getbyunionid", new { unionid = (string?)me["unionId"] })).Body["result"];
        if ((int?)colleague?["contact_type"] != 0 || (string?)colleague["userid"] is not { } user)
        {
            return null;
        }

        // An account in 钉钉 is its phone number, so that one is verified.
        var staffNumber = (string?)(await Post("v2/user/get", new { userid = user })).Body["result"]?["job_number"];
        return new OutsidePerson(user, staffNumber, (string?)me["stateCode"] == "86" ? (string?)me["mobile"] : null);
    }

    protected override async Task<string> Token() =>
        (string)
            (
                await Read(
                    Http.GetAsync(
                        new Uri(
                            _app.Base,
                            $"/gettoken?appkey={Uri.EscapeDataString(_app.Key)}&appsecret={Uri.EscapeDataString(_app.Secret)}"
                        )
                    )
                )
            )
                .Checked()
                .Body["access_token"]!;

    protected override bool IsStale(int code) => code is 40014 or 42001;

    private Task<Reply> Post(string call, object body) =>
        Call(token => Http.PostAsJsonAsync(new Uri(_app.Base, $"/topapi/{call}?access_token={token}"), body));

    private static string[] Of(JsonNode result, string list) =>
        [.. (result[list] as JsonArray ?? []).Select(static user => (string)user!)];
}
