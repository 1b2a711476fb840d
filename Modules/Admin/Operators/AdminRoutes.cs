namespace Modules.Admin;

/// <summary>系统管理: how operators sign in, the overview, and members' accounts.</summary>
[Tags("Admin")]
internal sealed class AdminRoutes : IRoutes
{
    /// <summary>A web node reports every second.</summary>
    private static readonly TimeSpan Heard = TimeSpan.FromSeconds(10);

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyPost(
                "/admin/key",
                static (OperatorSignIn request, HttpContext context, OperatorSignInService service) =>
                    service.KeyAsync(context, request)
            )
            .AllowAnonymous();
        api.MapLazyPost(
                "/admin/sign-in",
                static (OperatorSignIn request, HttpContext context, OperatorSignInService service) =>
                    service.SignInAsync(context, request)
            )
            .AllowAnonymous();
        var anyone = api.MapAdmin();
        anyone.MapLazyGet("/me", static (Operating caller) => Answers.Ok(caller.Operator));
        anyone.MapLazyPost("/sign-out", SignOut);
        anyone.MapLazyGet("/overview", Overview);
        api.MapAdmin(Duty.Security).MapLazyPost("/accounts", Account);
    }

    private static async Task<Answer> SignOut(HttpContext context, OperatorSessions sessions)
    {
        await sessions.End(OperatorHandler.SessionOf(context.Request)!);
        if (OtherScheme.SessionOf(context.Request, Caller.OperatorScheme) is { } other)
        {
            await sessions.End(other);
        }

        context.DeleteCookie(Caller.OperatorScheme, SessionCookie.Options(context.Request, null));
        return Answers.Done(null);
    }

    private static async Task<Answer<OverviewView>> Overview(
        Operating caller,
        Alarms alarms,
        OperatorAccounts operators,
        DisasterRecovery recovery,
        HubDatabase database,
        IGrainFactory grains,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        var now = clock.Now();
        var told = await grains.GetGrain<IOperationsGrain>(IOperationsGrain.Key).Read(now - Heard);
        return new OverviewView(
            now,
            [.. await alarms.Troubles(cancellation)],
            (await alarms.AddressesOf(caller.Operator.Id, cancellation)).Count > 0,
            database.Product,
            [
                .. told
                    .Samples.GroupBy(static it => it.Node, static (node, samples) => samples.Last())
                    .Select(static it => new NodeLoad(it.Node, it.Connections, it.Processor, it.MemoryMb, it.Polling)),
            ],
            [.. (await operators.All(cancellation)).Select(static it => it.Operator)],
            await operators.AreSeparate(cancellation),
            await recovery.Read(now, cancellation)
        );
    }

    private static async Task<Answer<AccountState>> Account(
        AccountRequest request,
        Operating caller,
        AccountService accounts,
        AccountLocks locks,
        SessionEnds sessions,
        CancellationToken cancellation
    )
    {
        if (RegistrationNumber.Parse(request.Number, out var number) is { } malformed)
        {
            return malformed;
        }

        if (await accounts.Find(number, cancellation) is not { Member: var member })
        {
            return AccountRefusals.Unknown;
        }

        var (state, ended) = await locks.Take(caller, member, request.Step);
        sessions.Ended(member, ended);
        return state;
    }
}

/// <summary>How the hub is doing. Without troubles, all is well.</summary>
/// <param name="Reachable">Alarms reach the caller on some channel.</param>
/// <param name="Separate">三员分立 is on.</param>
internal sealed record OverviewView(
    DateTimeOffset At,
    Trouble[] Troubles,
    bool Reachable,
    string Database,
    NodeLoad[] Nodes,
    Operator[] Operators,
    bool Separate,
    DisasterRecoveryView Recovery
);

/// <summary>A web node's last second.</summary>
internal sealed record NodeLoad(string Node, int Connections, double Processor, int MemoryMb, int Polling);

/// <summary>The exact registration number of an account, and what to do with it. It is sent in the body, so that no proxy logs it.</summary>
internal sealed record AccountRequest(string? Number, AccountStep Step);
