using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Microsoft.AspNetCore.Http;
using Platform.Core;

namespace Demo.Simulate;

/// <summary>
/// 钉钉: takes any message, and says only afterwards who did not get it. Page names are those of its reference at
/// open.dingtalk.com/document.
/// </summary>
internal sealed class FakeDingTalk(Simulator phones)
{
    // 发送工作通知, 频率限制. Past the last two the call succeeds and nothing arrives.
    private const int MaxPeopleInCall = 100;
    private const int MaxMessagesADay = 500;
    private const int MaxPeopleAMinute = 5_000;

    // 根据unionid获取用户userid and 查询用户详情, 权限要求.
    private const string ReadMembers = "qyapi_get_member";

    // open-dingtalk/developerpedia, docs/develop/best-practices/permission-deny.md.
    private const string ReadUser = "Contact.User.Read";

    private const string Union = "union-";
    private static readonly TimeSpan China = TimeSpan.FromHours(8);

    /// <summary>It sends in the background. Its reference gives no time for that.</summary>
    private static readonly TimeSpan Sending = TimeSpan.FromMilliseconds(500);

    private readonly List<(long SentAt, Func<IResult> Answer)> _results = [];

    private ProviderFaults Faults => phones.Get(DeliveryChannel.DingTalk);

    public void Map(WebApplication app)
    {
        app.MapGet("/gettoken", (string? appsecret) => Token(appsecret));
        app.MapPost("/topapi/message/corpconversation/asyncsend_v2", (string? access_token, Message message) =>
            phones.Take(() => CheckApp(access_token) ?? CheckQuota() ?? Send(message))
        );
        app.MapPost("/topapi/message/corpconversation/getsendresult", (string? access_token, Question question) =>
            phones.Take(() => CheckApp(access_token) ?? CheckQuota() ?? Result(question.Task))
        );
        app.MapGet("/oauth2/auth", (string redirect_uri, string state, HttpRequest phone) =>
            phones.Vouch(phone, redirect_uri, state, "authCode")
        );
        app.MapPost("/v1.0/oauth2/userAccessToken", (SignIn signIn) =>
            Results.Json(new { accessToken = phones.Ticket(signIn.Code) })
        );
        app.MapGet("/v1.0/contact/users/me", (HttpRequest request) =>
            Me(Uri.UnescapeDataString(request.Headers["x-acs-dingtalk-access-token"].ToString()))
        );
        app.MapPost("/topapi/v2/user/get", (string? access_token, Colleague colleague) =>
            phones.Take(() =>
                CheckApp(access_token, ReadMembers)
                ?? Ok("result", new JsonObject { ["job_number"] = phones.Employee(colleague.UserId).StaffNumber })
            )
        );
        app.MapPost("/topapi/user/getbyunionid", (string? access_token, Person person) =>
            phones.Take(() => CheckApp(access_token, ReadMembers) ?? Find(person.UnionId))
        );
    }

    private IResult Token(string? secret)
    {
        // 全局错误码.
        if (secret is null or Simulator.WrongSecret)
        {
            return Refused(40089);
        }

        var (token, seconds) = phones.Tokens.Issue(DeliveryChannel.DingTalk);
        return Results.Json(
            new
            {
                errcode = 0,
                errmsg = "ok",
                access_token = token,
                expires_in = seconds,
            }
        );
    }

    /// <summary>
    /// The <c>/topapi</c> calls answer 88 and put the cause, as a string, into <c>sub_code</c>. The answer to an expired
    /// token is recorded in panii/dingding-sso, main.go. 60011 and 60020 are from 全局错误码.
    /// </summary>
    private IResult? CheckApp(string? token, string permission = "qyapi_base") =>
        phones.Knows(DeliveryChannel.DingTalk, token) is not true ? Denied("40014", "不合法的access_token")
        : Faults.Stranger ? Denied("60020", "访问ip不在白名单之中, request ip=203.0.113.7")
        : Faults.IsLacking(permission) ? Denied("60011", $"应用尚未开通所需的权限：[{permission}]")
        : null;

    /// <summary>dingtalk.com/qidian/help-detail-1061621972.html. Tokens and the directory are exempt.</summary>
    private IResult? CheckQuota() => Faults.Spent ? Refused(90020) : null;

