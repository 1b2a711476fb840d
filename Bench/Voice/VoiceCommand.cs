using System.CommandLine;

namespace Bench.Voice;

/// <param name="Loss">Percent of the writes to and from the listener's browser.</param>
/// <param name="Janus">How many listeners Janus gets; 0 leaves it out.</param>
internal sealed record VoicePlan(
    int Listeners,
    int Rate,
    int Seconds,
    int Warmup,
    int Loss,
    int RoundTripMs,
    bool Tls,
    int Janus,
    string? Hub
);

/// <param name="PlayedShare">Of the packets that were spoken. A pause that was shortened counts as played.</param>
/// <param name="Gaps">How often the listener's buffer ran dry.</param>
/// <param name="DeliveredShare">What the protocol clients got, of what the best served of them got.</param>
/// <param name="MegabytesPerHour">The listener's sound in its WebSocket frames, without messages and without the headers of TCP and IP.</param>
/// <param name="BackToNormalSeconds">From the end of the loss until the delay stays within 50 ms of that before it.</param>
internal sealed record VoiceFigures(
    int Listeners,
    int MouthToEarP50Ms,
    int MouthToEarP95Ms,
    double PlayedShare,
    int Gaps,
    double DeliveredShare,
    int MessageP99Ms,
    double MegabytesPerHour,
    double? BackToNormalSeconds,
    double ShareOfCore,
    double CpuUsPerListenerSecond
)
{
    public double? JanusCpuUsPerListenerSecond { get; init; }
}

/// <summary><c>voice</c>: one speaker and one listener in Chromium, and the rest of the room as protocol clients.</summary>
internal static class VoiceCommand
{
    public static Command Create()
    {
        var listeners = Shared.Number("--listeners", 2_000, "people who listen");
        var rate = Shared.Number("--rate", 10, "messages a second beside the sound");
        var seconds = Shared.Number("--seconds", 30, "how long it is measured");
        var warmup = Shared.Number("--warmup", 20, "seconds of the same load before the measuring starts");
        var loss = Shared.Number("--loss", 0, "with --round-trip: percent of writes that the listener's way loses");
        var roundTrip = Shared.Number("--round-trip", 0, "milliseconds from the listener to the hub and back");
        var tls = new Option<bool>("--tls") { Description = "the hub encrypts" };
        var janus = Shared.Number("--janus", 80, "listeners of Debian's janus, measured afterwards; 0 leaves it out");
        var (json, hub) = (Shared.Json(), Shared.Hub());
        var command = new Command("voice", "measure one voice in a room, from the mouth to the ear")
        {
            listeners,
            rate,
            seconds,
            warmup,
            loss,
            roundTrip,
            tls,
            janus,
            json,
            hub,
        };
        command.SetAction(
            (parsed, cancellation) =>
            {
                var plan = new VoicePlan(
                    parsed.GetValue(listeners),
                    parsed.GetValue(rate),
                    parsed.GetValue(seconds),
                    parsed.GetValue(warmup),
                    parsed.GetValue(loss),
                    parsed.GetValue(roundTrip),
                    parsed.GetValue(tls),
                    parsed.GetValue(janus),
                    parsed.GetValue(hub)
                );
                return RunAsync(plan, parsed.GetValue(json), cancellation);
            }
        );
        return command;
    }

    private static async Task<int> RunAsync(VoicePlan plan, string? json, CancellationToken cancellation)
    {
        if (plan.Janus > 0 && !JanusRun.IsInstalled)
        {
            await Console.Error.WriteLineAsync("Janus is not installed: apt-get install janus, or give --janus 0.");
            return 2;
        }

        var figures = await VoiceRun.MeasureAsync(plan, cancellation) with
        {
            JanusCpuUsPerListenerSecond = plan.Janus > 0 ? await JanusRun.MeasureAsync(plan.Janus, cancellation) : null,
        };
        Report.Show(
            $"{plan}; lifted: {BenchHub.Lifted}",
            [("hub", figures)],
            "the server on core 0, the protocol clients on core 1, and Chromium on either"
        );
        await Report.WriteAsync(figures, json, cancellation);
        return 0;
    }
}
