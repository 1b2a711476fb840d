using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Microsoft.AspNetCore.Http;
using Platform.Core;

namespace Demo.Simulate;

/// <summary>
/// 飞书: counts the calls of each API by the second and the minute, and says how long to wait. Page names are those of its
/// reference at open.feishu.cn/document.
/// </summary>
internal sealed class FakeFeishu(Simulator phones)
{
    // 发送消息, 批量发送消息 and 获取 user_access_token.
    private const int MaxCallsASecond = 50;
    private const int MaxCallsAMinute = 1_000;
    private const int MaxMessagesAPersonSecond = 5;
    private const int MaxPeopleInCall = 200;
    private const string Bot = "bot";
    private const string SendAsBot = "im:message:send_as_bot";
    private const string SendToMany = "im:message:send_multi_users";

    // 获取用户信息: the 工号 comes only with this permission (chyroc/lark, api_auth_user_info_get.go).
    private const string ReadEmployee = "contact:user.employee:readonly";

    /// <summary>Seconds to wait after too many messages.</summary>
    private const int Reset = 7;

    /// <summary>The company whose people it knows.</summary>
    private const string Tenant = "demo";

    private readonly Dictionary<string, List<DateTimeOffset>> _calls = [];
    private readonly HashSet<(string Person, string Id)> _sent = [];

    private ProviderFaults Faults => phones.Get(DeliveryChannel.Feishu);

    public void Map(WebApplication app)
    {
        var api = app.MapGroup("/open-apis");
        // 通用错误码: every answer names its request in this header.
        api.AddEndpointFilter(
            (call, next) =>
            {
                call.HttpContext.Response.Headers["X-Tt-Logid"] = phones.NextRequestId();
                return next(call);
            }
        );
        api.MapPost("/auth/v3/tenant_access_token/internal", (JsonObject request) =>
            Token((string?)request["app_secret"])
        );
        api.MapPost("/im/v1/messages", (HttpContext context, One one) =>
            phones.Take(() => CheckSending(context) ?? Send(context, one))
        );
        api.MapPost("/message/v4/batch_send/", (HttpContext context, Many many) =>
            phones.Take(() => CheckSending(context) ?? Send(many))
        );
        api.MapGet("/bot/v3/info", (HttpRequest request) => phones.Take(() => CheckApp(request) ?? BotInfo()));
        api.MapGet("/application/v6/scopes", (HttpRequest request) => phones.Take(() => CheckApp(request) ?? Scopes()));
        api.MapGet("/authen/v1/authorize", (string redirect_uri, string state, HttpRequest phone) =>
            phones.Vouch(phone, redirect_uri, state)
        );
        api.MapPost("/authen/v2/oauth/token", (HttpContext context, SignIn signIn) =>
            phones.Take(() => Count(context, reset: 1) ?? Redeem(signIn.Code))
        );
        api.MapGet("/authen/v1/user_info", (HttpRequest request) => UserInfo(Uri.UnescapeDataString(Bearer(request))));
    }

    private IResult Token(string? secret)
    {
        if (secret is null or Simulator.WrongSecret)
        {
            return Refused(10014, StatusCodes.Status200OK);
        }

        var (token, seconds) = phones.Tokens.Issue(DeliveryChannel.Feishu);
        return Results.Json(
            new
            {
                code = 0,
                msg = "ok",
                tenant_access_token = token,
                expire = seconds,
            }
        );
    }

    /// <summary>通用错误码.</summary>
    private IResult? CheckApp(HttpRequest request) =>
        phones.Knows(DeliveryChannel.Feishu, Bearer(request)) is not true ? Refused(99991663)
        : Faults.Stranger ? Refused(99991401, text: "ip 203.0.113.7 is denied by app setting")
        : null;

    private IResult? CheckSending(HttpContext context) =>
        CheckApp(context.Request)
        ?? (
            Faults.IsLacking(SendAsBot)
                ? Refused(99991672, text: $"Access denied. One of the following scopes is required: [{SendAsBot}]")
            : Faults.Busy ? Wait(context, 11232, Reset)
            : Count(context, Reset)
        );

    /// <summary>频控策略: each API is counted by itself.</summary>
    private IResult? Count(HttpContext context, int reset)
    {
        var calls = _calls[context.Request.Path] = _calls.GetValueOrDefault(context.Request.Path, []);
        calls.RemoveAll(call => call <= phones.Now.AddMinutes(-1));
        if (calls.Count >= MaxCallsAMinute)
        {
            return Wait(context, 99991400, (int)Math.Ceiling((calls[0].AddMinutes(1) - phones.Now).TotalSeconds));
        }

        if (calls.Count(call => call > phones.Now.AddSeconds(-1)) >= MaxCallsASecond)
        {
            return Wait(context, 99991400, reset);
        }

        calls.Add(phones.Now);
        return null;
    }

