using System.CommandLine;
using System.Diagnostics;
using System.Security.Cryptography;
using Grains.Core;
using Storage;
using Storage.Backups;

namespace Bench.Backups;

/// <summary>What one command took, as a process of its own.</summary>
/// <param name="AddedMb">To the folder of daily backups and the off-site folder together.</param>
internal sealed record BackupFigures(double Seconds, long PeakMemoryMb, double AddedMb);

/// <summary>
/// <c>backup</c>: nights with few and with many media, a night without uploads, <c>kill -9</c> at the first deletion of a
/// rotation, and a restore from the off-site folder. It ends with an error if a backup is not whole.
/// </summary>
internal sealed class BackupNightsCommand(string root, HubDatabase database)
{
    private const int FilmMegabytes = 64;

    private string Daily => Path.Combine(root, "daily");

    private string Offsite => Path.Combine(root, "offsite");

    public static Command Create()
    {
        var megabytes = Shared.Number("--megabytes", 2048, "of media; the run needs four times as much disk");
        var kills = Shared.Number("--kills", 6, "rotations that are killed");
        var json = Shared.Json();
        var command = new Command("backup", "measure daily and off-site backups, and kill their rotation")
        {
            megabytes,
            kills,
            json,
        };
        command.SetAction(
            async (parsed, cancellation) =>
            {
                var folder = Directory.CreateTempSubdirectory("hub-backup-").FullName;
                try
                {
                    var storage = new StorageOptions { Data = Path.Combine(folder, "data") };
                    await Provision.FillAsync(storage, 2000);
                    await using var database = await HubDatabase.OpenAsync(storage, cancellation);
                    var steps = await new BackupNightsCommand(folder, database).PlayAsync(
                        parsed.GetValue(megabytes),
                        parsed.GetValue(kills)
                    );
                    Report.Show(
                        $"backups of 2,000 members and {parsed.GetValue(megabytes)} MB of media",
                        steps,
                        "load: none"
                    );
                    await Report.WriteAsync(steps.ToDictionary(), parsed.GetValue(json), cancellation);
                }
                finally
                {
                    Directory.Delete(folder, recursive: true);
                }
            }
        );
        return command;
    }

    private async Task<List<(string Name, BackupFigures Figures)>> PlayAsync(int megabytes, int kills)
    {
        Directory.CreateDirectory(Daily);
        Directory.CreateDirectory(Offsite);
        await UploadAsync();
        List<(string, BackupFigures)> steps = [("one film", await RunAsync("daily-backup", "run"))];
        for (var kill = 0; kill < kills; kill++)
        {
            await KillRotationAsync(kill % 2 == 0 ? Daily : Offsite);
        }

        for (var films = 1; films < megabytes / FilmMegabytes; films++)
        {
            await UploadAsync();
        }

        steps.Add(("all films", await RunAsync("daily-backup", "run")));
        steps.Add(("no uploads", await RunAsync("daily-backup", "run")));
        var key = Path.Combine(database.Folder, BackupKey.FileName);
        steps.Add(
            (
                "restore",
                await RunAsync("restore", "--from-offsite", "--key-file", key, "--data", Path.Combine(root, "copy"))
            )
        );
        return steps;
    }

    private async Task KillRotationAsync(string folder)
    {
        await database.Execute(MediaStore.Remove($"1 = 1"));
        await UploadAsync();
        using (var process = Start("daily-backup", "run", "--Backups:Keep=1"))
        using (var watcher = new FileSystemWatcher(folder) { IncludeSubdirectories = true })
        {
            var deleted = new TaskCompletionSource();
            watcher.Deleted += (_, _) => deleted.TrySetResult();
            watcher.EnableRaisingEvents = true;
            await Task.WhenAny(deleted.Task, process.WaitForExitAsync());
            process.Kill();
            await process.WaitForExitAsync();
            await RunAsync("daily-backup", "verify");
            await Console.Error.WriteLineAsync(
                $"rotation in {Path.GetFileName(folder)} ended with code {process.ExitCode}; both places have a whole backup"
            );
        }

        // In place of waiting for the dead process's turn to lapse.
        await database.Execute($"update daily_backup set writing = null");
    }

    private Task<MediaRow> UploadAsync() =>
        new MediaStore(database, TestDate.Clock).SaveAsync(
            new NewMedia("m-bench0", null, MediaPurpose.Film, null, "video/mp4", 0, 0) { Most = long.MaxValue },
            new MemoryStream(RandomNumberGenerator.GetBytes(FilmMegabytes << 20), writable: false)
        );

    private async Task<BackupFigures> RunAsync(params string[] arguments)
    {
        var (before, watch, peak) = (StoredBytes(), Stopwatch.StartNew(), 0L);
        using var process = Start(arguments);
        while (!process.WaitForExit(TimeSpan.FromMilliseconds(50)))
        {
            peak = Math.Max(peak, PeakBytes(process));
        }

        return process.ExitCode == 0
            ? new(
                Math.Round(watch.Elapsed.TotalSeconds, 1),
                peak >> 20,
                Math.Round((StoredBytes() - before) / (double)(1 << 20), 1)
            )
            : throw new InvalidOperationException(
                $"{string.Join(' ', arguments)} failed: {await process.StandardOutput.ReadToEndAsync()}"
            );
    }

    private static long PeakBytes(Process process)
    {
        try
        {
            process.Refresh();
            return process.PeakWorkingSet64;
        }
        catch (InvalidOperationException)
        {
            // It has just ended.
            return 0;
        }
    }

    private Process Start(params string[] arguments)
    {
        var start = new ProcessStartInfo("dotnet", [Repository.Hub, .. arguments])
        {
            RedirectStandardOutput = true,
            Environment =
            {
                ["HUB__Data"] = database.Folder,
                ["HUB__Backups__Folder"] = Daily,
                ["HUB__Offsite__Folder"] = Offsite,
            },
        };
        TestDate.PassOn(start);
        return Process.Start(start)!;
    }

    private long StoredBytes() =>
        new[] { Daily, Offsite }
            .SelectMany(static it => new DirectoryInfo(it).GetFiles("*", SearchOption.AllDirectories))
            .Sum(static it => it.Length);
}
