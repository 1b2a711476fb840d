using System.Security.Claims;
using System.Text.Encodings.Web;
using Microsoft.AspNetCore.Authentication;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace Modules.Admin;

/// <summary>
/// Knows an operator by a cookie of their own. A member's session opens nothing of theirs, and theirs nothing of a
/// member's.
/// </summary>
public sealed class OperatorHandler(
    IOptionsMonitor<AuthenticationSchemeOptions> options,
    ILoggerFactory loggers,
    UrlEncoder encoder,
    OperatorSessions sessions
) : AuthenticationHandler<AuthenticationSchemeOptions>(options, loggers, encoder)
{
    /// <summary>The id of the session that the request's cookie names.</summary>
    public static string? SessionOf(HttpRequest request) =>
        request.ReadCookie(Caller.OperatorScheme) is { } token ? SessionToken.IdOf(token) : null;

    protected override async Task<AuthenticateResult> HandleAuthenticateAsync()
    {
        if (
            SessionOf(Request) is not { } session
            || await sessions.Use(session, Context.RequestAborted) is not { } found
        )
        {
            return AuthenticateResult.NoResult();
        }

        Context.Features.Set(new Operating(found));
        var identity = new ClaimsIdentity(
            found.Duties.Select(static duty => new Claim(ClaimTypes.Role, $"{duty}")),
            Caller.OperatorScheme
        );
        return AuthenticateResult.Success(
            new AuthenticationTicket(new ClaimsPrincipal(identity), Caller.OperatorScheme)
        );
    }

    protected override Task HandleChallengeAsync(AuthenticationProperties properties) =>
        Answers.Write(Context, OperatorRefusals.SignedOut);

    protected override Task HandleForbiddenAsync(AuthenticationProperties properties) =>
        Answers.Write(Context, OperatorRefusals.Duty);
}
