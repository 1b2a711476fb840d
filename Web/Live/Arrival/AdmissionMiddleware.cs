using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Http.Features;
using Platform.Http;
using Platform.Sockets;
using Web.Hosting;

namespace Web.Live;

/// <summary>
/// Limits new connections to the SignalR hub. A request is rejected as busy if this web node is cut off from the cluster, or if it exceeds
/// a limit of <see cref="SocketAdmission"/>. The limits are checked before any costly work. Only clients that pass authentication then use
/// up the node's shared rate of handshakes.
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
        // Other paths are not limited here, and a long-polling client was admitted at its negotiate request.
        if (!context.Request.Path.StartsWithSegments(OwnOrigin.LivePath) || OwnOrigin.IsPoll(context.Request))
        {
            await next(context);
            return;
        }

        var address = Throttle.AddressOf(context);
        if (readiness.IsCutOff)
        {
            await RejectAsBusy(context, metricReason: "cut-off");
            return;
        }

        // This limits the handshakes per second, both of the IP address and of the whole node.
        if (!admission.TryBeginHandshake(address))
        {
            await RejectAsBusy(context, metricReason: "rate");
            return;
        }

        // This takes one of the address's connection slots, which the finally block gives back.
        if (!admission.TryEnter(address))
        {
            await RejectAsBusy(context, metricReason: "address");
            return;
        }

        try
        {
            // The authentication middleware reuses this result. A request that fails here goes on, and authorization rejects it.
            var authentication = await context.AuthenticateAsync();
            if (authentication.Succeeded && !admission.TryAdmitAuthenticated(address))
            {
                await RejectAsBusy(context, metricReason: "rate");
                return;
            }

            await next(context);
        }
        finally
        {
            ReleaseSlot(context, address);
        }
    }

    // Gives the address's slot back: at once for an ordinary request, but for a WebSocket, which outlives its request, only when
    // the connection ends.
    private void ReleaseSlot(HttpContext context, string address)
    {
        if (context.Response.StatusCode != StatusCodes.Status101SwitchingProtocols)
        {
            admission.Leave(address);
            return;
        }

        context
            .Features.GetRequiredFeature<IConnectionCompleteFeature>()
            .OnCompleted(
                addressState =>
                {
                    admission.Leave((string)addressState);
                    return Task.CompletedTask;
                },
                address
            );
    }

    private Task RejectAsBusy(HttpContext context, string metricReason)
    {
        meter.TurnedAway(metricReason);
        return Answers.Write(context, CommonRefusals.Busy, retryAfter: SocketAdmission.RetryAfter());
    }
}
