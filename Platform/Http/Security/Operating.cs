using System.Diagnostics.CodeAnalysis;
using Microsoft.AspNetCore.Http.Features;

namespace Platform.Http;

/// <summary>
/// The operator who calls a route of <see cref="AdminGroup.MapAdmin"/>: a route names it as a parameter.
/// </summary>
[SuppressMessage("Usage", "CA2225", Justification = "The operator stands in the property.")]
public sealed record Operating(Operator Operator)
{
    public static implicit operator Operator(Operating operating) => operating.Operator;

    public static ValueTask<Operating> BindAsync(HttpContext context) =>
        new(context.Features.GetRequiredFeature<Operating>());
}

public static class AdminGroup
{
    /// <summary>
    /// Routes below <c>/api/admin</c>, for operators with one of these duties, or for all operators if none is named.
    /// </summary>
    public static RouteGroupBuilder MapAdmin(this IEndpointRouteBuilder api, params Duty[] duties) =>
        api.MapGroup("/admin")
            .RequireAuthorization(policy =>
                policy
                    .AddAuthenticationSchemes(Caller.OperatorScheme)
                    .RequireRole((duties.Length > 0 ? duties : Enum.GetValues<Duty>()).Select(static duty => $"{duty}"))
            );
}
