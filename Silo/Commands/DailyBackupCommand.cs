using System.CommandLine;
using Grains.Admin;
using Grains.Core;
using Microsoft.Extensions.DependencyInjection;
using Storage.Backups;

namespace Silo.Commands;

/// <summary><c>daily-backup run</c>, <c>list</c> and <c>verify</c>. The last two need no database.</summary>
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
            Reading("list", "list them, newest first", server, ListAsync),
            Reading("verify", "read the newest one in each place, with all its media", server, VerifyAsync),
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
                    _ => $"{view.Obstacle?.En ?? view.Failure?.En} {view.Obstacle?.Zh ?? view.Failure?.Zh}",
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
        var damaged = await services.GetRequiredService<MediaDamage>().Uploads(cancellation);
        return await MediaRepair.ReportAsync(damaged, MediaRepair.Advice, output);
    }

    internal static async Task<int> ListAsync(BackupPlaces places, TextWriter output, CancellationToken cancellation)
    {
        var local = DailyFiles(places);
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
            foreach (var (name, bytes) in files)
            {
                await Line(name, bytes, await offsite.ManifestAsync(name, cancellation));
            }
        }

        return ExitCode.Done;

        Task Line(string name, long bytes, BackupManifest? manifest) =>
            output.WriteLineAsync(
                $"  {name}  {BackupCommand.Megabytes(bytes)}  {(manifest is null ? "DAMAGED" : Contents(manifest))}"
            );
    }

    internal static async Task<int> VerifyAsync(BackupPlaces places, TextWriter output, CancellationToken cancellation)
    {
        var results = new List<bool>();
        if (DailyFiles(places) is [var newest, ..])
        {
            results.Add(await IsWholeAsync(newest, () => Task.FromResult(OpenBackup.At(newest, places.Spool))));
        }

        if (places.Offsite.Settings.IsOn)
        {
            var offsite = places.OpenOffsite();
            foreach (var (name, _) in (await offsite.ListAsync(cancellation)).DistinctBy(static it => it.Hub))
            {
                results.Add(await IsWholeAsync($"off-site {name}", () => offsite.OpenAsync(name, cancellation)));
            }
        }

        if (results.Count == 0)
        {
            throw new CommandException(ExitCode.CheckFailed, $"there is no backup in {places.Folder}");
        }

        return results.Contains(false) ? ExitCode.CheckFailed : ExitCode.Done;

        async Task<bool> IsWholeAsync(string name, Func<Task<OpenBackup>> open)
        {
            try
            {
                using var backup = await open();
                var lacking = await backup.VerifyAsync(cancellation);
                await output.WriteLineAsync(
                    lacking.Count == 0
                        ? $"ok    {name}: {Contents(backup.Manifest)}"
                        : $"FAIL  {name} lacks {lacking.Count} media file(s). Run hub media repair, then hub daily-backup run"
                );
                return lacking.Count == 0;
            }
            catch (BackupException)
            {
                await output.WriteLineAsync($"FAIL  {name} is damaged or cannot be read. Run hub daily-backup run");
                return false;
            }
        }
    }

    private static string Contents(BackupManifest manifest) =>
        $"{manifest.Tables.Single(static table => table.Name == "member").Rows} members, {BackupCommand.MediaFiles(manifest)} media files"
        + (manifest.MediaMissing > 0 ? $", {manifest.MediaMissing} MISSING" : "");

    private static List<string> DailyFiles(BackupPlaces places) =>
        Directory.Exists(places.Folder)
            ?
            [
                .. Directory
                    .GetFiles(places.Folder, "hub-????-??-??-??????.zip")
                    .OrderDescending(StringComparer.Ordinal),
            ]
            : [];

    private static Command Reading(
        string name,
        string description,
        ServerSettings server,
        Func<BackupPlaces, TextWriter, CancellationToken, Task<int>> action
    )
    {
        var (data, key) = (DataOptions.Data(), BackupCommand.KeyFile());
        var command = new Command(name, description) { data, key };
        command.SetAction(
            async (parsed, cancellation) =>
            {
                using var places = new BackupPlaces(
                    server,
                    DataOptions.Writable(parsed.GetValue(data)!),
                    parsed.GetValue(key)
                );
                return await action(places, Console.Out, cancellation);
            }
        );
        return command;
    }
}
