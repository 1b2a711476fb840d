using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Microsoft.Extensions.Options;
using Platform.Organisation;

namespace Platform.Notifications;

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
/// or 500 messages that day, and everybody past 5,000 people a minute.
/// </summary>
public sealed class DingTalk(
    IOptions<DingTalkOptions> options,
    IOptions<InboxOptions> hub,
    TimeProvider clock,
    ProviderErrors errors,
    MeteredCalls metered,
    RestoreHold? hold = null
) : Messenger(options.Value, hub.Value, hold, errors, clock), IFeature
{
    private const string ResultCall = "message/corpconversation/getsendresult";

    /// <summary>The wait before each question about a message. Each counts against the company's monthly quota.</summary>
    private static readonly TimeSpan[] Questions = [TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(5)];

    /// <summary>It sends in the background, so its minute begins a little later than the hub's.</summary>
    private readonly SlidingBudget _people = new(5_000, TimeSpan.FromSeconds(65));
    private readonly DingTalkOptions _app = options.Value;

    public override DeliveryChannel Way => DeliveryChannel.DingTalk;

    public override int AtOnce => 100;

    public override string Title => "钉钉";

    /// <summary>It shows a consent page each time.</summary>
    public override bool SignsInSilently => false;

    private protected override string Browser => "DingTalk";

    public override Uri BuildSignInUrl(string state) =>
        new(
            _app.Or(DingTalkOptions.Host, "https://login.dingtalk.com"),
            $"/oauth2/auth?client_id={_app.Key}"
                + $"&redirect_uri={Uri.EscapeDataString(Back.AbsoluteUri)}&response_type=code&scope=openid&state={state}&prompt=consent"
        );

    private protected override async Task<Delivery> Deliver(
        IReadOnlyCollection<string> addresses,
        MessageCard card,
        Uri link
    )
    {
        if (_people.Take(addresses.Count, Clock.Now()) is { } free)
        {
            var error = MessengerErrors.OverDingTalksLimit("5000/min");
            await Errors.Note(Messages, error);
            return new Delivery(free, (Miss.Away, addresses)) { Why = error.Code, Error = error };
        }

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
        var task = (long)Checked(await PostMetered("message/corpconversation/asyncsend_v2", message)).Field("task_id");
        await Errors.Works(Messages);
        return await Follow(task, addresses);
    }

    /// <summary>
    /// Asks what became of a message. Whom 钉钉 has not reported on gets it again later, which is safe because it drops a
    /// text that somebody has had.
    /// </summary>
    private async Task<Delivery> Follow(long task, IReadOnlyCollection<string> addresses)
    {
        var (undecided, refused, dropped) = (addresses.ToArray(), Array.Empty<string>(), Array.Empty<string>());
        for (var requested = 0; requested < Questions.Length && undecided.Length > 0; requested++)
        {
            await Task.Delay(Questions[requested]);
            if (await Result(task) is not { } reply)
            {
                break;
            }

            // Too many messages today, or the same text again.
            if (reply.Code is "143105" or "143106")
            {
                return new Delivery(null, (Miss.Dropped, addresses));
            }

            var result = Checked(reply).Body["send_result"];
            refused = [.. GetAll(result, "invalid_user_id_list"), .. GetAll(result, "failed_user_id_list")];
            dropped = GetAll(result, "forbidden_user_id_list");
            string[] shown = [.. GetAll(result, "read_user_id_list"), .. GetAll(result, "unread_user_id_list")];
            undecided = [.. addresses.Except([.. refused, .. dropped, .. shown], StringComparer.OrdinalIgnoreCase)];
        }

        return new Delivery(
            undecided.Length > 0 ? Clock.Now() + AfterRefusal : null,
            (Miss.Refused, refused),
            (Miss.Dropped, dropped),
            (Miss.Unsure, undecided)
        );
    }

    /// <summary>Null where it does not answer. The message may have gone out all the same.</summary>
    private async Task<MessengerReply?> Result(long task)
    {
        try
        {
            var reply = await PostMetered(ResultCall, new { agent_id = _app.Agent, task_id = task });
            // The codes that begin with 143 refuse the message, and not the question.
            return reply.Code is ['1', '4', '3', ..] ? reply : Checked(reply);
        }
        catch (Exception fault) when (IsProviders(fault))
        {
            await Errors.Note(Messages, ErrorOf(fault));
            return null;
        }
    }

    /// <summary>
    /// The sign-in knows people of any company: who is a colleague has to be asked of the company's own directory.
    /// </summary>
    private protected override async Task<OutsidePerson?> Holder(string code)
    {
        var api = _app.Or(DingTalkOptions.Host, "https://api.dingtalk.com");
        var grant = new
        {
            clientId = _app.Key,
            clientSecret = _app.Secret,
            code,
            grantType = "authorization_code",
        };
        var signed = await Patiently(() =>
            MessengerReply.Read(Http.PostAsJsonAsync(new Uri(api, "/v1.0/oauth2/userAccessToken"), grant))
        );
        var me = (await Patiently(() => Me(api, $"{signed.Field("accessToken")}"))).Body;
        var found = await Patiently(() => Post("user/getbyunionid", new { unionid = (string?)me["unionId"] }));
        var colleague = found.Field("result");
        if ((int?)colleague["contact_type"] != 0 || (string?)colleague["userid"] is not { } user)
        {
            return null;
        }

        var details = await Patiently(() => Post("v2/user/get", new { userid = user }));
        // An account in 钉钉 is its phone number, so that one is verified.
        var phone = (string?)me["stateCode"] == "86" ? (string?)me["mobile"] : null;
        return new OutsidePerson(user, (string?)details.Field("result")["job_number"], phone);
    }

    /// <summary>
    /// Looks up somebody who does not exist. That takes the permission and the address that a sign-in needs. The directory
    /// is exempt from the monthly quota, so it also asks about a message that does not exist.
    /// </summary>
    private protected override async Task<ProbeResult> Examine()
    {
        var reply = await Post("user/getbyunionid", new { unionid = "hubcheck" });
        if (!reply.IsOk && ErrorOf(reply).Kind != ProviderErrorKind.Individual)
        {
            throw new RefusedException(reply);
        }

        var result = await PostMetered(ResultCall, new { agent_id = _app.Agent, task_id = 0 });
        return MessengerErrors.IsOverDingTalksQuota(result.Code)
            ? throw new RefusedException(result)
            : ProbeResult.Well;
    }

    private protected override async Task<(string Text, TimeSpan Left)> Token()
    {
        var query = $"appkey={Uri.EscapeDataString(_app.Key)}&appsecret={Uri.EscapeDataString(_app.Secret)}";
        var reply = Checked(await MessengerReply.Read(Http.GetAsync(new Uri(_app.Base, $"/gettoken?{query}"))));
        return ($"{reply.Field("access_token")}", TimeSpan.FromSeconds((int)reply.Field("expires_in")));
    }

    private protected override bool IsStale(string code) => code is "40014" or "42001";

    private protected override ProviderError? Explain(MessengerReply reply) => MessengerErrors.OfDingTalk(reply);

    private static async Task<MessengerReply> Me(Uri api, string token)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, new Uri(api, "/v1.0/contact/users/me"))
        {
            Headers = { { "x-acs-dingtalk-access-token", token } },
        };
        return await MessengerReply.Read(Http.SendAsync(request));
    }

    private async Task<MessengerReply> PostMetered(string call, object body)
    {
        var reply = await Post(call, body);
        if (!MessengerErrors.IsOverDingTalksQuota(reply.Code))
        {
            await metered.Count(Way);
        }

        return reply;
    }

    private Task<MessengerReply> Post(string call, object body) =>
        Call(token => Http.PostAsJsonAsync(new Uri(_app.Base, $"/topapi/{call}?access_token={token}"), body));

    private static string[] GetAll(JsonNode? result, string list) =>
        [.. (result?[list] as JsonArray ?? []).Select(static user => $"{user}")];
}
