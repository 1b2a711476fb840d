namespace Modules.Admin;

/// <summary>An operator's name and both factors.</summary>
/// <param name="Password">At the first sign-in, the code from <c>hub operator add</c>.</param>
/// <param name="Code">The six digits of the authenticator app.</param>
/// <param name="Next">A new password. The first sign-in needs one.</param>
internal sealed record OperatorSignIn(string? Name, string? Password, string? Code = null, string? Next = null);

/// <summary>
/// Signs operators in. The answer does not tell which of the name, the password and the code was wrong.
/// </summary>
internal sealed class OperatorSignInService(
    OperatorAccounts accounts,
    OperatorSessions sessions,
    Passwords passwords,
    PasswordPolicy policy,
    SignInThrottle throttle,
    TimeProvider clock
) : IWebFeature
{
    private const int MaxName = 100;

    /// <summary>
    /// The key for the authenticator app. It is shown only to the holder of the first code, and never again after that.
    /// </summary>
    public async Task<Answer<AuthenticatorKey>> KeyAsync(HttpContext context, OperatorSignIn request)
    {
        var (refused, account) = await CheckAsync(context, request, static it => it.CodeUntil is not null);
        if (account is null)
        {
            return refused!.Refusal == OperatorRefusals.Wrong ? OperatorRefusals.FirstCode : refused;
        }

        return Authenticator.KeyOf(account.TotpSecret, "Hub", $"{account.Name}@{context.Request.Host.Host}");
    }

    public async Task<Answer<Operator>> SignInAsync(HttpContext context, OperatorSignIn request)
    {
        if (
            request.Next is { } next
            && (next == request.Password ? AccountRefusals.PasswordSame : policy.Advise(next, null, request.Name ?? ""))
                is { } advice
        )
        {
            return Answers.Refused(AccountRefusals.PasswordWeak, "next", advice);
        }

        long? step = null;
        var (refused, account) = await CheckAsync(context, request, it =>
            (step = Authenticator.StepOf(it.TotpSecret, request.Code, clock.Now())) is not null
        );
        if (account is null)
        {
            return refused!;
        }

        if (account.CodeUntil is not null && request.Next is null)
        {
            return AccountRefusals.PasswordMustChange;
        }

        var token = SessionToken.Create();
        if (
            await sessions.Open(
                account,
                step!.Value,
                request.Next is null ? account.Hash : passwords.Hash(request.Next),
                SessionToken.IdOf(token)
            ) is
            { } refusal
        )
        {
            return refusal;
        }

        context.WriteCookie(Caller.OperatorScheme, token, SessionCookie.Options(context.Request, null));
        OtherScheme.Note(context, Caller.OperatorScheme, token, "/api/admin/sign-out", null);
        return account.Operator;
    }

    /// <param name="also">
    /// What has to hold besides the password. Failing it is slowed down like a wrong password.
    /// </param>
    private async Task<(Refused? Refused, OperatorAccount? Account)> CheckAsync(
        HttpContext context,
        OperatorSignIn request,
        Func<OperatorAccount, bool> also
    )
    {
        if (request is not { Name.Length: > 0 and <= MaxName, Password.Length: > 0 and <= PasswordPolicy.Longest * 2 })
        {
            return (Answers.Refused(CommonRefusals.Invalid), null);
        }

        var (address, name) = (Throttle.AddressOf(context), $"operator {request.Name.Trim().ToLowerInvariant()}");
        var account = await accounts.Find(request.Name, context.RequestAborted);
        using var place = await throttle.PlaceAsync(address, device: null, context.RequestAborted);
        if (place.Refused is { } crowded)
        {
            return (crowded, null);
        }

        if (throttle.Try(name, address, account?.Hash ?? "") is { } wait)
        {
            return (Answers.Refused(AccountRefusals.SignInTooMany, wait), null);
        }

        using var turn = await throttle.TurnAsync(known: false, context.RequestAborted);
        if (!turn.IsAcquired)
        {
            return (Answers.Refused(CommonRefusals.Busy), null);
        }

        if (!passwords.Check(account?.Hash ?? "", request.Password).Right || account!.CodeUntil <= clock.Now())
        {
            return (Answers.Refused(OperatorRefusals.Wrong), null);
        }

        // Somebody who has the password could guess the six digits from many addresses, so these tries are also counted together.
        if (throttle.Try(name, "anywhere", account.Hash) is { } guessing)
        {
            return (Answers.Refused(AccountRefusals.SignInTooMany, guessing), null);
        }

        if (!also(account))
        {
            // Not awaited: the time that it takes would tell that the password was right.
            sessions.NoteWrongCode(account).Ignore();
            return (Answers.Refused(OperatorRefusals.Wrong), null);
        }

        throttle.Right(name, address);
        throttle.Right(name, "anywhere");
        return (null, account);
    }
}
