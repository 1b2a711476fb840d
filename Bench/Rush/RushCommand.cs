using System.CommandLine;

namespace Bench.Rush;

internal enum WarmRoutes
{
    /// <summary>A link, with a session and an empty cache.</summary>
    Empty,

    /// <summary>A link, in a browser that has the service worker and has been in a room, but has no connection or TLS session.</summary>
    Warm,

    /// <summary>The summons on 今天, in such a browser whose page is connected.</summary>
    Open,

    /// <summary>A link in 企业微信, with an empty cache and no session.</summary>
    WeCom,
}

/// <param name="Connections">The most for requests, beside the socket; null for as many as Chromium opened.</param>
/// <param name="Warmup">People who have come to another gathering before, at the same pace.</param>
internal sealed record RushPlan(
    int Members,
    int Seconds,
    WarmRoutes Way,
    bool Nginx,
    int? Connections,
    int Warmup,
    bool Floor,
    bool Quiet,
    bool Browser,
    int Years,
    string? Hub
)
{
    internal double TapEveryMs => Seconds * 1_000.0 / Members;
}

/// <summary><c>rush</c>: everybody taps a summons at once.</summary>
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
        var way = new Option<WarmRoutes>("--way")
        {
            Description = "how they come: with an empty cache (default), a warm one, an open page or a 企业微信 link",
        };
        var noFloor = new Option<bool>("--no-floor") { Description = "leaves out the same rush on bare Kestrel" };
        var noQuiet = new Option<bool>("--no-quiet") { Description = "leaves out the same rush without a speaker" };
        var noBrowser = new Option<bool>("--no-browser")
        {
            Description = "sends no real Chromium with the crowd, which then has its core to itself",
        };
        var connections = new Option<int?>("--connections")
        {
            Description = "TLS connections for a person's requests, at most; default as many as Chromium opens",
        };
        var warmup = Shared.Number(
            "--warmup",
            1_000,
            "people who come to another gathering before the measuring starts; 0: the first after a start"
        );
        var (years, json, hub) = (Shared.Years(), Shared.Json(), Shared.Hub());
        var command = new Command("rush", "measure a crowd that taps a summons, over TLS")
        {
            members,
            seconds,
            way,
            nginx,
            connections,
            warmup,
            noFloor,
            noQuiet,
            noBrowser,
            years,
            json,
            hub,
        };
        command.SetAction(
            async (parsed, cancellation) =>
            {
                var plan = new RushPlan(
                    parsed.GetValue(members),
                    parsed.GetValue(seconds),
                    parsed.GetValue(way),
                    parsed.GetValue(nginx),
                    parsed.GetValue(connections),
                    parsed.GetValue(warmup),
                    !parsed.GetValue(noFloor),
                    !parsed.GetValue(noQuiet),
                    !parsed.GetValue(noBrowser),
                    parsed.GetValue(years),
                    parsed.GetValue(hub)
                );
                if (plan is not { Members: > 0, Seconds: > 0, Connections: null or > 0, Warmup: >= 0 })
                {
                    await Console.Error.WriteLineAsync(
                        "bench: --members, --seconds and --connections must be 1 or more."
                    );
                    return 2;
                }

                var figures = await RushRun.MeasureAsync(plan, cancellation);
                Show(plan, figures);
                await Report.WriteAsync(figures, parsed.GetValue(json), cancellation);
                return figures.Refused == 0 && (!plan.Browser || figures.BrowserSeatedMs is not null) ? 0 : 1;
            }
        );
        return command;
    }

    private static void Show(RushPlan plan, RushFigures figures)
    {
        List<(string Name, CrowdFigures Figures)> servers = [("hub", figures)];
        if (figures.Quiet is { } quiet)
        {
            servers.Add(("quiet hub", quiet));
        }

        if (figures.Floor is { } floor)
        {
            servers.Add(("floor", floor));
        }

        Report.Show(
            $"{plan}; lifted: {RushRun.Lifted}",
            servers,
            "the server on core 0, the people and Chromium on core 1, nginx on either"
        );
        Report.Show(
            "those already seated",
            [("hub", figures.AlreadySeated!)],
            $"the chair and {Meeting.Listeners} listeners"
        );
        Console.Error.WriteLine(
            figures.BrowserSeatedMs is { } took ? $"The real Chromium was seated and hearing after {took} ms."
            : plan.Browser ? "The real Chromium did not get in."
            : "No real Chromium came."
        );
        Console.Error.WriteLine($"Present, as the hub counts: {figures.Present} of {figures.PresentExpected}.");
        foreach (var (name, crowd) in servers)
        {
            foreach (
                var line in crowd
                    .RetryCauses.Select(static it => $"{it.Value} retries: {it.Key}")
                    .Concat(crowd.RefusalCauses.Select(static it => $"{it.Value} refused: {it.Key}"))
            )
            {
                Console.Error.WriteLine($"{name}, {line}");
            }

            if (crowd.LoadFilledItsCore)
            {
                Console.Error.WriteLine(
                    $"The generator filled its core: the waits are partly its own, and not the {name}'s."
                );
            }
        }
    }
}
