using Platform.Http;

namespace Platform.Organisation;

/// <summary>What a sign-in came to: a session, whose cookies are set, or a refusal.</summary>
public sealed record SignInOutcome(Refusal? Refusal, TimeSpan? RetryAfter = null, string? Session = null);

/// <summary>
/// Decides a sign-in. An unknown number, or a phone that two people share, is treated like a wrong password in every
/// respect: same answer, same work, same waits after as many tries.
/// </summary>
public sealed class SignInService(
    AccountService accounts,
    SessionEnds sessions,
    Passwords passwords,
    SignInThrottle throttle,
    MessagePolicies policies,
    SecondFactors factors,
    HalfSignIns halves,
    IdentityCookie outside,
    Identities identities,
    TimeProvider clock
)
{
    private const string HalfCookie = "hub-second-step";

    /// <param name="number">A registration number or a phone number, in the form in which it is stored.</param>
    /// <param name="links">The outside identity that the browser came from is to be linked.</param>
    public async Task<SignInOutcome> TryAsync(
        HttpContext context,
        string number,
        string password,
        string device,
        bool links,
        CancellationToken cancellation
    )
    {
        var address = Throttle.AddressOf(context);
        var row = await (
            number.Length == RegistrationNumber.Length
                ? accounts.Find(number, cancellation)
                : accounts.FindByPhone(number, cancellation)
        );
        // Guesses by phone and by registration number are counted together.
        number = row?.Number ?? number;
        var hash = row?.Hash ?? "";
        var known = KnownDevice.Read(context.Request, hash.Length > 0 ? hash : passwords.Nobody);
        var source = known ?? address;
        using var place = await throttle.PlaceAsync(address, known, cancellation);
        if (place.Refusal is not null)
        {
            return new SignInOutcome(place.Refusal, place.RetryAfter);
        }

        if (throttle.Try(number, source, hash) is { } wait)
        {
            return new SignInOutcome(AccountRefusals.SignInTooMany, wait);
        }

        if (await VerifyAsync(hash, password, known is not null, cancellation) is not { } verdict)
        {
            return new SignInOutcome(CommonRefusals.Busy);
        }

        if (!verdict.Right)
        {
            return new SignInOutcome(AccountRefusals.SignInWrong);
        }

        if (row!.MustChange && await accounts.HasExpiredCode(row.Member, clock.Now(), cancellation))
        {
            return new SignInOutcome(AccountRefusals.SignInCodeExpired);
        }

        throttle.Right(number, source);
        return await EnterAsync(
            context,
            new Entrant(row.Member, hash, device, IsKnown: known is not null, Provider: null, links),
            verdict.Rehashed
        );
    }

    /// <summary>
    /// Somebody who is signed in types the password again. Guessing is slowed down as at sign-in. Null: it is right.
    /// </summary>
    public async Task<Refused?> RecheckAsync(
        HttpContext context,
        string hash,
        string password,
        CancellationToken cancellation
    )
    {
        var (member, session) = (context.User.Member(), context.User.Session());
        if (throttle.Try(member, session, hash) is { } wait)
        {
            return Answers.Refused(AccountRefusals.SignInTooMany, wait);
        }

        using var turn = await throttle.TurnAsync(known: true, cancellation);
        if (!turn.IsAcquired || !passwords.Check(hash, password).Right)
        {
            return Answers.Refused(turn.IsAcquired ? AccountRefusals.PasswordWrong : CommonRefusals.Busy);
        }

        throttle.Right(member, session);
        return await accounts.HasExpiredCode(member, clock.Now(), cancellation)
            ? Answers.Refused(AccountRefusals.SignInCodeExpired)
            : null;
    }

    /// <summary>A provider has said that this is the member.</summary>
    public async Task<SignInOutcome> VouchAsync(
        HttpContext context,
        string member,
        IProvider provider,
        bool isKnown,
        CancellationToken cancellation
    ) =>
        await EnterAsync(
            context,
            new Entrant(
                member,
                await accounts.Vouched(member, cancellation),
                provider.Title,
                isKnown,
                provider.Provider,
                Links: false
            ),
            rehashed: null
        );

    /// <summary>The member has just chosen a first password on this device.</summary>
    public Task<SignInOutcome> AdmitAsync(HttpContext context, string member, string hash, string? device) =>
        EnterAsync(
            context,
            new Entrant(
                member,
                hash,
                SignInRoutes.DeviceName(device, context.Request),
                IsKnown: true,
                Provider: null,
                Links: false
            ),
            null
        );

    /// <summary>The sign-in of this browser that waits for its second step.</summary>
    public async Task<(string Id, Entrant Entrant)?> WaitingAsync(HttpContext context) =>
        context.Request.ReadCookie(HalfCookie) is { } token
        && SessionToken.IdOf(token) is var id
        && await halves.Find(id) is { } entrant
            ? (id, entrant)
            : null;

    /// <summary>The second step was right.</summary>
    public async Task<SignInOutcome> FinishAsync(HttpContext context, string id, Entrant entrant)
    {
        context.DeleteCookie(HalfCookie, SessionCookie.Options(context.Request, null));
        var outcome = await halves.Spend(id) ? await OpenAsync(context, entrant, entrant.Hash) : null;
        return outcome is null || outcome.Refusal == AccountRefusals.SignInWrong
            ? new SignInOutcome(AccountRefusals.SignInAgain)
            : outcome;
    }

    /// <summary>Null where too many wait. The turn ends with the hash, so the next one runs while a session is stored.</summary>
    private async Task<Passwords.Verdict?> VerifyAsync(
        string hash,
        string password,
        bool isKnown,
        CancellationToken cancellation
    )
    {
        using var turn = await throttle.TurnAsync(isKnown, cancellation);
        return turn.IsAcquired ? passwords.Check(hash, password) : null;
    }

    // Whoever has a second factor is asked for it on every way in: after a reset, and when the company vouches for them.
    private async Task<SignInOutcome> EnterAsync(HttpContext context, Entrant entrant, string? rehashed)
    {
        if (!await factors.IsOn(entrant.Member))
        {
            return await OpenAsync(context, entrant, rehashed ?? entrant.Hash);
        }

        var token = SessionToken.Create();
        var stronger = rehashed is not null && await accounts.Rehash(entrant.Member, entrant.Hash, rehashed);
        await halves.Keep(SessionToken.IdOf(token), stronger ? entrant with { Hash = rehashed! } : entrant);
        context.WriteCookie(HalfCookie, token, SessionCookie.Options(context.Request, HalfSignIns.Life));
        return new SignInOutcome(AccountRefusals.SignInSecondStep);
    }

    /// <param name="kept">The hash to keep: the entrant's, or a stronger one of the same password.</param>
    private async Task<SignInOutcome> OpenAsync(HttpContext context, Entrant entrant, string kept)
    {
        var (token, now) = (SessionToken.Create(), clock.Now());
        var life = entrant.Provider is null
            ? AccountLimits.SessionLife
            : TimeSpan.FromDays((await policies.Now()).OutsideDays);
        var session = new NewSession(SessionToken.IdOf(token), entrant.Device, now, now + life, entrant.IsKnown)
        {
            Provider = entrant.Provider,
        };
        if (await sessions.OpenAsync(entrant.Member, session, entrant.Hash, kept) is { } refusal)
        {
            return new SignInOutcome(refusal);
        }

        SessionCookie.Write(context, token, life);
        if (entrant.Provider is null)
        {
            KnownDevice.Write(context, kept);
        }

        if (entrant.Links && outside.Read(context) is var (provider, subject))
        {
            // Where that cannot be stored now, the member is asked again the next time.
            await identities.Link(entrant.Member, provider, subject);
        }

        return new SignInOutcome(null, Session: session.Id);
    }
}
