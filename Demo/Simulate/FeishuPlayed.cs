using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;
using Grains.Core;
using Microsoft.AspNetCore.Http;

namespace Demo.Simulate;

/// <summary>飞书: counts calls by the second and the minute, and says how long to wait.</summary>
internal static class FeishuPlayed
{
    private const int SecondMost = 50;
    private const int MinuteMost = 1_000;
    private const int PersonSecondMost = 5;
    private const int PeopleMost = 200;
    private const int Reset = 7;

    /// <summary>The company whose people it knows.</summary>
    private const string Tenant = "demo";

    public static void Map(WebApplication app, Simulator phones)
    {
        var calls = new List<DateTimeOffset>();
        var ids = new HashSet<(string, string)>();
        app.MapPost("/open-apis/auth/v3/tenant_access_token/internal", (JsonObject asked) => (string?)
                asked["app_secret"]
                is null
                    or Simulator.WrongSecret
                ? Refused(10014)
                : Results.Json(
                    new
                    {
                        code = 0,
                        msg = "ok",
                        tenant_access_token = phones.Token(Way.Feishu),
                        expire = 7_200,
                    }
                ));
        app.MapPost("/open-apis/im/v1/messages", (HttpContext context, One one) => phones.Take(() =>
            {
                if (Refuse(context) is { } refused)
                {
                    return refused;
                }

                if (phones.On(Way.Feishu, one.Person, phones.Now.AddSeconds(-1)).Count >= PersonSecondMost)
                {
                    return Wait(context, 230020);
                }

                if (phones.IsGone(Way.Feishu, one.Person))
                {
                    return Refused(230013);
                }

                if (ids.Add((one.Person, one.Id)))
                {
                    Ring(one.Person, JsonNode.Parse(one.Content)!);
                }

                return Results.Json(new { code = 0, msg = "success" });
            }));
        app.MapPost("/open-apis/message/v4/batch_send/", (HttpContext context, Many many) => phones.Take(() =>
            {
                if (Refuse(context) is { } refused)
                {
                    return refused;
                }

                if (many.People.Length > PeopleMost)
                {
                    return Refused(10003);
                }

                var gone = many.People.Where(person => phones.IsGone(Way.Feishu, person)).ToList();
                foreach (var person in many.People.Except(gone))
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
            }));
        app.MapGet("/open-apis/authen/v1/authorize", (string redirect_uri, string state, HttpRequest phone) =>
            phones.Vouch(phone, redirect_uri, state)
        );
        app.MapPost("/open-apis/authen/v2/oauth/token", (SignIn signIn) =>
            Results.Json(new { code = 0, access_token = phones.Ticket(signIn.Code) })
        );
        app.MapGet("/open-apis/authen/v1/user_info", (HttpRequest request) =>
        {
            var user = Uri.UnescapeDataString(Bearer(request));
            var (employee, tenant) = (phones.Employee(user), phones.IsGone(Way.Feishu, user) ? "another" : Tenant);
            return Results.Json(
                new
                {
                    code = 0,
                    data = new
                    {
                        open_id = user,
                        tenant_key = tenant,
                        employee_no = employee.StaffNumber,
                        mobile = employee.Phone,
                    },
                }
            );
        });

        void Ring(string person, JsonNode card) =>
            phones.Ring(
                Way.Feishu,
                person,
                (string)card["header"]!["title"]!["content"]!,
                (string)card["elements"]![0]!["actions"]![0]!["url"]!
            );

        IResult? Refuse(HttpContext context)
        {
            if (phones.Knows(Way.Feishu, Bearer(context.Request)) is not true)
            {
                return Refused(99991663);
            }

            calls.RemoveAll(call => call <= phones.Now.AddMinutes(-1));
            if (calls.Count >= MinuteMost)
            {
                return Wait(context, 99991400, (int)Math.Ceiling((calls[0].AddMinutes(1) - phones.Now).TotalSeconds));
            }

            if (phones.Of(Way.Feishu).Busy || calls.Count(call => call > phones.Now.AddSeconds(-1)) >= SecondMost)
            {
                return Wait(context, 11232);
            }

            calls.Add(phones.Now);
            return null;
        }
    }

    private static string Bearer(HttpRequest request) => request.Headers.Authorization.ToString()["Bearer ".Length..];

    private static IResult Wait(HttpContext context, int code, int seconds = Reset)
    {
        context.Response.Headers["x-ogw-ratelimit-reset"] = seconds.ToString(CultureInfo.InvariantCulture);
        return Results.Json(
            new { code, msg = "request trigger frequency limit" },
            (JsonSerializerOptions?)null,
            null,
            StatusCodes.Status429TooManyRequests
        );
    }

    private static IResult Refused(int code) =>
        Results.Json(
            new { code, msg = "refused" },
            (JsonSerializerOptions?)null,
            null,
            StatusCodes.Status400BadRequest
        );

    private sealed record One(
        [property: JsonPropertyName("receive_id")] string Person,
        string Content,
        [property: JsonPropertyName("uuid")] string Id
    );

    private sealed record Many([property: JsonPropertyName("open_ids")] string[] People, JsonNode Card);

    private sealed record SignIn(string Code);
}
