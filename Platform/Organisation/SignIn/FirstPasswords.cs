using Platform.Http;

namespace Platform.Organisation;

/// <summary>
/// Judges and hashes the password of somebody who has no session yet. That takes the processor, so it is bounded like a sign-in.
/// </summary>
public sealed class FirstPasswords(Passwords passwords, PasswordPolicy policy, SignInThrottle throttle) : IWebFeature
{
    /// <summary>The hash, or why there is none.</summary>
    /// <param name="advise">Asks the policy about the password, with what is known of its owner.</param>
    public async Task<(Refused? Refused, string Hash)> HashAsync(
        HttpContext context,
        string? password,
        Func<PasswordPolicy, string, Refusal?> advise
    )
    {
        using var place = await throttle.PlaceAsync(Throttle.AddressOf(context), device: null, context.RequestAborted);
        if (place.Refused is { } refused)
        {
            return (refused, "");
        }

        using var turn = await throttle.TurnAsync(known: false, context.RequestAborted);
        return !turn.IsAcquired ? (Answers.Refused(CommonRefusals.Busy), "")
            : advise(policy, password ?? "") is { } advice
                ? (Answers.Refused(AccountRefusals.PasswordWeak, "password", advice), "")
            : (null, passwords.Hash(password!));
    }
}
