using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.Logging;
using Platform.Http;
using Platform.Organisation;
using Platform.Storage;

namespace Web.Live;

/// <summary>
/// Stands before every method: keeps a token to its scopes, counts refusals against the connection's budget and
/// turns whatever is thrown into the answer "busy", so that no detail leaves the hub.
/// That answer carries the id of the log's entry.
/// </summary>
public sealed class HubGuard(HubConnections connections, LiveMeter meter, ILogger<HubGuard> logger) : IHubFilter
{
    public async ValueTask<object?> InvokeMethodAsync(
        HubInvocationContext invocationContext,
        Func<HubInvocationContext, ValueTask<object?>> next
    )
    {
        object? answer;
        try
        {
            answer = IsOpenToCaller(invocationContext) ? await next(invocationContext) : new Done(TokenRefusals.Scope);
        }
        catch (Exception fault)
        {
            var faultId = logger.Fault(fault, invocationContext.HubMethodName);
            answer = new Done(
                DiskSpace.IsExhausted(fault) ? CommonRefusals.DiskFull : CommonRefusals.BrokenOff(faultId)
            );
        }

        if (answer is IHubAnswer { Refusal: { } refusal })
        {
            meter.Refusal(refusal.Rule);
            Count(invocationContext);
        }

        return answer;
    }

    private bool IsOpenToCaller(HubInvocationContext call) =>
        connections.Find(call.Context.ConnectionId)?.Scopes is not { } scopes
        || (TokenAccess.Live.TryGetValue(call.HubMethodName, out var needed) && scopes.Contains(needed));

    private void Count(HubInvocationContext invocationContext)
    {
        if (connections.Find(invocationContext.Context.ConnectionId) is { } me && me.Errors.Error())
        {
            connections.Farewell(me, ByeCode.TooManyErrors);
        }
    }
}