    /// <summary>发送消息, 错误码.</summary>
    private IResult Send(HttpContext context, One one)
    {
        if (Faults.IsLacking(Bot))
        {
            return Refused(230006);
        }

        if (phones.On(DeliveryChannel.Feishu, one.Person, phones.Now.AddSeconds(-1)).Count >= MaxMessagesAPersonSecond)
        {
            return Wait(context, 230020, Reset);
        }

        if ((phones.IsGone(DeliveryChannel.Feishu, one.Person) ? "230029" : Faults.CodeFor(one.Person)) is { } refusal)
        {
            var code = int.Parse(refusal, CultureInfo.InvariantCulture);
            return code is >= 500 and < 600 ? Results.StatusCode(code) : Refused(code);
        }

        if (_sent.Add((one.Person, one.Id)))
        {
            Ring(one.Person, JsonNode.Parse(one.Content)!);
        }

        return Results.Json(new { code = 0, msg = "success" });
    }

    /// <summary>批量发送消息, 错误码. These refusals come with the status 200.</summary>
    private IResult Send(Many many)
    {
        int? refusal =
            Faults.IsLacking(Bot) ? 11205
            : Faults.IsLacking(SendToMany) ? 11203
            : many.People.Length > MaxPeopleInCall ? 10003
            : null;
        if (refusal is { } code)
        {
            return Refused(code, StatusCodes.Status200OK);
        }

        var gone = many.People.Where(person => phones.IsGone(DeliveryChannel.Feishu, person)).ToList();
        foreach (var person in many.People.Except(gone).Where(person => Faults.CodeFor(person) is null))
        {
            Ring(person, many.Card);
        }

        return Results.Json(
            new
            {
                code = 0,
                msg = "ok",
                data = new { message_id = "bm-1", invalid_open_ids = gone },
            }
        );
    }

    /// <summary>chyroc/lark, api_bot_info.go. 2 is "enabled".</summary>
    private IResult BotInfo() =>
        Faults.IsLacking(Bot)
            ? Refused(11205, StatusCodes.Status200OK)
            : Results.Json(
                new
                {
                    code = 0,
                    msg = "ok",
                    bot = new { activate_status = 2 },
                }
            );

    /// <summary>chyroc/lark, api_application_scope_list.go. 1 is "granted".</summary>
    private IResult Scopes()
    {
        string[] all = [SendAsBot, SendToMany, ReadEmployee];
        var scopes = all.Select(scope => new { scope_name = scope, grant_status = Faults.IsLacking(scope) ? 2 : 1 });
        return Results.Json(
            new
            {
                code = 0,
                msg = "success",
                data = new { scopes },
            }
        );
    }

    private IResult Redeem(string code) =>
        phones.Ticket(code) is { } token ? Results.Json(new { code = 0, access_token = token }) : Refused(20003);

    private IResult UserInfo(string user)
    {
        var employee = phones.Employee(user);
        var data = new
        {
            open_id = user,
            tenant_key = phones.IsGone(DeliveryChannel.Feishu, user) ? "another" : Tenant,
            employee_no = Faults.IsLacking(ReadEmployee) ? null : employee.StaffNumber,
            mobile = employee.Phone,
        };
        return Results.Json(new { code = 0, data });
    }

    private void Ring(string person, JsonNode card) =>
        phones.Ring(
            DeliveryChannel.Feishu,
            person,
            (string)card["header"]!["title"]!["content"]!,
            (string)card["elements"]![0]!["actions"]![0]!["url"]!
        );

    private static string Bearer(HttpRequest request) => request.Headers.Authorization.ToString()["Bearer ".Length..];

    private static IResult Wait(HttpContext context, int code, int seconds)
    {
        context.Response.Headers["x-ogw-ratelimit-reset"] = seconds.ToString(CultureInfo.InvariantCulture);
        return Refused(code, StatusCodes.Status429TooManyRequests, "request trigger frequency limit");
    }

    private static IResult Refused(int code, int status = StatusCodes.Status400BadRequest, string text = "refused") =>
        Results.Json(new { code, msg = text }, statusCode: status);

    private sealed record One(
        [property: JsonPropertyName("receive_id")] string Person,
        string Content,
        [property: JsonPropertyName("uuid")] string Id
    );

    private sealed record Many([property: JsonPropertyName("open_ids")] string[] People, JsonNode Card);

    private sealed record SignIn(string Code);
}
