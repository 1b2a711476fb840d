using System.CommandLine;
using Modules.Admin;
using Platform.Core;
using Platform.Storage;
using Platform.Storage.Backups;

namespace Silo.Commands;

/// <summary><c>daily-backup run</c>, <c>take-over</c>, <c>list</c> and <c>verify</c>. The last two need no database.</summary>
internal static class DailyBackupCommand
{
    public static Command Create(ServerSettings server) =>
        new("daily-backup", "make the daily backup now, or list or verify the daily and off-site backups")
        {
            CommandServices.Create(
                "run",
                "make it now, send it off-site and rotate; also while a hub runs",
                server,
                static (_, services, cancellation) => RunAsync(services, Console.Out, cancellation)
            ),
            CommandServices.Create(
                "take-over",
                "this hub is the real one, after a move or beside a copy: back up now, and rotate all that its places hold",
                server,
                static (_, services, cancellation) => TakeOverAsync(services, Console.Out, cancellation)
            ),
            Reading("list", "list them, newest first", server, static (places, _, cancellation) =>
                ListAsync(places, Console.Out, cancellation)
            ),
            Reading(
                "verify",
                "read the newest one in each place, with all its media",
                server,
                static (places, storage, cancellation) =>
                    new BackupVerification(places, storage, Console.Out).RunAsync(cancellation)
            ),
        };

    internal static async Task<int> RunAsync(
        IServiceProvider services,
        TextWriter output,
        CancellationToken cancellation
    )
    {
        var daily = services.GetRequiredService<DailyBackups>();
        var isMade = await daily.RunNow(cancellation);
        var view = await daily.Read(cancellation);
        if (isMade is not true)
        {
            throw new CommandException(
                ExitCode.CheckFailed,
                view.State switch
                {
                    DailyState.Off => "daily backups are off; set Backups:Daily=true",
                    DailyState.Held => "a restored hub makes no daily backup until: hub restore confirm",
                    _ when isMade is null =>
                        "another process is making the daily backup. If it was killed, try again in 5 minutes",
                    _ => $"{view.Failure?.En} {view.Failure?.Zh}",
                }
            );
        }

        var made = (await services.GetRequiredService<BackupQueries>().Latest(1, cancellation))[0];
        await output.WriteLineAsync(
            $"wrote and read back {Path.Combine(view.Folder, made.File)}, {BackupCommand.Megabytes(made.Bytes)}"
        );
        if (view.Offsite is not null)
        {
            await output.WriteLineAsync($"sent it encrypted to {view.Offsite}, and read it back");
        }

        var recovery = await services.GetRequiredService<DisasterRecovery>().Read(made.At, cancellation);
        await output.WriteLineAsync($"{recovery.En}\n{recovery.Zh}");
        var now = services.GetRequiredService<TimeProvider>().Now();
        IWatch[] holds =
        [
            services.GetRequiredService<OwnBackups>(),
            services.GetRequiredService<ClockGuard>(),
            services.GetRequiredService<HeldDeletions>(),
        ];
        foreach (var hold in holds)
        {
            foreach (var trouble in await hold.Troubles(now, cancellation))
            {
                await output.WriteLineAsync($"WARNING: {trouble.En}\n{trouble.Zh}");
            }
        }

        var damage = services.GetRequiredService<MediaDamage>();
        return await MediaRepair.ReportAsync(damage, await damage.Uploads(cancellation), MediaRepair.Advice, output);
    }

    internal static async Task<int> TakeOverAsync(
        IServiceProvider services,
        TextWriter output,
        CancellationToken cancellation
    )
    {
        if ((await services.GetRequiredService<DailyBackups>().Read(cancellation)).State is DailyState.On)
        {
            await services
                .GetRequiredService<OwnBackups>()
                .TakeOver(services.GetRequiredService<TimeProvider>().Now(), cancellation);
        }

        return await RunAsync(services, output, cancellation);
    }

    internal static async Task<int> ListAsync(BackupPlaces places, TextWriter output, CancellationToken cancellation)
    {
        var local = places.DailyFiles();
        await output.WriteLineAsync($"{local.Count} backup(s) in {places.Folder}");
        foreach (var path in local)
        {
            await Line(Path.GetFileName(path), new FileInfo(path).Length, BackupFolder.ManifestOf(path));
        }

        if (places.Offsite.Settings.IsOn)
        {
            var offsite = places.OpenOffsite();
            var files = await offsite.ListAsync(cancellation);
            await output.WriteLineAsync($"{files.Count} off-site backup(s) in {places.Offsite.Settings.Place}");
            foreach (var file in files)
            {
                await Line(file.Name, file.Bytes, file.Manifest);
            }
        }

        return ExitCode.Done;

        Task Line(string name, long bytes, BackupManifest? manifest) =>
            output.WriteLineAsync(
                $"  {name}  {BackupCommand.Megabytes(bytes)}  {(manifest is null ? "DAMAGED" : Contents(manifest))}"
                    + (manifest is { Number: > 0 } ? $"  no. {manifest.Number} by {manifest.Writer}" : "")
            );
    }

    internal static string Contents(BackupManifest manifest) =>
        $"{BackupCommand.Members(manifest)} members, {BackupCommand.MediaFiles(manifest)} media files"
        + (manifest.MediaMissing > 0 ? $", {manifest.MediaMissing} MISSING ({manifest.MediaGivenUp} given up)" : "");

    private static Command Reading(
        string name,
        string description,
        ServerSettings server,
        Func<BackupPlaces, StorageOptions, CancellationToken, Task<int>> action
    )
    {
        var (data, database, key) = (DataOptions.Data(), DataOptions.Database(), BackupCommand.KeyFile());
        var command = new Command(name, description) { data, database, key };
        command.SetAction(
            async (parsed, cancellation) =>
            {
                using var places = new BackupPlaces(
                    server,
                    DataOptions.Writable(parsed.GetValue(data)!),
                    parsed.GetValue(key)
                );
                var storage = DataOptions.Storage(parsed.GetValue(data)!, parsed.GetValue(database));
                await places.RequestHubForKeyAsync(storage, cancellation);
                return await action(places, storage, cancellation);
            }
        );
        return command;
    }
}
