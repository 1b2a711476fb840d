using OtpNet;

namespace Platform.Core;

/// <summary>A code on a screen that changes twice a minute. Typing it shows that somebody is in the room.</summary>
public static class RollingCode
{
    public const int CodeSeconds = 30;

    /// <summary>Time to finish typing a code that has just left the screen.</summary>
    private static readonly TimeSpan CodeGrace = TimeSpan.FromSeconds(5);

    /// <summary>The six digits on the hall's screen (RFC 6238). Every web node derives the same code, and nothing is stored.</summary>
    public static string Code(string secret, DateTimeOffset at) =>
        new Totp(Convert.FromHexString(secret), CodeSeconds, OtpHashMode.Sha256).ComputeTotp(at.UtcDateTime);

    public static bool IsCode(string secret, string? typed, DateTimeOffset now)
    {
        var digits = string.Concat(
            (typed ?? "").Where(static it => !char.IsWhiteSpace(it)).Select(RegistrationNumber.Narrow)
        );
        return digits == Code(secret, now) || digits == Code(secret, now - CodeGrace);
    }
}
