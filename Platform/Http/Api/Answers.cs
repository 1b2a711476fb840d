using System.Globalization;

namespace Platform.Http;

/// <summary>How every route answers: a value, nothing, or a refusal with its status.</summary>
public static class Answers
{
    /// <summary>What a caller is told to wait, in seconds, where nothing better is known.</summary>
    private const int RetrySeconds = 2;
    private const int Attempts = 5;

    public static Answer<T> Ok<T>(T value) => value;

    /// <summary>What is not there and what is not for the caller both come as null.</summary>
    public static Answer<T> Found<T>(T? value)
        where T : class => value is null ? CommonRefusals.NotFound : Ok(value);

    public static Answer<T> Either<T>((Refusal? Refusal, T? Value) outcome)
        where T : class => outcome.Refusal ?? Found(outcome.Value);

    public static Answer<T> Created<T>(T value) => new(value, StatusCodes.Status201Created);

    /// <summary>Tells the API's document that what the route answers is <see cref="Created"/>.</summary>
    public static void Creates(this RouteHandlerBuilder route) =>
        route.WithMetadata(new ProducesResponseTypeMetadata(StatusCodes.Status201Created));

    /// <summary>Nothing to tell but that it is done, or why not.</summary>
    public static Answer Done(Refusal? refusal) => new(refusal is null ? null : Refused(refusal));

    public static Refused Refused(Refusal refusal) => new(refusal, null, null);

    /// <summary>Refuses an input of which several fields may be wrong; the first one's rule stands for all.</summary>
    public static Refused Refused(IReadOnlyDictionary<string, Refusal> fields) =>
        new(fields.Count == 1 ? fields.Values.First() : CommonRefusals.Invalid, null, fields);

    /// <summary>Refuses, and says of a field what is to be better.</summary>
    public static Refused Refused(Refusal refusal, string field, Refusal advice) =>
        new(refusal, null, new Dictionary<string, Refusal> { [field] = advice });

    /// <summary>Refuses for now; <paramref name="retryAfter"/> is rounded up to whole seconds.</summary>
    public static Refused Refused(Refusal refusal, TimeSpan retryAfter) => new(refusal, retryAfter, null);

    /// <summary>
    /// Where two changes collide, the one that came second is decided again on what is there by then, so that nobody is asked
    /// to press the button again. Every command carries an id by which it is done once.
    /// </summary>
    public static async ValueTask<object?> UntilDecided(
        EndpointFilterInvocationContext call,
        EndpointFilterDelegate next
    )
    {
        for (var attempt = 1; ; attempt++)
        {
            var answer = await next(call);
            if (
                attempt == Attempts
                || answer is not IAnswer { Refused.Refusal: var refusal }
                || refusal != CommonRefusals.Overtaken
            )
            {
                return answer;
            }
        }
    }

    /// <summary>Writes a refusal where no handler runs; nothing where the answer has begun.</summary>
    public static Task Write(HttpContext context, Refusal refusal, int? status = null, TimeSpan? retryAfter = null) =>
        context.Response.HasStarted
            ? Task.CompletedTask
            : Write(context, refusal, status ?? refusal.Status, retryAfter, null);

    internal static Task Write(
        HttpContext context,
        Refusal refusal,
        int status,
        TimeSpan? retryAfter,
        IReadOnlyDictionary<string, Refusal>? fields
    )
    {
        context.Response.StatusCode = status;
        context.Response.Headers.CacheControl = "no-store";
        if (status is StatusCodes.Status429TooManyRequests or StatusCodes.Status503ServiceUnavailable)
        {
            var seconds = Math.Max(1, (int)Math.Ceiling(retryAfter?.TotalSeconds ?? RetrySeconds));
            context.Response.Headers.RetryAfter = seconds.ToString(CultureInfo.InvariantCulture);
        }

        if (RefusalPage.IsWanted(context.Request))
        {
            return RefusalPage.Write(context, refusal);
        }

        return context.Response.WriteAsJsonAsync(
            RefusalView.From(refusal, fields),
            ApiJson.Options,
            context.RequestAborted
        );
    }
}
