namespace Bench.Rush;

/// <summary>What <c>watchdog.ts</c> does when sound stays away: it asks, and then tries a second socket.</summary>
internal static class Watchdog
{
    private const int AnswerMs = 1_250,
        TryMs = 3_000,
        LastChanceMs = 400;

    public static async Task AskAsync(Crowd crowd, Device device, LiveSocket socket)
    {
        var answer = socket.CallAsync("Heard", "[0]");
        await device.Loop.DelayAsync(AnswerMs * crowd.Patience);
        while (!answer.IsCompleted)
        {
            crowd.Retried("sound stalled, and a second socket was tried");
            var (spare, next) = (
                new LiveSocket(device, crowd.Visit.Socket.Request, resumes: true),
                device.Loop.DelayAsync(TryMs)
            );
            device.Loop.After(TryMs, () => spare.Close("it was too slow"));
            if (await spare.Started)
            {
                spare.Close("it got through");
                await device.Loop.DelayAsync(LastChanceMs);
                if (!answer.IsCompleted)
                {
                    socket.Close("a stalled socket was replaced");
                }
            }

            await next;
        }
    }
}
