using Microsoft.Extensions.DependencyInjection;
using Platform.Http;
using Platform.Organisation;

namespace Web.Live;

/// <summary>The HTTP side of SignalR's negotiation and long polling.</summary>
internal static class PollEndpoints
{
    /// <summary>
    /// Answers the negotiate request. A WebSocket ignores the id and authenticates again, so it may open on any web
    /// node.
    /// </summary>
    public static async Task NegotiateAsync(HttpContext context)
    {
        var (user, scopes) = (context.User, context.Features.Get<ApiToken>()?.Scopes);
        var id = await PollsOf(context)
            .OfferAsync(new PollCaller(user.Member(), user.Session(), scopes, Throttle.AddressOf(context)));
        context.Response.ContentType = "application/json";
        await context.Response.WriteAsync(
            $$"""{"negotiateVersion":1,"connectionId":"{{id}}","connectionToken":"{{id}}","availableTransports":"""
                + """[{"transport":"WebSockets","transferFormats":["Text"]},"""
                + """{"transport":"LongPolling","transferFormats":["Text"]}]}""",
            context.RequestAborted
        );
    }

    public static async Task PollAsync(HttpContext context)
    {
        var (request, response) = (context.Request, context.Response);
        var action = request.Method switch
        {
            "GET" => PollAction.Receive,
            "POST" => PollAction.Send,
            _ => PollAction.Close,
        };
        using var body = new MemoryStream();
        await request.Body.CopyToAsync(body, context.RequestAborted);
        long? number = long.TryParse(request.Query["n"], out var counted) ? counted : null;
        var poll = new LongPollCall($"{request.Query["id"]}", context.User.Session(), action, body.ToArray(), number);

        var answer = await PollsOf(context).RouteAsync(poll, context.RequestAborted);

        // The security headers meant for pages would be larger than most of these responses.
        response.Headers.Clear();
        response.Headers.CacheControl = "no-store";
        response.Headers.XContentTypeOptions = "nosniff";
        response.StatusCode = answer.Status;
        if (answer.Body.Length > 0)
        {
            (response.ContentType, response.ContentLength) = ("text/plain; charset=utf-8", answer.Body.Length);
            await response.Body.WriteAsync(answer.Body, context.RequestAborted);
        }
    }

    private static LivePolls PollsOf(HttpContext context) => context.RequestServices.GetRequiredService<LivePolls>();
}
