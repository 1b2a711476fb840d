using System.CommandLine;
using Platform.Core;

namespace Silo.Commands;

/// <summary><c>clock confirm</c> lets deletions go on after a long stop, or after its clock was set.</summary>
internal static class ClockCommand
{
    public static Command Create(ServerSettings server) =>
        new("clock", "let deletions go on after a long stop or a jump of the clock")
        {
            CommandServices.Create(
                "confirm",
                "this machine's time is right; also while a hub runs",
                server,
                static (_, services, cancellation) => ConfirmAsync(services, Console.Out, cancellation)
            ),
        };

    internal static async Task<int> ConfirmAsync(
        IServiceProvider services,
        TextWriter output,
        CancellationToken cancellation
    )
    {
        var now = services.GetRequiredService<TimeProvider>().Now();
        await output.WriteLineAsync(
            await services.GetRequiredService<ClockGuard>().Confirm("hub", cancellation)
                ? $"the hub now believes that it is {now:u}, and deletions go on"
                : "nothing waits for the clock"
        );
        return ExitCode.Done;
    }
}
