using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.Options;

namespace Platform.Organisation;

/// <summary>
/// Checks passwords with the framework's hasher. Every refused attempt costs one slow verification, whether the number
/// is unknown, the code is an initial one or the password is wrong, so that the time tells nothing.
/// </summary>
public sealed class Passwords
{
    private readonly PasswordHasher<string> _hasher;

    /// <param name="options">The hasher's; the framework's defaults where null.</param>
    public Passwords(IOptions<PasswordHasherOptions>? options = null)
    {
        _hasher = new PasswordHasher<string>(options);
        Nobody = _hasher.HashPassword("", SessionToken.Create());
    }

    /// <summary>A hash that no password fits, as strong as a fresh one.</summary>
    public string Nobody { get; }

    /// <summary>What a check found: right or not, and a new hash where the stored one is out of date.</summary>
    public readonly record struct Verdict(bool Right, string? Rehashed);

    public string Hash(string password) => _hasher.HashPassword("", password);

    /// <summary>
    /// Checks against what is stored; empty stands for a number that nobody has, or that has no credential.
    /// </summary>
    public Verdict Check(string hash, string password)
    {
        if (hash.Length == 0 || InitialCode.IsInitial(hash))
        {
            if (InitialCode.Verify(hash, password))
            {
                return new Verdict(true, null);
            }

            _hasher.VerifyHashedPassword("", Nobody, password);
            return default;
        }

        return _hasher.VerifyHashedPassword("", hash, password) switch
        {
            PasswordVerificationResult.Success => new Verdict(true, null),
            PasswordVerificationResult.SuccessRehashNeeded => new Verdict(true, Hash(password)),
            _ => default,
        };
    }
}
