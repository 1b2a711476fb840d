using System.Text;
using System.Text.Json.Serialization;
using Grains.Core;
using Microsoft.AspNetCore.Http;

namespace Demo.Simulate;

/// <summary>企业微信: drops without a word what comes twice, and what goes beyond 30 a minute.</summary>
internal static class WeComPlayed
{
    private const int PeopleMost = 1_000;
    private const int TitleBytes = 128;
    private const int MinuteMost = 30;
    private const int DayMostEach = 200;
    private static readonly TimeSpan China = TimeSpan.FromHours(8);
    private static readonly TimeSpan SameAgain = TimeSpan.FromMinutes(30);

    public static void Map(WebApplication app, Simulator phones)
    {
        app.MapGet("/cgi-bin/gettoken", (string? corpsecret) => corpsecret is null or Simulator.WrongSecret
                ? Refused(40001)
            : phones.Of(Way.WeCom).Stranger ? Refused(60020)
            : Results.Json(
                new
                {
                    errcode = 0,
                    errmsg = "ok",
                    access_token = phones.Token(Way.WeCom),
                    expires_in = 7_200,
                }
            ));
        app.MapGet("/connect/oauth2/authorize", (string redirect_uri, string state, HttpRequest phone) =>
            phones.Vouch(phone, redirect_uri, state)
        );
        app.MapGet("/wwlogin/sso/login", (string login_type, string redirect_uri, string state, HttpRequest desk) =>
            login_type == "CorpApp" && state.All(char.IsAsciiLetterOrDigit)
                ? phones.Vouch(desk, redirect_uri, state)
                : Results.BadRequest()
        );
        // Who is in no company has an openid. Who is in a partner's has that company's id before their own.
        app.MapGet("/cgi-bin/auth/getuserinfo", (string code) => phones.Holder(code) is not { } user ? Refused(40029)
            : phones.IsGone(Way.WeCom, user)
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
            ));
        app.MapPost("/cgi-bin/message/send", (string? access_token, Message message) =>
            phones.Take(() => Send(phones, access_token, message))
        );
    }

    private static IResult Send(Simulator phones, string? token, Message message)
    {
        var people = message.ToUser.Split('|', StringSplitOptions.RemoveEmptyEntries);
        if (phones.Knows(Way.WeCom, token) is not true and var known)
        {
            return Refused(known is null ? 42001 : 40014);
        }

        var faults = phones.Of(Way.WeCom);
        if (faults.Busy || faults.Stranger || people.Length > PeopleMost)
        {
            return Refused(
                faults.Stranger ? 60020
                : faults.Busy ? 45009
                : 40058
            );
        }

        var midnight = new DateTimeOffset(phones.Now.ToOffset(China).Date, China);
        if (
            phones.Accounts is { } accounts
            && phones.Count(Way.WeCom, midnight) + people.Length > accounts * DayMostEach
        )
        {
            return Refused(45009);
        }

        var gone = people.Where(person => phones.IsGone(Way.WeCom, person)).ToList();
        if (gone.Count == people.Length)
        {
            return Refused(81013);
        }

        var bytes = Encoding.UTF8.GetBytes(message.Card.Title);
        var title = Encoding.UTF8.GetString(bytes, 0, Math.Min(TitleBytes, bytes.Length));
        foreach (var person in people.Except(gone))
        {
            var own = phones.On(Way.WeCom, person, phones.Now - SameAgain);
            var twice =
                message.CheckTwice == 1 && own.Exists(rung => rung.Title == title && rung.Url == message.Card.Url);
            if (!twice && own.Count(rung => rung.At > phones.Now.AddMinutes(-1)) < MinuteMost)
            {
                phones.Ring(Way.WeCom, person, title, message.Card.Url);
            }
        }

        return Results.Json(
            new
            {
                errcode = 0,
                errmsg = "ok",
                invaliduser = string.Join('|', gone).ToLowerInvariant(),
                msgid = "1",
            }
        );
    }

    private static IResult Refused(int code) =>
        Results.Json(
            new
            {
                errcode = code,
                errmsg = code == 60020
                    ? "not allow to access from your ip, from ip: 203.0.113.7, more info at https://open.work.weixin.qq.com/devtool/query?e=60020"
                    : "refused",
            }
        );

    private sealed record Message(
        [property: JsonPropertyName("touser")] string ToUser,
        [property: JsonPropertyName("textcard")] TextCard Card,
        [property: JsonPropertyName("enable_duplicate_check")] int CheckTwice
    );

    private sealed record TextCard(string Title, string Description, string Url);
}
