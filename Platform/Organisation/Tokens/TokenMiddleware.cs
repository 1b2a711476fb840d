using System.Security.Claims;
using Platform.Http;

namespace Platform.Organisation;

/// <summary>
/// Knows a program by its bearer token, and lets it through to the routes of its scopes only. Cookies sent with it are
/// dropped.
/// </summary>
public sealed class TokenMiddleware(RequestDelegate next, ApiTokens tokens)
{
    // The collector of /metrics has a bearer token of its own, which that route checks.
    public Task InvokeAsync(HttpContext context)
    {
        if (!Caller.HasToken(context.Request))
        {
            return next(context);
        }

        context.Request.Headers.Cookie = default;
        var path = context.Request.Path;
        return path.StartsWithSegments("/api") || path.StartsWithSegments(OwnOrigin.LivePath)
            ? AdmitAsync(context)
            : next(context);
    }

    private async Task AdmitAsync(HttpContext context)
    {
        var token = await tokens.Use(Caller.Token(context.Request)!, context.RequestAborted);
        var route =
            $"{context.Request.Method} {(context.GetEndpoint() as RouteEndpoint)?.RoutePattern.RawText?.TrimEnd('/')}";
        if (
            token is null
            || !(TokenAccess.All.TryGetValue(route, out var scope) || TokenAccess.Live.TryGetValue(route, out scope))
            || !token.Scopes.Contains(scope)
            || (token.Member is null && route != TokenAccess.ChatPost)
        )
        {
            await Answers.Write(context, token is null ? TokenRefusals.Unknown : TokenRefusals.Scope);
            return;
        }

        context.Features.Set(token);
        context.User = new ClaimsPrincipal(
            new ClaimsIdentity(
                [new(Caller.MemberClaim, token.Member ?? token.Id), new(Caller.SessionClaim, token.Id)],
                "token"
            )
        );
        await next(context);
    }
}
