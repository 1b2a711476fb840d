using System.Security.Cryptography;
using OtpNet;

namespace Platform.Organisation;

/// <summary>What an authenticator app needs: the key to type, and the address that its QR code holds.</summary>
public sealed record AuthenticatorKey(string Key, string Address);

/// <summary>
/// The six digits of an authenticator app (RFC 6238). A code works once if its caller stores the step, and takes only
/// later ones.
/// </summary>
public static class Authenticator
{
    private const int KeyBytes = 20;

    public static string NewSecret() => Base32Encoding.ToString(RandomNumberGenerator.GetBytes(KeyBytes));

    /// <param name="account">What the app lists the code under, beside <paramref name="issuer"/>.</param>
    public static AuthenticatorKey KeyOf(string secret, string issuer, string account) =>
        new(secret, new OtpUri(OtpType.Totp, secret, account, issuer).ToString());

    public static string Code(string secret, DateTimeOffset at) =>
        new Totp(Base32Encoding.ToBytes(secret)).ComputeTotp(at.UtcDateTime);

    /// <summary>
    /// The step that the code belongs to: the current one or a neighbour. Null: none, or there is no secret.
    /// </summary>
    public static long? StepOf(string secret, string? typed, DateTimeOffset now)
    {
        var digits = string.Concat(
            (typed ?? "").Where(static it => !char.IsWhiteSpace(it)).Select(RegistrationNumber.Narrow)
        );
        return
            secret.Length > 0
            && new Totp(Base32Encoding.ToBytes(secret)).VerifyTotp(
                now.UtcDateTime,
                digits,
                out var step,
                new VerificationWindow(1, 1)
            )
            ? step
            : null;
    }
}
