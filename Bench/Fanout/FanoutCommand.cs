using System.CommandLine;
using Bench.Fanout.Nodes;
using Bench.Peers;

namespace Bench.Fanout;

/// <summary>What a run is asked for.</summary>
/// <param name="Versus">Peers to measure beside the hub: see <see cref="Peer.Names"/>.</param>
/// <param name="Before">Silo.dll of another build, which takes turns like a peer.</param>
public sealed record FanoutPlan(
    int Members,
    int Rate,
    int Seconds,
    int Warmup,
    string? Json,
    string[] Versus,
    string? Url,
    string? Cookies,
    string? Gathering,
    string? Hub,
    bool Polling = false,
    bool Tls = false,
    int Rounds = 1,
    string? Before = null
);

/// <summary><c>fanout</c>: many members in one room, a steady stream of posts, every delivery counted.</summary>
internal static class FanoutCommand
{
    public static Command Create()
    {
        var members = Shared.Number("--members", 2_000, "connected members in the one room");
        var rate = Shared.Number("--rate", 60, "posts a second, from random members");
        var seconds = Shared.Number("--seconds", 10, "how long it is measured");
        var warmup = Shared.Number("--warmup", 15, "seconds of the same load before the measuring starts");
        var versus = new Option<string[]>("--vs")
        {
            Description = "the same load on others, in the same run: stock (a plain SignalR hub), nchan, bun",
            AllowMultipleArgumentsPerToken = true,
        };
        versus.AcceptOnlyFromAmong(Peer.Names);
        var url = Shared.Text("--url", "a hub that runs already; needs --cookies and --gathering");
        var cookies = Shared.Text("--cookies", "file of session tokens, one a line");
        var gathering = Shared.Text("--gathering", "the gathering to enter");
        var nodes = new Option<int[]>("--nodes")
        {
            Description =
                "spread the room over so many web nodes, each a process beside one silo and PostgreSQL; several numbers are run one after the other",
            AllowMultipleArgumentsPerToken = true,
        };
        var smaller = Shared.Number(
            "--smaller",
            0,
            "with --nodes: first measure another room, of so many members, on the same processes"
        );
        var polling = new Option<bool>("--polling")
        {
            Description = "the hub's members have no WebSocket; not with --nodes",
        };
        var tls = new Option<bool>("--tls") { Description = "the hub and its peers encrypt; not with --nodes" };
        var rounds = new Option<int?>("--rounds")
        {
            Description = "how often each server is measured, in rotating order; default 1",
        };
        var before = Shared.Build("--before", "Silo.dll of another build, which takes turns like a peer");
        var (json, hub) = (Shared.Json(), Shared.Hub());
        var command = new Command("fanout", "measure one room")
        {
            members,
            rate,
            seconds,
            warmup,
            json,
            versus,
            url,
            cookies,
            gathering,
            hub,
            nodes,
            smaller,
            polling,
            tls,
            rounds,
            before,
        };
        command.Validators.Add(result =>
        {
            if (
                result.GetResult(rounds)?.Tokens is [var count]
                && int.TryParse(count.Value, out var requested)
                && requested < 1
            )
            {
                result.AddError("--rounds must be at least 1.");
            }

            if (
                result.GetResult(nodes) is not null
                && (result.GetResult(rounds) ?? result.GetResult(before)) is not null
            )
            {
                result.AddError("--rounds and --before don't go with --nodes.");
            }
        });
        command.SetAction(
            (parsed, cancellation) =>
            {
                var plan = new FanoutPlan(
                    parsed.GetValue(members),
                    parsed.GetValue(rate),
                    parsed.GetValue(seconds),
                    parsed.GetValue(warmup),
                    parsed.GetValue(json),
                    parsed.GetValue(versus) ?? [],
                    parsed.GetValue(url),
                    parsed.GetValue(cookies),
                    parsed.GetValue(gathering),
                    parsed.GetValue(hub),
                    parsed.GetValue(polling),
                    parsed.GetValue(tls),
                    parsed.GetValue(rounds) ?? 1,
                    parsed.GetValue(before)
                );
                return parsed.GetValue(nodes) is [_, ..] counts
                    ? NodesRun.RunAsync(plan, counts, parsed.GetValue(smaller), cancellation)
                    : FanoutRun.RunAsync(plan, cancellation);
            }
        );
        return command;
    }
}
