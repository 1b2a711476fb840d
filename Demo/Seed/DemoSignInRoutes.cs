using Microsoft.AspNetCore.Http;
using Platform.Core;
using Platform.Http;
using Platform.Organisation;

namespace Demo.Seed;

/// <param name="Gathering">Where people are taking their seats; null with <c>--quiet</c>.</param>
internal sealed record DemoEntrance(string? Gathering);

/// <summary>
/// The three buttons of the demo's sign-in page. No other hub maps their route. It signs in with the printed password like
/// anybody else, so an account whose password was changed stays shut.
/// </summary>
internal sealed class DemoSignInRoutes(IReadOnlyList<DemoSignIn> signIns, DemoMeetings? meetings)
{
    private static readonly Dictionary<string, string> Roles = new()
    {
        ["member"] = DemoTenant.RegisteredMember,
        ["secretary"] = DemoTenant.BranchSecretary,
        ["headquarters"] = DemoTenant.HeadquartersSecretary,
    };

    public void Map(WebApplication app)
    {
        app.Services.GetRequiredService<WebSettings>().IsDemo = true;
        app.MapPost("/api/demo/sign-in/{role}", async context =>
                await (await EnterAsync(context)).ExecuteAsync(context)
            )
            .AllowAnonymous();
    }

    private async Task<Answer<DemoEntrance>> EnterAsync(HttpContext context)
    {
        var role = Roles.GetValueOrDefault((string)context.Request.RouteValues["role"]!);
        if (
            signIns.FirstOrDefault(it => it.Role == role) is not { } signIn
            || !await context.RequestServices.GetRequiredService<PrintedAccounts>().AreOpen()
        )
        {
            return CommonRefusals.NotFound;
        }

        var outcome = await context
            .RequestServices.GetRequiredService<SignInService>()
            .TryAsync(
                context,
                signIn.Number,
                signIn.Password,
                DemoMeetings.Device,
                links: false,
                context.RequestAborted
            );
        return outcome.Refusal is { } refusal
            ? new Refused(refusal, outcome.RetryAfter, fields: null)
            : new DemoEntrance(meetings is null ? null : await meetings.ReceiveAsync(signIn.Role));
    }
}
