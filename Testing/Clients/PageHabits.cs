namespace Testing;

/// <summary>The times that Hub's page keeps to (<c>Web/ClientApp/src/shared/live</c>), for clients that stand for it.</summary>
public static class PageHabits
{
    /// <summary>Before a message that the hub was too busy for is sent again.</summary>
    public static readonly TimeSpan Resend = TimeSpan.FromSeconds(1.1);

    /// <summary>Until a new connection has to have answered.</summary>
    public static readonly TimeSpan FirstAnswer = TimeSpan.FromSeconds(10);

    /// <summary>Between the tries of a ballot.</summary>
    public static readonly int[] BallotPausesSeconds = [1, 2, 2, 4, 6];

    public static TimeSpan Rejoin() => TimeSpan.FromSeconds(1 + Random.Shared.NextDouble());

    /// <param name="pulseMs">As the answer to <c>Hello</c> has it.</param>
    public static TimeSpan Silence(int pulseMs) => TimeSpan.FromMilliseconds(2.5 * pulseMs);

    /// <param name="attempt">From 1.</param>
    public static TimeSpan Backoff(int attempt) =>
        TimeSpan.FromSeconds(Math.Min(attempt > 49 ? 30 : 3, Math.Pow(2, attempt) / 2))
        * (0.5 + (Random.Shared.NextDouble() / 2));
}
