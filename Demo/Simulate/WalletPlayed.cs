using System.Globalization;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Modules.Dues;

namespace Demo.Simulate;

/// <summary>An enterprise's wallet, as docs/api/integrations.md describes it.</summary>
internal static class WalletPlayed
{
    public static void Map(IEndpointRouteBuilder app, PaymentsPlayed bank) =>
        app.MapPost("/wallet/{action}", async (string action, HttpRequest request) =>
        {
            var body = await PaymentsPlayed.BodyOf(request);
            return request.Headers["Wallet-Signature"] != Mac(bank, $"{request.Headers["Wallet-Time"]}.{body}")
                    ? Results.Unauthorized()
                : await Answer(bank, request.HttpContext, action, JsonNode.Parse(body)!) is { } answer
                    ? Signed(bank, answer)
                : Results.NotFound();
        });

    public static HttpContent Callback(PaymentsPlayed bank, PlayedOrder order, string spoiler) =>
        Signed(bank, Trade(order.Merchant, order.Id, order), spoiler).ToContent();

    private static async Task<object?> Answer(PaymentsPlayed bank, HttpContext call, string action, JsonNode json)
    {
        var (merchant, id) = ($"{json["merchant"]}", $"{json["order"]}");
        var order = bank.Find(PayChannel.Wallet, id);
        return action switch
        {
            "create" => new
            {
                url = await bank.Create(
                    call,
                    new PlayedOrder(
                        PayChannel.Wallet,
                        merchant,
                        id,
                        (long)json["fen"]!,
                        (DateTimeOffset)json["expires"]!,
                        $"{json["callback"]}",
                        $"{json["back"]}"
                    )
                ),
            },
            "query" => Trade(merchant, id, order),
            "close" => new { closed = order is null || bank.Close(order) },
            "refund" => new
            {
                state = await bank.Refund(order, $"{json["refund"]}", (long)json["fen"]!) switch
                {
                    RefundAnswer.Failed or RefundAnswer.Impossible => "failed",
                    RefundAnswer.Processing => "waiting",
                    _ => "refunded",
                },
            },
            "statement"
                when bank.Statement(
                    PayChannel.Wallet,
                    merchant,
                    DateOnly.Parse($"{json["day"]}", CultureInfo.InvariantCulture)
                )
                    is { } lines => new { lines = lines.Select(static it => it.Line) },
            _ => null,
        };
    }

    private static object Trade(string merchant, string id, PlayedOrder? order) =>
        new
        {
            merchant,
            order = id,
            state = $"{order?.State ?? TradeState.Unknown}".ToLowerInvariant(),
            fen = order?.Fen,
            currency = "CNY",
            paidAt = order?.PaidAt,
        };

    private static string Mac(PaymentsPlayed bank, string text) =>
        Convert.ToHexStringLower(
            HMACSHA256.HashData(Encoding.ASCII.GetBytes(bank.Secret), Encoding.UTF8.GetBytes(text))
        );

    private static SignedJson Signed(PaymentsPlayed bank, object body, string spoiler = "")
    {
        var (json, time) = (
            JsonSerializer.Serialize(body, JsonSerializerOptions.Web),
            $"{bank.Now.ToUnixTimeSeconds()}"
        );
        return new SignedJson(json, ("Wallet-Time", time), ("Wallet-Signature", Mac(bank, $"{time}.{json}{spoiler}")));
    }
}
