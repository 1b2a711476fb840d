using Platform.Http;

namespace Platform.Organisation;

/// <summary>
/// Setting a new password. The current one is asked for again, and guessing it is slowed down as at sign-in.
/// </summary>
[Tags("SignIn")]
[OpenToUnconfirmed]
public sealed class PasswordRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api) =>
        api.MapLazyPost("/password", Change).RequireAuthorization(Caller.EvenMustChange);

    private static async Task<Answer> Change(
        PasswordRequest request,
        HttpContext context,
        MemberQueries members,
        AccountService accounts,
        Passwords passwords,
        PasswordPolicy policy,
        SignInThrottle throttle,
        SessionEnds ends,
        SignInService service,
        OwnerChecks checks,
        CancellationToken cancellation
    )
    {
        var (member, session, current) = (context.User.Member(), context.User.Session(), request.Current ?? "");
        if (
            request.Next is not { Length: > 0 } next
            || current.Length > PasswordPolicy.Longest * 2
            || (current.Length == 0 && !await accounts.MaySetFirstPassword(session, cancellation))
        )
        {
            return Answers.Refused(CommonRefusals.Invalid);
        }

        var hash = (await accounts.Load(member, cancellation))?.Hash ?? "";
        if (current.Length > 0 && await service.RecheckAsync(context, hash, current, cancellation) is { } refused)
        {
            return refused;
        }

        // Judging and hashing a password take the processor, too.
        using var turn = await throttle.TurnAsync(known: true, cancellation);
        if (!turn.IsAcquired)
        {
            return Answers.Refused(CommonRefusals.Busy);
        }

        if (next == current)
        {
            return Answers.Refused(AccountRefusals.PasswordWeak, "next", AccountRefusals.PasswordSame);
        }

        if (policy.Advise(next, await members.Profile(member, cancellation)) is { } advice)
        {
            return Answers.Refused(AccountRefusals.PasswordWeak, "next", advice);
        }

        var chosen = passwords.Hash(next);
        if (await ends.ChangeAsync(member, hash, chosen, session) is { } refusal)
        {
            return Answers.Refused(refusal);
        }

        await checks.Announce(member);
        KnownDevice.Write(context, chosen);
        return Answers.Done(null);
    }
}
