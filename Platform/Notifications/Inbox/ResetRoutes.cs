using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Platform.Http;
using Platform.Organisation;

namespace Platform.Notifications;

/// <summary>
/// A forgotten password, replaced with a code sent by SMS. The answers and their delays are the same for any phone.
/// </summary>
[Tags("SignIn")]
public sealed class ResetRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/password/reset", (Sms sms) => Answers.Ok(new ResetView(sms.IsOn))).AllowAnonymous();
        api.MapLazyPost("/password/reset/code", RequestCode).AllowAnonymous();
        api.MapLazyPost("/password/reset", Reset).AllowAnonymous();
    }

    private static Answer RequestCode(
        ResetCodeRequest request,
        HttpContext context,
        PhoneResets resets,
        SignInThrottle throttle
    )
    {
        if (RosterWords.ToTypedPhone(request.Phone) is not { } phone)
        {
            return Answers.Refused(CommonRefusals.PhoneShape);
        }

        if (throttle.Count(Throttle.AddressOf(context)) is { } wait)
        {
            return Answers.Refused(AccountRefusals.SignInTooMany, wait);
        }

        // Not awaited: only a member's phone takes time.
        _ = Task.Run(() => resets.RequestCode(phone));
        return Answers.Done(null);
    }

    private static async Task<Answer> Reset(
        ResetRequest request,
        HttpContext context,
        PhoneResets resets,
        MemberQueries members,
        Passwords passwords,
        PasswordPolicy policy,
        SignInThrottle throttle,
        SessionEnds ends,
        CancellationToken cancellation
    )
    {
        if (RosterWords.ToTypedPhone(request.Phone) is not { } phone)
        {
            return Answers.Refused(CommonRefusals.PhoneShape);
        }

        using var place = await throttle.PlaceAsync(Throttle.AddressOf(context), device: null, cancellation);
        if (place.Refused is { } crowded)
        {
            return crowded;
        }

        using var turn = await throttle.TurnAsync(known: false, cancellation);
        if (!turn.IsAcquired)
        {
            return Answers.Refused(CommonRefusals.Busy);
        }

        // Judged first without the member, so that a password which is weak for anybody costs none of the five tries.
        var next = request.Next ?? "";
        if (policy.Advise(next, member: null) is { } weak)
        {
            return Answers.Refused(AccountRefusals.PasswordWeak, "next", weak);
        }

        // The slow hash runs meanwhile and hides the write that counts a try for a member's phone.
        var trying = Task.Run(() => resets.Try(phone, request.Code), CancellationToken.None);
        var hash = passwords.Hash(next);
        if (await trying is not { } code)
        {
            return Answers.Refused(AccountRefusals.AddressCode);
        }

        if (policy.Advise(next, await members.Profile(code.Member, cancellation)) is { } personal)
        {
            return Answers.Refused(AccountRefusals.PasswordWeak, "next", personal);
        }

        if (await ends.RecoverAsync(code, hash) is { } refusal)
        {
            return Answers.Refused(refusal);
        }

        KnownDevice.Write(context, hash);
        return Answers.Done(null);
    }
}

/// <param name="BySms">False where this hub sends no SMS: then only an officer can help.</param>
public sealed record ResetView(bool BySms);

public sealed record ResetCodeRequest(string? Phone)
{
    public override string ToString() => nameof(ResetCodeRequest);
}

/// <param name="Next">The new password.</param>
public sealed record ResetRequest(string? Phone, string? Code, string? Next)
{
    public override string ToString() => nameof(ResetRequest);
}
