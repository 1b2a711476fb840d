using Microsoft.Extensions.DependencyInjection;
using Platform.Http;

namespace Platform.Organisation;

/// <summary>Setting up second factors, and removing those that are lost.</summary>
[Tags("SignIn")]
[OpenToUnconfirmed]
public sealed class FactorRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        // Open to officers whose time is up, since this is what they have to do.
        var own = api.MapGroup("")
            .RequireAuthorization(Caller.EvenMustChange)
            .AddEndpointFilter(
                static (call, next) =>
                    call.HttpContext.User is var user && user.MustChange() && !user.MustEnrol()
                        ? new(Answers.Refused(AccountRefusals.PasswordMustChange))
                        : next(call)
            );
        own.MapLazyGet("/me/factors", async (HttpContext context, SecondFactors factors) =>
        {
            var passkeys = new Passkeys(context.Request, context.User.Member());
            return Answers.Ok(
                new FactorsView(await factors.Get(context.User.Member()), passkeys.Host, passkeys.ArePossible)
            );
        });
        own.MapLazyPost("/me/factors/confirm", Confirm);
        var fresh = own.MapGroup("").AddEndpointFilter(OnlyFresh);
        fresh.MapLazyPost("/me/factors/app/offer", async (Acting acting, HttpContext context, SecondFactors factors) =>
            Answers.Ok(
                Authenticator.KeyOf(
                    await factors.Offer(acting.Actor.Member),
                    context.Request.Host.Host,
                    acting.Actor.Name
                )
            )
        );
        fresh.MapLazyPost("/me/factors/passkey/offer", OfferPasskey);
        fresh.MapLazyPost("/me/factors/recovery", Renew);
        fresh.MapLazyPost(
            "/me/factors/drop",
            async (DropFactor request, HttpContext context, SecondFactors factors, SessionEnds ends) =>
            {
                await factors.Drop(context.User.Member(), request.Passkey);
                ends.Changed(context.User.Member(), []);
                return Answers.Done(null);
            }
        );
        // These answer an offer, which only a fresh session gets.
        own.MapLazyPost(
            "/me/factors/app",
            (AddApp request, HttpContext context, SecondFactors factors, SessionEnds ends) =>
                Add(context, ends, AccountRefusals.FactorWrong, hashes =>
                    factors.AddApp(context.User.Member(), context.User.Session(), request.Code, hashes)
                )
        );
        own.MapLazyPost("/me/factors/passkey", AddPasskey);
        api.MapLazyPost("/members/{id}/factors/remove", Remove);
    }

    private static async ValueTask<object?> OnlyFresh(EndpointFilterInvocationContext call, EndpointFilterDelegate next)
    {
        var services = call.HttpContext.RequestServices;
        return await services
            .GetRequiredService<AccountService>()
            .IsFresh(call.HttpContext.User.Session(), services.GetRequiredService<TimeProvider>().Now())
            ? await next(call)
            : Answers.Refused(AccountRefusals.FactorConfirm);
    }

    private static async Task<Answer> Confirm(
        ConfirmPassword request,
        HttpContext context,
        AccountService accounts,
        SignInService service,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        if (request.Password is not { Length: > 0 and <= PasswordPolicy.Longest * 2 } password)
        {
            return CommonRefusals.Invalid;
        }

        if (
            await service.RecheckAsync(
                context,
                (await accounts.Load(context.User.Member(), cancellation))?.Hash ?? "",
                password,
                cancellation
            ) is
            { } refused
        )
        {
            return refused;
        }

        await accounts.Confirm(context.User.Session(), clock.Now());
        return Answers.Done(null);
    }

    private static async Task<Answer<PasskeyOffer>> OfferPasskey(
        Acting acting,
        HttpContext context,
        SecondFactors factors
    )
    {
        var member = acting.Actor.Member;
        return new PasskeyOffer(
            new Passkeys(context.Request, member).Offer(
                await factors.Offer(member),
                acting.Actor.Name,
                (await factors.Get(member)).Passkeys
            )
        );
    }

    private static Task<Answer<RecoveryView>> AddPasskey(
        AddPasskey request,
        HttpContext context,
        SecondFactors factors,
        SessionEnds ends,
        TimeProvider clock
    ) => Add(context, ends, AccountRefusals.FactorPasskey, async hashes =>
        {
            var (member, name) = (context.User.Member(), SignInRoutes.DeviceName(request.Name, context.Request));
            return
                await factors.Offered(member) is { } offer
                && await new Passkeys(context.Request, member).Accept(offer, request.Answer, name, clock.Now())
                    is { } key
                ? await factors.AddPasskey(member, context.User.Session(), offer, key, hashes)
                : null;
        });

    private static async Task<Answer<RecoveryView>> Add(
        HttpContext context,
        SessionEnds ends,
        Refusal otherwise,
        Func<string[], Task<FactorAdded?>> add
    )
    {
        var codes = NewCodes();
        if (await add([.. codes.Select(InitialCode.Hash)]) is not { } added)
        {
            return otherwise;
        }

        ends.Changed(context.User.Member(), added.Ended);
        return new RecoveryView(added.IsFirst ? codes : []);
    }

    private static async Task<Answer<RecoveryView>> Renew(HttpContext context, SecondFactors factors)
    {
        var codes = NewCodes();
        return await factors.Renew(context.User.Member(), [.. codes.Select(InitialCode.Hash)])
            ? new RecoveryView(codes)
            : AccountRefusals.FactorNone;
    }

    private static async Task<Answer> Remove(
        string id,
        Acting acting,
        IOrganisationStore organisation,
        SecondFactors factors,
        SessionEnds ends,
        CancellationToken cancellation
    )
    {
        var refusal = await organisation.Actor(id, cancellation) is not { } member
            ? CommonRefusals.NotFound
            : AccountRules.AuthorizeCode(acting, member)
                ?? (await factors.IsOn(id) ? null : AccountRefusals.FactorNone);
        if (refusal is null)
        {
            ends.Changed(id, await factors.Remove(id, acting.Actor.Member));
        }

        return Answers.Done(refusal);
    }

    private static string[] NewCodes() =>
        [.. Enumerable.Range(0, SecondFactors.RecoveryCodes).Select(static _ => InitialCode.Create())];
}

/// <param name="Host">Passkeys that were made for another one have stopped working.</param>
/// <param name="PasskeysPossible">False where the hub is open at an IP address or without https.</param>
public sealed record FactorsView(Factors Factors, string Host, bool PasskeysPossible);

public sealed record ConfirmPassword(string? Password)
{
    public override string ToString() => nameof(ConfirmPassword);
}

/// <param name="Code">What the app shows now.</param>
public sealed record AddApp(string? Code);

/// <param name="Options">WebAuthn's creation options as JSON.</param>
public sealed record PasskeyOffer(string Options);

/// <param name="Answer">WebAuthn's answer as JSON.</param>
/// <param name="Name">What the list calls it.</param>
public sealed record AddPasskey(string? Answer, [Optional] string? Name);

/// <param name="Passkey">Its id. If left out, the app is dropped.</param>
public sealed record DropFactor([Optional] string? Passkey);

/// <summary>Recovery codes, shown this once. None where the member keeps those they have.</summary>
public sealed record RecoveryView(string[] Codes)
{
    public override string ToString() => nameof(RecoveryView);
}
