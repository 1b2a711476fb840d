using System.Data.Common;
using Microsoft.AspNetCore.Connections;
using Microsoft.Extensions.Logging;

namespace Platform.Http;

/// <summary>
/// Turns whatever a route throws into a refusal without detail: a malformed request says so, everything else is "the
/// hub is away" or, where something may have been stored before the fault, "not certain: try again".
/// The refusal carries the id of the log's entry.
/// </summary>
public sealed class Faults(RequestDelegate next, ILogger<Faults> logger)
{
    private const string NoText = "22021";

    private static readonly string[] FileHeaders = ["ETag", "Content-Range", "Content-Disposition"];

    public async Task InvokeAsync(HttpContext context)
    {
        try
        {
            await next(context);
            await ExplainBareStatusAsync(context);
        }
        catch (OperationCanceledException) when (context.RequestAborted.IsCancellationRequested)
        {
            // The caller went away: there is nobody to answer.
        }
        catch (ConnectionResetException)
        {
            // So did this one, in the middle of the request.
        }
        catch (BadHttpRequestException fault) when (fault.InnerException is UnnamedValueException unnamed)
        {
            await Answers
                .Refused(CommonRefusals.Invalid, unnamed.Field, CommonRefusals.NoSuchChoice)
                .ExecuteAsync(context);
        }
        catch (BadHttpRequestException fault)
        {
            var refusal =
                fault.StatusCode == StatusCodes.Status413PayloadTooLarge
                    ? CommonRefusals.TooLarge
                    : CommonRefusals.Invalid;
            await Answers.Write(context, refusal, fault.StatusCode);
        }
        catch (DbException fault) when (fault.SqlState == NoText)
        {
            // A text with the sign U+0000, which PostgreSQL cannot hold: an id or a word that nothing here is called.
            await Answers.Write(context, CommonRefusals.Invalid);
        }
        catch (InvalidDataException)
        {
            // A multipart body that breaks its own rules.
            await Answers.Write(context, CommonRefusals.Invalid);
        }
        catch (Exception fault)
        {
            var faultId = Unobserved.Covers(context.Request)
                ? null
                : logger.Fault(fault, context.GetEndpoint()?.DisplayName ?? "A request");
            if (context.Response.HasStarted)
            {
                // Half an answer must not look whole. Left to the server, the exception would be logged with its message.
                context.Abort();
                return;
            }

            if (fault is BucketException)
            {
                // What was said about the file does not hold for the refusal.
                context.Response.ContentLength = null;
                Array.ForEach(FileHeaders, name => context.Response.Headers.Remove(name));
                await Answers.Write(context, MediaRefusals.Bucket with { FaultId = faultId });
                return;
            }

            var asksOnly =
                HttpMethods.IsGet(context.Request.Method)
                || HttpMethods.IsHead(context.Request.Method)
                || context.Request.Path.StartsWithSegments("/api/search");
            var refusal =
                DiskSpace.IsExhausted(fault) ? CommonRefusals.DiskFull
                : asksOnly ? CommonRefusals.Unreadable(faultId)
                : CommonRefusals.Uncertain;
            await Answers.Write(context, refusal with { FaultId = faultId });
        }
    }

    /// <summary>
    /// Where the framework itself refused an API request (too large, malformed), it told a status and no rule.
    /// </summary>
    private static Task ExplainBareStatusAsync(HttpContext context) =>
        context.Response is { StatusCode: >= 400 and < 500, HasStarted: false, ContentType: null } response
        && context.Request.Path.StartsWithSegments("/api")
            ? Answers.Write(
                context,
                response.StatusCode == StatusCodes.Status413PayloadTooLarge
                    ? CommonRefusals.TooLarge
                    : CommonRefusals.Invalid,
                response.StatusCode
            )
            : Task.CompletedTask;
}
