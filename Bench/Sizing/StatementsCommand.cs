using System.CommandLine;
using Bench.Noon;
using Spectre.Console;

namespace Bench.Sizing;

/// <summary><c>statements</c>: where PostgreSQL's time goes in a short lunch break.</summary>
internal static class StatementsCommand
{
    public static Command Create()
    {
        var members = Shared.Number("--members", 500, $"members who take part, at most {NoonCommand.Everyone}");
        var seconds = Shared.Number("--seconds", 60, "length of the break");
        var most = Shared.Number("--most", 20, "statements to list");
        var hub = Shared.Hub();
        var command = new Command("statements", "list the statements that take PostgreSQL the most time at noon")
        {
            members,
            seconds,
            most,
            hub,
        };
        command.SetAction(
            async (parsed, cancellation) =>
            {
                if (
                    parsed.GetValue(members) is < 1 or > NoonCommand.Everyone
                    || parsed.GetValue(seconds) < 1
                    || parsed.GetValue(most) < 1
                )
                {
                    AnsiConsole.WriteLine(
                        $"--members must be between 1 and {NoonCommand.Everyone}, and --seconds and --most at least 1."
                    );
                    return 2;
                }

                var it = await BreakRun.MeasureAsync(
                    parsed.GetValue(members),
                    TimeSpan.FromSeconds(parsed.GetValue(seconds)),
                    parsed.GetValue(hub) ?? Repository.Hub,
                    parsed.GetValue(most),
                    cancellation
                );
                AnsiConsole.WriteLine(
                    $"PostgreSQL used {it.Used[Flow.DatabaseCpu]:F1} s of processor time. The slowest page had a p95 of {it.PageP95Ms} ms, and {it.Failed} members failed."
                );
                return it.Failed == 0 ? 0 : 1;
            }
        );
        return command;
    }
}