    private IResult Send(Message message)
    {
        var people = message.People.Split(',');
        if (Faults.Busy || people.Length > MaxPeopleInCall)
        {
            // 调用频率限制, and 全局错误码.
            return Refused(Faults.Busy ? 90002 : 40035);
        }

        var isOverLimit =
            phones.Count(DeliveryChannel.DingTalk, phones.Now.AddMinutes(-1)) + people.Length > MaxPeopleAMinute;
        // 获取工作通知消息的发送结果, 错误码.
        var answer = isOverLimit ? () => Refused(143104) : Show(people, message.Body.Card);
        _results.Add((TimeProvider.System.GetTimestamp(), answer));
        return Ok("task_id", _results.Count);
    }

    private Func<IResult> Show(string[] people, ActionCard card)
    {
        var midnight = new DateTimeOffset(phones.Now.ToOffset(China).Date, China);
        var gone = people.Where(person => phones.IsGone(DeliveryChannel.DingTalk, person)).ToList();
        var forbidden = people.Except(gone).Where(IsForbidden).ToList();
        var rung = people.Except(gone).Except(forbidden).ToList();
        rung.ForEach(person => phones.Ring(DeliveryChannel.DingTalk, person, card.Title, card.Url));
        return () =>
            Ok(
                "send_result",
                new JsonObject
                {
                    ["invalid_user_id_list"] = List(gone),
                    ["forbidden_user_id_list"] = List(forbidden),
                    ["failed_user_id_list"] = List([]),
                    ["unread_user_id_list"] = List(rung),
                }
            );

        // 发送工作通知, 频率限制: one text reaches a person once a day.
        bool IsForbidden(string person)
        {
            var today = phones.On(DeliveryChannel.DingTalk, person, midnight);
            return Faults.Swallows || today.Count >= MaxMessagesADay || today.Exists(it => it.Title == card.Title);
        }

        static JsonArray List(List<string> people) => [.. people.Select(static person => (JsonNode)person)];
    }

    private IResult Result(long task) =>
        _results.ElementAtOrDefault((int)task - 1) is (var sentAt, { } answer)
        && TimeProvider.System.GetElapsedTime(sentAt) >= Sending
        && !Faults.Undecided
            ? answer()
            : Ok("send_result", new JsonObject());

    private IResult Me(string user) =>
        Faults.IsLacking(ReadUser)
            ? Results.Json(
                new
                {
                    code = "Forbidden.AccessDenied.AccessTokenPermissionDenied",
                    requestid = phones.NextRequestId(),
                    message = "没有调用该接口的权限",
                    accessdenieddetail = new { requiredScopes = new[] { ReadUser } },
                },
                statusCode: StatusCodes.Status403Forbidden
            )
            : Results.Json(
                new
                {
                    unionId = Union + user,
                    stateCode = "86",
                    mobile = phones.Employee(user).Phone,
                }
            );

    /// <summary>The answers for a colleague, a contact and a stranger are recorded in panii/dingding-sso, main.go.</summary>
    private IResult Find(string unionId)
    {
        if (!unionId.StartsWith(Union, StringComparison.Ordinal))
        {
            return Refused(60121);
        }

        var user = unionId[Union.Length..];
        return Ok(
            "result",
            new JsonObject
            {
                ["contact_type"] = phones.IsGone(DeliveryChannel.DingTalk, user) ? 1 : 0,
                ["userid"] = user,
            }
        );
    }

    private IResult Ok(string name, JsonNode value) =>
        Results.Json(
            new JsonObject
            {
                ["errcode"] = 0,
                [name] = value,
                ["request_id"] = phones.NextRequestId(),
            }
        );

    private IResult Refused(int code) =>
        Results.Json(
            new
            {
                errcode = code,
                errmsg = "refused",
                request_id = phones.NextRequestId(),
            }
        );

    private IResult Denied(string code, string text) =>
        Results.Json(
            new
            {
                errcode = 88,
                sub_code = code,
                sub_msg = text,
                errmsg = $"ding talk error[subcode={code},submsg={text}]",
                request_id = phones.NextRequestId(),
            }
        );

    private sealed record Message(
        [property: JsonPropertyName("userid_list")] string People,
        [property: JsonPropertyName("msg")] Body Body
    );

    private sealed record Body([property: JsonPropertyName("action_card")] ActionCard Card);

    private sealed record ActionCard(string Title, [property: JsonPropertyName("single_url")] string Url);

    private sealed record Question([property: JsonPropertyName("task_id")] long Task);

    private sealed record SignIn(string Code);

    private sealed record Person(string UnionId);

    private sealed record Colleague(string UserId);
}
