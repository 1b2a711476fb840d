using Web.Live;

namespace Web.Tests.Live;

/// <summary>
/// Sound may be lost: a listener misses a packet if another push is being written to its connection at that moment, or
/// if the hub stalls for a second. So a test's speaker goes on, as a microphone does. <see cref="VoiceFanTests"/> checks
/// exactly which packets are sent.
/// </summary>
internal static class Speaking
{
    private const int MaxTries = 3;

    /// <summary>By then the hub has dropped the last packet, so the two do not arrive together.</summary>
    private static readonly TimeSpan Again = TimeSpan.FromMilliseconds(2 * RelayVoice.KeptMilliseconds);

    public static async Task UntilHeardAsync(Func<Task> speak, Task heard)
    {
        for (var tries = 0; tries < MaxTries && !heard.IsCompleted; tries++)
        {
            await speak();
            await heard
                .WaitAsync(Again)
                .ConfigureAwait(
                    ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext
                );
        }

        await heard;
    }
}
