using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.Logging;
using Platform.Http;
using Platform.Organisation;

namespace Web.Live;

/// <summary>
/// The filter around every hub method. It restricts API tokens to their scopes, and counts refusals against the
/// connection's error budget. It turns any exception into a generic refusal that carries only the id of the log entry,
/// so that no detail leaks.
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
            CountErrorAgainstBudget(invocationContext);
        }

        return answer;
    }

    private bool IsOpenToCaller(HubInvocationContext call) =>
        connections.Find(call.Context.ConnectionId)?.Scopes is not { } scopes
        || (TokenAccess.Live.TryGetValue(call.HubMethodName, out var needed) && scopes.Contains(needed));

    private void CountErrorAgainstBudget(HubInvocationContext invocationContext)
    {
        if (
            connections.Find(invocationContext.Context.ConnectionId) is { } connection
            && connection.Errors.CountError()
        )
        {
            connections.CloseWithBye(connection, ByeCode.TooManyErrors);
        }
    }
}
