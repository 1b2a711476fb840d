namespace Platform.Http;

/// <summary>Tells a caller that its command's id was known, and refuses other content under it (docs/api/retries.md).</summary>
public static class Repeats
{
    public const string Mark = "X-Hub-Repeat";

    public static ValueTask<object?> Filter(EndpointFilterInvocationContext call, EndpointFilterDelegate next) =>
        HttpMethods.IsPost(call.HttpContext.Request.Method) ? Compare(call, next) : next(call);

    private static async ValueTask<object?> Compare(EndpointFilterInvocationContext call, EndpointFilterDelegate next)
    {
        var context = call.HttpContext;
        using var sent = SentContent.Begin(() => RequestContent.Get(call));
        // An import begins its answer before it returns.
        context.Response.OnStarting(() =>
        {
            if (sent.Repeat is { } repeat)
            {
                context.Response.Headers[Mark] = $"{repeat}".ToLowerInvariant();
            }

            return Task.CompletedTask;
        });
        var answer = await next(call);
        if (sent.Repeat != Repeat.Changed || context.Response.HasStarted)
        {
            return answer;
        }

        var refusal = CommonRefusals.ContentChanged;
        var view = new ChangedRepeat(refusal.Rule, refusal.Zh, refusal.En, (answer as IAnswer)?.Value);
        return Results.Json(view, ApiJson.Options, statusCode: refusal.Status);
    }

    /// <param name="First">The answer to the request that is stored.</param>
    private sealed record ChangedRepeat(string Rule, string Zh, string En, object? First);
}
