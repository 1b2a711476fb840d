using Web.Hosting;

namespace Web.Live;

/// <summary>
/// Middleware that holds back browsers while a crowd arrives. TLS handshakes queue under load, and one that is
/// <see cref="AdmissionQueue.Overdue"/> is let through before the browser gives up. That browser gets a small page that
/// reloads itself, and the room's real page once its turn has come. Sending the app to all of them at once would leave
/// no time to let people into the room.
/// </summary>
public sealed class WaitingPage(AdmissionQueue admission, ClientFiles files, TimeProvider time) : IMiddleware
{
    private const string Page = "/waiting.html";

    public Task InvokeAsync(HttpContext context, RequestDelegate next) =>
        context.Request.Path.StartsWithSegments("/room")
        && context.Request.Headers["Sec-Fetch-Mode"] == "navigate"
        && context.Features.Get<HandshakeWait>() is { WasOverdue: true } wait
            ? WaitAsync(context, wait, next)
            : next(context);

    private async Task WaitAsync(HttpContext context, HandshakeWait wait, RequestDelegate next)
    {
        // The wait belongs to the connection, so a reload finds the turn that the first request queued.
        if (wait.Turn is null)
        {
            wait.Turn = QueueAsync(wait);
        }
        else
        {
            // The browser goes on showing the small page meanwhile.
            await wait
                .Turn.WaitAsync(EntranceRoutes.MaxHeld, time, context.RequestAborted)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        if (wait.Turn.IsCompleted)
        {
            await next(context);
            return;
        }

        context.Request.Path = Page;
        context.Response.Headers["Refresh"] = "1";
        await files.Serve(context);
    }

    private async Task QueueAsync(HandshakeWait wait)
    {
        var came = time.GetTimestamp();
        await admission.PassAsync(Lane.Anteroom, wait.Closed);
        // The total wait is recorded later, so that it does not make the member late.
        wait.Add(time.GetElapsedTime(came));
    }
}
