using System.Collections.Concurrent;
using System.Text.Json.Serialization;
using Grains.Core;
using Microsoft.AspNetCore.Http;

namespace Demo.Simulate;

/// <summary>钉钉: takes any message, and says only afterwards who did not get it.</summary>
internal static class DingTalkPlayed
{
    private const int PeopleMost = 100;
    private const int DayMost = 500;
    private const string Union = "union-";
    private static readonly TimeSpan China = TimeSpan.FromHours(8);

    public static void Map(WebApplication app, Simulator phones)
    {
        var results = new ConcurrentDictionary<long, object>();
        var asked = new ConcurrentDictionary<long, int>();
        app.MapGet("/gettoken", (string? appsecret) => appsecret is null or Simulator.WrongSecret
                ? Refused(40089)
                : Results.Json(
                    new
                    {
                        errcode = 0,
                        errmsg = "ok",
                        access_token = phones.Token(Way.DingTalk),
                        expires_in = 7_200,
                    }
                ));
        app.MapPost("/topapi/message/corpconversation/asyncsend_v2", (string? access_token, Message message) =>
            phones.Take(() =>
            {
                var people = message.People.Split(',');
                if (phones.Knows(Way.DingTalk, access_token) is not true and var known)
                {
                    return Refused(known is null ? 42001 : 40014);
                }

                if (phones.Of(Way.DingTalk).Busy || people.Length > PeopleMost)
                {
                    return Refused(phones.Of(Way.DingTalk).Busy ? 90018 : 40035);
                }

                var midnight = new DateTimeOffset(phones.Now.ToOffset(China).Date, China);
                var gone = people.Where(person => phones.IsGone(Way.DingTalk, person)).ToList();
                var forbidden = people
                    .Except(gone)
                    .Where(person =>
                    {
                        var today = phones.On(Way.DingTalk, person, midnight);
                        return phones.Of(Way.DingTalk).Swallows
                            || today.Count >= DayMost
                            || today.Exists(rung => rung.Title == message.Body.Card.Title);
                    })
                    .ToList();
                var rung = people.Except(gone).Except(forbidden).ToList();
                rung.ForEach(person =>
                    phones.Ring(Way.DingTalk, person, message.Body.Card.Title, message.Body.Card.Url)
                );
                var task = results.Count + 1L;
                results[task] = new
                {
                    invalid_user_id_list = gone,
                    forbidden_user_id_list = forbidden,
                    failed_user_id_list = Array.Empty<string>(),
                    unread_user_id_list = rung,
                };
                return Results.Json(
                    new
                    {
                        errcode = 0,
                        errmsg = "ok",
                        task_id = task,
                    }
                );
            })
        );
        // It knows at the second question.
        app.MapPost("/topapi/message/corpconversation/getsendresult", (Question question) => Results.Json(
                new
                {
                    errcode = 0,
                    errmsg = "ok",
                    send_result = asked.AddOrUpdate(question.Task, 1, static (_, times) => times + 1) == 1
                        ? new { }
                        : results[question.Task],
                }
            ));
        app.MapGet("/oauth2/auth", (string redirect_uri, string state, HttpRequest phone) =>
            phones.Vouch(phone, redirect_uri, state, "authCode")
        );
        app.MapPost("/v1.0/oauth2/userAccessToken", (SignIn signIn) =>
            Results.Json(new { accessToken = phones.Ticket(signIn.Code) })
        );
        app.MapGet("/v1.0/contact/users/me", (HttpRequest request) =>
        {
            var user = Uri.UnescapeDataString(request.Headers["x-acs-dingtalk-access-token"].ToString());
            return Results.Json(
                new
                {
                    unionId = Union + user,
                    stateCode = "86",
                    mobile = phones.Employee(user).Phone,
                }
            );
        });
        app.MapPost("/topapi/v2/user/get", (Colleague colleague) => Results.Json(
                new
                {
                    errcode = 0,
                    errmsg = "ok",
                    result = new { job_number = phones.Employee(colleague.UserId).StaffNumber },
                }
            ));
        app.MapPost("/topapi/user/getbyunionid", (Person person) => Results.Json(
                new
                {
                    errcode = 0,
                    errmsg = "ok",
                    result = new
                    {
                        contact_type = phones.IsGone(Way.DingTalk, person.UnionId[Union.Length..]) ? 1 : 0,
                        userid = person.UnionId[Union.Length..],
                    },
                }
            ));
    }

    private static IResult Refused(int code) => Results.Json(new { errcode = code, errmsg = "refused" });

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
