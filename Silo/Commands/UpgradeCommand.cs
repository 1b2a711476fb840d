using System.CommandLine;
using System.Globalization;
using Modules.Admin;
using Modules.Meetings;
using Platform.Core;
using Platform.Storage;

namespace Silo.Commands;

/// <summary>
/// <c>upgrade --check</c> says what this program would do to the database; <c>upgrade</c> does it, as a start would.
/// </summary>
internal static class UpgradeCommand
{
    public static Command Create()
    {
        var (data, database) = (DataOptions.Data(), DataOptions.Database());
        var check = new Option<bool>("--check")
        {
            Description = "show the steps, the time, the disk space and the age of the backup, and change nothing",
        };
        var command = new Command("upgrade", "bring the database up to this version") { check, data, database };
        command.SetAction(
            (parsed, cancellation) =>
                RunAsync(
                    DataOptions.Existing(parsed.GetValue(data)!, parsed.GetValue(database)),
                    parsed.GetValue(check),
                    Console.Out,
                    ProcessClock.Current,
                    cancellation
                )
        );
        return command;
    }

    internal static async Task<int> RunAsync(
        StorageOptions options,
        bool check,
        TextWriter output,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        UpgradePlan plan;
        HeldData[] held;
        await using (var database = await HubDatabase.OpenAsIsAsync(options, cancellation))
        {
            plan = await UpgradePlan.MakeAsync(database, cancellation);
            held = await new RetentionHolds(database).Read(clock.GetUtcNow());
        }

        foreach (var line in Lines(plan, clock.GetUtcNow()))
        {
            await output.WriteLineAsync(line.ToString(CultureInfo.InvariantCulture));
        }

        if (held is not [])
        {
            await RetentionCommand.ShowAsync(held, output);
        }

        if (plan.Obstacles is not [])
        {
            throw new UpgradeBlockedException(plan.Obstacles);
        }

        if (plan.FreeBytes < plan.NeededBytes)
        {
            throw new CommandException(ExitCode.DataFolder, "the disk has too little room for the upgrade");
        }

        // Opening a newer schema changes nothing, and tells whether this program can run on it.
        if (plan.Schema > plan.Program || (!check && plan.Steps.Length > 0))
        {
            using var hold = !check && options.Postgres is null ? DataOptions.Hold(options.Data) : null;
            await (await HubDatabase.OpenAsync(options, cancellation)).DisposeAsync();
            await output.WriteLineAsync(
                plan.Steps.Length > 0 ? "upgraded" : "this program is older than the database, and can run on it"
            );
        }

        return ExitCode.Done;
    }

    private static IEnumerable<FormattableString> Lines(UpgradePlan plan, DateTimeOffset now)
    {
        yield return $"schema: the database has version {plan.Schema}, this program {plan.Program}";
        yield return $"steps: {plan.Steps.Length}";
        foreach (var step in plan.Steps)
        {
            yield return $"  {step.Name}, through {step.Rows:N0} rows";
        }

        if (plan.Steps.Length > 0)
        {
            yield return $"time: about {plan.Seconds} s";
            yield return $"running hubs: stop them first";
        }

        var free = plan.FreeBytes is { } bytes
            ? $"{BackupCommand.Megabytes(bytes)} free"
            : "see on the PostgreSQL server what is free";
        yield return $"disk: the database has {BackupCommand.Megabytes(plan.DatabaseBytes)} and needs about {BackupCommand.Megabytes(plan.NeededBytes)} more; {free}";
        var advice =
            plan.BackupAt is null || now - plan.BackupAt > BackupQueries.Stale
                ? "; make one with: hub backup FILE"
                : "";
        yield return plan.BackupAt is { } at
            ? (FormattableString)$"backup: {(now - at).TotalHours:F1} hours old{advice}"
            : $"backup: none on record{advice}";
    }
}
