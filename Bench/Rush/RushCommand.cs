using System.CommandLine;

namespace Bench.Rush;

/// <param name="Connections">For HTTP/1.1, beside the socket. Behind nginx one of HTTP/2 does for all.</param>
/// <param name="Warmup">People who have come to another gathering before, at the same pace.</param>
internal sealed record RushPlan(int Members, int Seconds, bool Nginx, int Connections, int Warmup, string? Hub);

/// <param name="SeatedP95Ms">From the tap until somebody has a seat and has heard the speaker.</param>
/// <param name="Refused">People who were refused or cut off at any step, or had heard nothing after a minute.</param>
/// <param name="Requests">For one person, as Chromium makes them.</param>
/// <param name="LoadCoreShare">Near 1, the times are the load generator's and not the hub's.</param>
internal sealed record RushFigures(
    int Members,
    int Seconds,
    int SeatedP50Ms,
    int SeatedP95Ms,
    int Refused,
    int Requests,
    double HubCpuMsPerMember,
    double? NginxCpuMsPerMember,
    double LoadCoreShare
);

/// <summary><c>rush</c>: everybody taps a summons at once, with an empty cache and no connection.</summary>
internal static class RushCommand
{
    public static Command Create()
    {
        var members = Shared.Number("--members", 2_000, "people who tap the summons");
        var seconds = Shared.Number("--seconds", 10, "within which they all tap");
        var nginx = new Option<bool>("--nginx")
        {
            Description = "behind deploy/nginx.conf, instead of the hub's own TLS",
        };
        var connections = Shared.Number(
            "--connections",
            1,
            "TLS connections for a person's requests; browsers open up to 6"
        );
        var warmup = Shared.Number(
            "--warmup",
            1_000,
            "people who come to another gathering before the measuring starts"
        );
        var (json, hub) = (Shared.Json(), Shared.Hub());
        var command = new Command("rush", "measure a crowd that taps a summons, over TLS")
        {
            members,
            seconds,
            nginx,
            connections,
            warmup,
            json,
            hub,
        };
        command.SetAction(
            async (parsed, cancellation) =>
            {
                var plan = new RushPlan(
                    parsed.GetValue(members),
                    parsed.GetValue(seconds),
                    parsed.GetValue(nginx),
                    parsed.GetValue(connections),
                    parsed.GetValue(warmup),
                    parsed.GetValue(hub)
                );
                if (plan is not { Members: > 0, Seconds: > 0, Connections: > 0, Warmup: >= 0 })
                {
                    await Console.Error.WriteLineAsync(
                        "bench: --members, --seconds and --connections must be 1 or more."
                    );
                    return 2;
                }

                var figures = await RushRun.MeasureAsync(plan, cancellation);
                Report.Show(
                    $"{plan}; lifted: {RushRun.Lifted}",
                    [("hub", figures)],
                    "the hub on core 0, the people on core 1, nginx on either"
                );
                await Report.WriteAsync(figures, parsed.GetValue(json), cancellation);
                return figures.Refused == 0 ? 0 : 1;
            }
        );
        return command;
    }
}
