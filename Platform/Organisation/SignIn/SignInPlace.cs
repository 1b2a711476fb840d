using System.Threading.RateLimiting;
using Platform.Http;

namespace Platform.Organisation;

/// <summary>The place of one attempt, held until it is decided, or why it got none.</summary>
public sealed class SignInPlace(RateLimitLease? lease, Refusal? refusal = null, TimeSpan retryAfter = default)
    : IDisposable
{
    public Refusal? Refusal => refusal;

    public TimeSpan RetryAfter => retryAfter;

    public Refused? Refused => refusal is null ? null : Answers.Refused(refusal, retryAfter);

    public void Dispose() => lease?.Dispose();
}
