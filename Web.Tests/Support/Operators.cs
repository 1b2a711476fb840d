using Microsoft.Extensions.DependencyInjection;
using Modules.Admin;
using Platform.Core;
using Platform.Organisation;

namespace Web.Tests.Support;

/// <summary>Operators for tests that are not about their signing in.</summary>
public static class Operators
{
    public const string Password = "lantern walnut harbour 47";

    /// <summary>A caller who is signed in as a new operator with these duties, or with all three.</summary>
    public static async Task<HubCaller> OperatorAsync(this HubServer hub, params Duty[] duties)
    {
        var caller = hub.Anonymous();
        caller.Operator = await hub.Services.OperatorSessionAsync(duties);
        return caller;
    }

    /// <summary>The value of a new operator's cookie.</summary>
    public static async Task<string> OperatorSessionAsync(this IServiceProvider services, params Duty[] duties)
    {
        var (accounts, name, token) = (
            services.GetRequiredService<OperatorAccounts>(),
            NewName(),
            SessionToken.Create()
        );
        Assert.Null(await accounts.Add(name, duties.Length > 0 ? duties : Enum.GetValues<Duty>(), "no code fits"));
        Assert.Null(
            await services
                .GetRequiredService<OperatorSessions>()
                .Open(
                    (await accounts.Find(name))!,
                    step: 1,
                    services.GetRequiredService<Passwords>().Hash(Password),
                    SessionToken.IdOf(token)
                )
        );
        return token;
    }

    public static string NewName() => $"it-{Guid.NewGuid():N}"[..11];
}
