using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Platform.Http;
using Platform.Sockets;
using Web.Hosting;

namespace Web.Live;

/// <summary>
/// Rejects requests for a live connection as busy when <see cref="SocketAdmission"/> has no room for them, or when this
/// node is cut off from the cluster. It checks the IP address before any costly work, and checks again after
/// authentication.
/// </summary>
public sealed class AdmissionMiddleware(
    RequestDelegate next,
    SocketAdmission admission,
    HubReadiness readiness,
    LiveMeter meter
)
{
    public async Task InvokeAsync(HttpContext context)
    {
        // A polling client was admitted when it negotiated.
        if (!context.Request.Path.StartsWithSegments(OwnOrigin.LivePath) || OwnOrigin.IsPoll(context.Request))
        {
            await next(context);
            return;
        }

        var address = Throttle.AddressOf(context);
        if (readiness.IsCutOff)
        {
            await TurnAway(context, "cut-off");
        }
        else if (!admission.TryBeginHandshake(address))
        {
            await TurnAway(context, "rate");
        }
        else if (!admission.TryEnter(address))
        {
            await TurnAway(context, "address");
        }
        else
        {
            try
            {
                // The authentication middleware later reuses this result.
                if ((await context.AuthenticateAsync()).Succeeded && !admission.TryAdmitAuthenticated(address))
                {
                    await TurnAway(context, "rate");
                    return;
                }

                await next(context);
            }
            finally
            {
                Leave(context, address);
            }
        }
    }

    // A socket outlives its request, and counts for its address until the connection ends.
    private void Leave(HttpContext context, string address)
    {
        if (context.Response.StatusCode != StatusCodes.Status101SwitchingProtocols)
        {
            admission.Leave(address);
            return;
        }

        context
            .Features.GetRequiredFeature<IConnectionCompleteFeature>()
            .OnCompleted(
                held =>
                {
                    admission.Leave((string)held);
                    return Task.CompletedTask;
                },
                address
            );
    }

    private Task TurnAway(HttpContext context, string reason)
    {
        meter.TurnedAway(reason);
        return Answers.Write(context, CommonRefusals.Busy, retryAfter: SocketAdmission.RetryAfter());
    }
}
