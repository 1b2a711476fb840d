using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http;
using Platform.Core;
using StandardWebhooks;

namespace Demo.Simulate;

/// <summary>
/// An SMS gateway. It takes only what is signed with <see cref="Secret"/>, and shows a phone by its number.
/// </summary>
internal static class SmsPlayed
{
    public const string Path = "/sms";
    public const string Secret = "whsec_ZGVtbyBkZW1vIGRlbW8gZGVtbyBkZW1v";

    private static readonly TimeSpan Drift = TimeSpan.FromMinutes(5);

    public static void Map(WebApplication app, Simulator phones) => app.MapPost(Path, async (HttpRequest request) =>
        {
            using var reader = new StreamReader(request.Body);
            var body = await reader.ReadToEndAsync();
            var at = DateTimeOffset.FromUnixTimeSeconds(long.Parse(Of("timestamp"), CultureInfo.InvariantCulture));
            if (
                (phones.Now - at).Duration() > Drift
                || new StandardWebhook(Secret).Sign(Of("id"), at, body) != Of("signature")
            )
            {
                return Results.Unauthorized();
            }

            var sms = JsonSerializer.Deserialize<JsonObject>(body)!;
            var (phone, values) = ((string)sms["phone"]!, sms["values"]!);
            return phones.Take(() =>
            {
                if (phones.Get(DeliveryChannel.Sms).Busy || phones.IsGone(DeliveryChannel.Sms, phone))
                {
                    return Results.StatusCode(
                        phones.Get(DeliveryChannel.Sms).Busy
                            ? StatusCodes.Status503ServiceUnavailable
                            : StatusCodes.Status422UnprocessableEntity
                    );
                }

                phones.Ring(
                    DeliveryChannel.Sms,
                    phone,
                    values["code"] is { } code ? $"验证码 {code}" : $"你有一条提醒 · {values["time"]}",
                    (string?)values["link"] ?? ""
                );
                return Results.Accepted();
            });

            string Of(string part) => request.Headers[$"webhook-{part}"].ToString();
        });
}
