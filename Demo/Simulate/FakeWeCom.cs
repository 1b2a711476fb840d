using System.Text;
using System.Text.Json.Serialization;
using Microsoft.AspNetCore.Http;
using Platform.Core;

namespace Demo.Simulate;

/// <summary>
/// 企业微信: drops without a word what comes twice, and what goes beyond 30 a minute. The limits are those of 发送应用消息
/// in its reference. The codes are listed in binarywang/WxJava, WxCpErrorMsgEnum.java.
/// </summary>
internal sealed class FakeWeCom(Simulator phones)
{
    /// <summary>The only app that the company has.</summary>
    private const long Agent = 1;
    private const int MaxPeopleInCall = 1_000;
    private const int TitleBytes = 128;
    private const int MaxMessagesAMinute = 30;
    private const int MaxMessagesAnAccountDay = 200;
    private static readonly TimeSpan China = TimeSpan.FromHours(8);
    private static readonly TimeSpan SameAgain = TimeSpan.FromMinutes(30);

    private ProviderFaults Faults => phones.Get(DeliveryChannel.WeCom);

    public void Map(WebApplication app)
    {
        app.MapGet("/cgi-bin/gettoken", (string? corpsecret) => Token(corpsecret));
        // 企业微信 and 微信 share this address. Only an app of 企业微信 has an agent.
        app.MapGet("/connect/oauth2/authorize", (string redirect_uri, string state, HttpRequest phone) =>
        {
            if (!phone.Query.ContainsKey("agentid"))
            {
                return phones.Payments.WeChat.Authorize(phone);
            }

            return Faults.Domain is { } domain && new Uri(redirect_uri).Authority != domain
                ? Refused(50001)
                : phones.Vouch(phone, redirect_uri, state);
        });
        app.MapGet("/wwlogin/sso/login", (string login_type, string redirect_uri, string state, HttpRequest desk) =>
            login_type == "CorpApp" && state.All(char.IsAsciiLetterOrDigit)
                ? phones.Vouch(desk, redirect_uri, state)
                : Results.BadRequest()
        );
        app.MapGet("/cgi-bin/auth/getuserinfo", (string? access_token, string code) =>
            phones.Take(() => CheckApp(access_token) ?? UserInfo(code))
        );
        app.MapGet("/cgi-bin/agent/get", (string? access_token, long agentid) =>
            phones.Take(() => CheckApp(access_token) ?? App(agentid))
        );
        app.MapPost("/cgi-bin/message/send", (string? access_token, Message message) =>
            phones.Take(() => CheckApp(access_token) ?? Send(message))
        );
    }

    private IResult Token(string? secret)
    {
        if (secret is null or Simulator.WrongSecret)
        {
            return Refused(40001);
        }

        var (token, seconds) = phones.Tokens.Issue(DeliveryChannel.WeCom);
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

    private IResult? CheckApp(string? token) =>
        phones.Knows(DeliveryChannel.WeCom, token) switch
        {
            null => Refused(42001),
            false => Refused(40014),
            true => Faults.Stranger ? Refused(60020) : null,
        };

    /// <summary>Who is in no company has an openid. Who is in a partner's has that company's id before their own.</summary>
    private IResult UserInfo(string code) =>
        phones.Holder(code) is not { } user ? Refused(40029)
        : phones.IsGone(DeliveryChannel.WeCom, user)
            ? Results.Json(
                new
                {
                    errcode = 0,
                    errmsg = "ok",
                    openid = user,
                }
            )
        : Results.Json(
            new
            {
                errcode = 0,
                errmsg = "ok",
                userid = user,
            }
        );

    /// <summary>binarywang/WxJava, WxCpAgent.java.</summary>
    private IResult App(long agent) =>
        agent == Agent
            ? Results.Json(
                new
                {
                    errcode = 0,
                    errmsg = "ok",
                    close = 0,
                    redirect_domain = Faults.Domain,
                }
            )
            : Refused(301002);

    private IResult Send(Message message)
    {
        var people = message.ToUser.Split('|', StringSplitOptions.RemoveEmptyEntries);
        if (Faults.Busy || people.Length > MaxPeopleInCall)
        {
            return Refused(Faults.Busy ? 45009 : 40058);
        }

        var midnight = new DateTimeOffset(phones.Now.ToOffset(China).Date, China);
        if (
            phones.Accounts is { } accounts
            && phones.Count(DeliveryChannel.WeCom, midnight) + people.Length > accounts * MaxMessagesAnAccountDay
        )
        {
            return Refused(45009);
        }

        var gone = people.Where(person => phones.IsGone(DeliveryChannel.WeCom, person)).ToList();
        if (gone.Count == people.Length)
        {
            return Refused(81013);
        }

        var bytes = Encoding.UTF8.GetBytes(message.Card.Title);
        var title = Encoding.UTF8.GetString(bytes, 0, Math.Min(TitleBytes, bytes.Length));
        foreach (var person in people.Except(gone))
        {
            var own = phones.On(DeliveryChannel.WeCom, person, phones.Now - SameAgain);
            var twice =
                message.CheckTwice == 1 && own.Exists(rung => rung.Title == title && rung.Url == message.Card.Url);
            if (!twice && own.Count(rung => rung.At > phones.Now.AddMinutes(-1)) < MaxMessagesAMinute)
            {
                phones.Ring(DeliveryChannel.WeCom, person, title, message.Card.Url);
            }
        }

        var invalid = string.Join('|', gone).ToLowerInvariant();
        return Results.Json(
            new
            {
                errcode = 0,
                errmsg = "ok",
                invaliduser = invalid,
                msgid = "1",
            }
        );
    }

    /// <summary>The request's id and the caller's address are part of the text.</summary>
    private IResult Refused(int code) =>
        Results.Json(
            new
            {
                errcode = code,
                errmsg = $"refused, hint: [{phones.NextRequestId()}], from ip: 203.0.113.7, "
                    + $"more info at https://open.work.weixin.qq.com/devtool/query?e={code}",
            }
        );

    private sealed record Message(
        [property: JsonPropertyName("touser")] string ToUser,
        [property: JsonPropertyName("textcard")] TextCard Card,
        [property: JsonPropertyName("enable_duplicate_check")] int CheckTwice
    );

    private sealed record TextCard(string Title, string Description, string Url);
}
