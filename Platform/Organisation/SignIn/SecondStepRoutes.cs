using Platform.Http;

namespace Platform.Organisation;

/// <summary>The second step of a sign-in: a code from the app, a passkey or a recovery code.</summary>
[Tags("SignIn")]
public sealed class SecondStepRoutes : IRoutes
{
    private const int AppDigits = 6;

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/sign-in/second-step", Ways).AllowAnonymous();
        api.MapLazyPost("/sign-in/second-step", Take).Shows(Shown.Office).AllowAnonymous();
    }

    private static async Task<Answer<SecondStepView>> Ways(
        HttpContext context,
        SignInService service,
        SecondFactors factors
    )
    {
        if (await service.WaitingAsync(context) is not var (id, entrant))
        {
            return AccountRefusals.SignInAgain;
        }

        var held = await factors.Get(entrant.Member);
        return new SecondStepView(
            held.HasApp,
            new Passkeys(context.Request, entrant.Member).CreateChallenge(id, held.Passkeys)
        );
    }

    private static async Task<Answer<MeView>> Take(
        SecondStepRequest request,
        HttpContext context,
        SignInService service,
        SecondFactors factors,
        MeReader me,
        CancellationToken cancellation
    )
    {
        if (await service.WaitingAsync(context) is not var (id, entrant))
        {
            return AccountRefusals.SignInAgain;
        }

        var (member, code) = (entrant.Member, request.Code ?? "");
        var (refusal, wait) =
            request.Passkey is { } answer ? (await SignsAsync(answer) ? null : AccountRefusals.FactorPasskey, null)
            : code.Count(char.IsLetterOrDigit) <= AppDigits ? await factors.TryApp(member, code)
            : (
                await factors.TryRecovery(member, hash => InitialCode.Verify(hash, code))
                    ? null
                    : AccountRefusals.FactorWrong,
                (TimeSpan?)null
            );
        return await me.AnswerAsync(
            refusal is null ? await service.FinishAsync(context, id, entrant) : new SignInOutcome(refusal, wait),
            cancellation
        );

        async Task<bool> SignsAsync(string answer) =>
            await new Passkeys(context.Request, member).Check(id, answer, (await factors.Get(member)).Passkeys)
                is var (key, counter)
            && await factors.Count(key, counter);
    }
}

/// <summary>What the member can take the second step with, besides a recovery code.</summary>
/// <param name="Passkey">WebAuthn's request options as JSON; absent where the member has no passkey for this host.</param>
public sealed record SecondStepView(bool HasApp, string? Passkey);

/// <param name="Code">From the app, or a recovery code.</param>
/// <param name="Passkey">WebAuthn's answer as JSON.</param>
public sealed record SecondStepRequest([Optional] string? Code, [Optional] string? Passkey)
{
    public override string ToString() => nameof(SecondStepRequest);
}
