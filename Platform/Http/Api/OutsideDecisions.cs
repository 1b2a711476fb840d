using System.Globalization;
using Microsoft.Extensions.DependencyInjection;

namespace Platform.Http;

/// <summary>Reads the header with which an officer of the root records what the level above has decided (docs/api/integrations.md).</summary>
public static class OutsideDecisions
{
    private const string Header = "X-Hub-Outside";

    public static ValueTask<object?> Filter(EndpointFilterInvocationContext call, EndpointFilterDelegate next) =>
        HttpMethods.IsPost(call.HttpContext.Request.Method) && call.HttpContext.Request.Headers[Header] is [{ } stated]
            ? Run(stated, call, next)
            : next(call);

    private static async ValueTask<object?> Run(
        string stated,
        EndpointFilterInvocationContext call,
        EndpointFilterDelegate next
    )
    {
        var services = call.HttpContext.RequestServices;
        var today = services
            .GetRequiredService<HubCalendar>()
            .DateOf(services.GetRequiredService<TimeProvider>().Now());
        if (
            stated.Split(' ', 2) is not [var date, var escaped]
            || !DateOnly.TryParseExact(date, "O", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
            || day > today
            || day < today.AddYears(-1)
            || PlainText.Line(Uri.UnescapeDataString(escaped), OutsideDecision.MaxReferenceLength) is not { } reference
        )
        {
            return Answers.Refused(FlowRefusals.OutsideDecision);
        }

        using var decision = OutsideDecision.Begin(day, reference);
        return await next(call);
    }
}
