using System.CommandLine;
using Platform.Organisation;
using Platform.Storage;
using Silo.Hosting;
using Silo.Import;

namespace Silo.Commands;

/// <summary><c>account first-codes</c>: for the people whose first sign-in codes ran out unused.</summary>
internal static class FirstCodesCommand
{
    public static Command Create()
    {
        var file = new Argument<string>("FILE") { Description = "where the codes are written (mode 0600)" };
        var (data, database) = (DataOptions.Data(), DataOptions.Database());
        var command = new Command("first-codes", "give new first sign-in codes to everybody who has never signed in")
        {
            file,
            data,
            database,
        };
        command.SetAction(
            (parsed, cancellation) =>
                RenewAsync(
                    DataOptions.Existing(parsed.GetValue(data)!, parsed.GetValue(database)),
                    parsed.GetValue(file)!,
                    Console.Out,
                    ProcessClock.Current,
                    cancellation
                )
        );
        return command;
    }

    internal static async Task<int> RenewAsync(
        StorageOptions options,
        string path,
        TextWriter output,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        await using var database = await HubDatabase.OpenAsync(options, cancellation);
        var renewal = new FirstCodeRenewal(database);
        var waiting = await renewal.Waiting(cancellation);
        if (waiting.Count == 0)
        {
            await output.WriteLineAsync("Nobody is waiting for a first code; nothing changed.");
            return ExitCode.Done;
        }

        using var codes = InitialCodes.Create(path);
        await renewal.Replace(codes.Issue(waiting), clock.GetUtcNow(), cancellation);
        codes.Keep();
        await output.WriteLineAsync(
            $"{waiting.Count} new code(s) in {codes.Path}, valid for {AccountLimits.FirstCodeLife.Days} days. The earlier ones no longer work."
        );
        return ExitCode.Done;
    }
}
