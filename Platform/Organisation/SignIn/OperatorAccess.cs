using Microsoft.AspNetCore.Authentication;
using Platform.Http;

namespace Platform.Organisation;

/// <summary>
/// Who may see how the hub itself runs: operators with the system duty, and officers of the root committee.
/// </summary>
public sealed class OperatorAccess(IOrganisationStore organisation) : IWebFeature
{
    /// <summary>Null: may look. Else the rule that refuses.</summary>
    public async Task<Refusal?> AuthorizeAsync(HttpContext context, CancellationToken cancellation) =>
        (await context.AuthenticateAsync(Caller.OperatorScheme)).Principal?.IsInRole(nameof(Duty.System)) == true ? null
        : context.User.Identity?.IsAuthenticated != true ? CommonRefusals.NotSignedIn
        : context.User.MustChange() ? AccountRefusals.PasswordMustChange
        : await organisation.Actor(context.User.Member(), cancellation) is { } actor ? Rights.AuthorizeOperator(actor)
        : RightRefusals.OperatorOnly;
}
