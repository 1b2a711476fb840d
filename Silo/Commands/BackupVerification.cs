using Modules.Admin;
using Platform.Core;
using Platform.Storage;
using Platform.Storage.Backups;

namespace Silo.Commands;

/// <summary><c>daily-backup verify</c>. Where there still is a database, the hub learns of a backup that has gone bad.</summary>
internal sealed class BackupVerification(BackupPlaces places, StorageOptions storage, TextWriter output)
{
    private readonly HashSet<string> _badPlaces = [];
    private bool _isWhole = true;

    public async Task<int> RunAsync(CancellationToken cancellation)
    {
        try
        {
            await ReadAllAsync(cancellation);
        }
        finally
        {
            await NotifyHubAsync(cancellation);
        }

        return _isWhole ? ExitCode.Done : ExitCode.CheckFailed;
    }

    private async Task ReadAllAsync(CancellationToken cancellation)
    {
        if (places.DailyFiles() is [var newest, ..])
        {
            await ReadAsync(
                places.Folder,
                newest,
                () => Task.FromResult(OpenBackup.At(newest, places.Spool, places.Key())),
                cancellation
            );
        }
        else
        {
            _badPlaces.Add(places.Folder);
            // After a disaster only the off-site backups are left.
            _isWhole = places.Offsite.Settings.IsOn;
            await output.WriteLineAsync($"there is no backup in {places.Folder}");
        }

        if (!places.Offsite.Settings.IsOn)
        {
            return;
        }

        var (offsite, place) = (places.OpenOffsite(), places.Offsite.Settings.Place);
        foreach (var (name, _) in (await offsite.ListAsync(cancellation)).DistinctBy(static it => it.Hub))
        {
            await ReadAsync(place, $"off-site {name}", () => offsite.OpenAsync(name, cancellation), cancellation);
        }
    }

    private async Task ReadAsync(string place, string name, Func<Task<OpenBackup>> open, CancellationToken cancellation)
    {
        try
        {
            using var backup = await open();
            var lacking = await backup.VerifyAsync(cancellation);
            var isGood = lacking.Count <= backup.Manifest.MediaGivenUp;
            _isWhole &= isGood;
            // What was already lost when the backup was made has its own alarm.
            if (lacking.Count > backup.Manifest.MediaMissing)
            {
                _badPlaces.Add(place);
            }

            await output.WriteLineAsync(
                isGood
                    ? $"ok    {name}: {DailyBackupCommand.Contents(backup.Manifest)}"
                    : $"FAIL  {name} lacks {lacking.Count} media file(s). Run hub media repair, then hub daily-backup run"
            );
        }
        catch (BackupException fault) when (fault.Fault == BackupFault.Key)
        {
            _isWhole = false;
            await output.WriteLineAsync($"FAIL  {fault.Message}");
        }
        catch (BackupException)
        {
            _isWhole = false;
            _badPlaces.Add(place);
            await output.WriteLineAsync($"FAIL  {name} is damaged or cannot be read. Run hub daily-backup run");
        }
    }

    private async Task NotifyHubAsync(CancellationToken cancellation)
    {
        if (!HubDatabase.MayExist(storage))
        {
            return;
        }

        try
        {
            await using var database = await HubDatabase.OpenAsIsAsync(storage, cancellation);
            if (!await database.HasTableAsync("backup_copy", cancellation))
            {
                return;
            }

            // First, because the off-site place may be unreachable.
            foreach (var place in _badPlaces)
            {
                await DailyBackups.Distrust(database, place, ProcessClock.Current.Now(), cancellation);
            }

            // What was read may have been an older backup, or another hub's.
            if (await new OffsiteWatch(database, places.Offsite, places.KeysOf(database)).IsGone(cancellation))
            {
                _isWhole = false;
                await DailyBackups.Distrust(
                    database,
                    places.Offsite.Settings.Place,
                    ProcessClock.Current.Now(),
                    cancellation
                );
                await output.WriteLineAsync(
                    "FAIL  this hub's newest off-site backup is gone. Run hub daily-backup run"
                );
            }
        }
        catch (DatabaseUnavailableException fault)
        {
            await output.WriteLineAsync($"the result was not recorded: {fault.Message}");
        }
    }
}
