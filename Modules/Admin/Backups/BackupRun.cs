using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Platform.Storage.Backups;

namespace Modules.Admin;

/// <summary>The steps of a daily backup, for the process whose turn it is. Each adds and reads back before it deletes.</summary>
public sealed partial class BackupRun(
    HubDatabase database,
    IOptions<BackupOptions> settings,
    BackupKeys keys,
    Offsite offsite,
    OwnBackups own,
    DeletionGuard deletions,
    BucketBlobs objects,
    TimeProvider clock,
    ILogger<BackupRun> log
) : IFeature
{
    private readonly Spool _spool = new(database.Folder);

    private BackupOptions Options => settings.Value;

    /// <summary>Writes the backup into the folder, and rotates there.</summary>
    internal async Task Make(BackupPlan plan, string file, CancellationToken cancellation)
    {
        var obstacle = await BackupPlan.UnmountedAsync(database, plan.Folder, cancellation)
            ?? await Backup.UnrestorableAsync(database, cancellation);
        if (obstacle is not null)
        {
            throw new BackupRefusedException(obstacle);
        }

        if (Options.Folder.Length > 0 && !Path.Exists(plan.Folder))
        {
            MakingFolder(plan.Folder);
        }

        PrivateFiles.Create(plan.Folder);
        var (shelf, hub) = (new BackupFiles(database, plan.Folder), await own.HubId(cancellation));
        var (key, isSaved) = await Key(cancellation);
        var pool = MediaPool.In(plan.Folder, hub, isSaved ? key : null, _spool);
        var sizeOf = await pool.SizesAsync(cancellation);
        var found = await shelf.Find(hub, cancellation);
        await shelf.Tidy(cancellation);
        var survey = await own.Survey(plan.Folder, found, cancellation);
        foreach (var backup in survey.Adopted)
        {
            await shelf.Adopt(backup, cancellation);
        }

        var mayDelete = IsUndisputed(survey);
        if (mayDelete && await plan.RoomAsync(Options, database, plan.Folder, cancellation) is not null)
        {
            await MakeRoom(shelf, hub, pool, cancellation);
        }

        if (await plan.RoomAsync(Options, database, plan.Folder, cancellation) is { } noRoom)
        {
            throw new BackupRefusedException(noRoom);
        }

        await shelf.Begin(file, clock.Now(), cancellation);
        await PinObjects(cancellation);
        BackupManifest manifest;
        using (var earlier = new BackupFolder(plan.Folder, _spool, key))
        {
            var order = new BackupOrder(shelf.Place(file), key)
            {
                Encrypts = isSaved,
                Verifies = true,
                Hub = hub,
                Pool = plan.IsSelfContained ? null : pool,
                Earlier = earlier.Sources(),
            };
            manifest = await Backup.WriteAsync(database, order, clock, cancellation);
        }

        await shelf.Keep(file, manifest, cancellation);
        WarnOfReplaced(pool.Written.Count(it => sizeOf(it) is not null), plan.Folder);
        var copy = new BackupCopy(
            CopyKind.Folder,
            plan.Folder,
            manifest.At,
            BackupCopy.DiskOf(database, plan.Folder),
            key.Id
        );
        await database.Execute(copy.Save(), cancellation);
        if (mayDelete)
        {
            var (surplus, damaged) = await shelf.Rotation(Options.Keep, file, cancellation);
            damaged.ForEach(Spoilt);
            await deletions.Pass(surplus, clock.Now());
            await shelf.Sweep(hub, pool, cancellation);
        }

        Made(file);
        await Review(cancellation);
    }

    /// <summary>Whether the off-site place lacks the newest daily backup, or there is none yet to send.</summary>
    internal async Task<bool> OwesOffsite(CancellationToken cancellation)
    {
        if (!offsite.Settings.IsOn)
        {
            return false;
        }

        var copies = (await BackupCopy.All(database, cancellation)).ToDictionary(static it => it.Kind);
        return !copies.TryGetValue(CopyKind.Offsite, out var sent)
            || sent.Place != offsite.Settings.Place
            || sent.At != copies.GetValueOrDefault(CopyKind.Folder)?.At;
    }

    /// <summary>The newest daily backup, if it is fit to be sent. Hourly retries reuse it, so they rotate nothing away.</summary>
    internal async Task<string?> Sendable(BackupPlan plan, CancellationToken cancellation)
    {
        var file = await database.First<string>(
            $"select f.file from daily_backup_file f join backup_copy c on c.at = f.at and c.place = f.folder where f.folder = {plan.Folder}",
            cancellation
        );
        var manifest = file is null ? null : await Backup.VerifyAsync(Path.Combine(plan.Folder, file), cancellation);
        return
            manifest is not null
            && manifest.Key == (await keys.Active(cancellation))?.Key.Id
            && (plan.IsSelfContained || manifest.Media.Rows == 0)
            ? file
            : null;
    }

    /// <param name="readsAll">Reads all media that are off-site already, not only today's share.</param>
    internal async Task Send(string path, bool readsAll, CancellationToken cancellation)
    {
        var (place, isFolder) = (offsite.Settings.Place, offsite.Settings.Folder.Length > 0);
        if (isFolder && await BackupPlan.UnmountedAsync(database, place, cancellation) is { } unmounted)
        {
            throw new BackupRefusedException(unmounted);
        }

        var manifest = BackupFolder.ManifestOf(path)
            ?? throw new BackupRefusedException(BackupCause.Damaged(Path.GetDirectoryName(path)!));
        var (key, _) = await Key(cancellation);
        var backups = offsite.Open(key, _spool, Options.FreeMegabytes);
        var isDue = MediaSources.DailyShare(manifest.SharedMedia.Values.Sum(), clock.Now());
        var isTrusted =
            !readsAll
            && (await BackupCopy.All(database, cancellation)).Any(it =>
                it.Kind == CopyKind.Offsite && it.Place == place
            );
        var found = await backups.FindAsync(manifest.Hub!, cancellation);
        var survey = await own.Survey(place, found, cancellation);
        var (added, replaced) = await backups.AddAsync(
            path,
            found,
            survey.Own,
            sha256 => !isTrusted || isDue(sha256),
            cancellation
        );
        WarnOfReplaced(replaced, place);
        var disk = isFolder ? BackupCopy.DiskOf(database, place) : BackupDisk.Other;
        await database.Execute(new BackupCopy(CopyKind.Offsite, place, manifest.At, disk, key.Id).Save(), cancellation);
        Sent(added.Name, place);
        // A copy of the hub may have begun to write meanwhile.
        if (IsUndisputed(await own.Survey(place, await backups.FindAsync(added.Hub, cancellation), cancellation)))
        {
            await deletions.Pass(await backups.RotationAsync(added, Options.Keep, cancellation), clock.Now());
        }
    }

    /// <summary>
    /// The bucket keeps what the files refer to until they are rotated away. The pins lapse if daily backups stop, so
    /// that retention is never held up for good.
    /// </summary>
    internal async Task PinObjects(CancellationToken cancellation)
    {
        if (objects.Bucket.Options is { IsOn: true, BackupDays: > 0 and var days })
        {
            Sql kept = $"""
                select begun_at as at from daily_backup_file
                where file = (select writing from daily_backup)
                    or at in (select f.at {BackupFiles.Noted} {BackupFiles.NewestFirst} limit {Options.Keep})
                """;
            await database.Execute(BucketPins.Renew(kept, clock.Now().AddDays(days)), cancellation);
        }
    }

    /// <summary>Applies a lowered <see cref="BackupOptions.Keep"/> first, unless a repair may need the older files.</summary>
    private async Task MakeRoom(BackupFiles shelf, string hub, MediaPool pool, CancellationToken cancellation)
    {
        var damage = new MediaDamage(database);
        var (found, _) = await new MediaAudit(database, clock).CheckOwnAsync(long.MaxValue, cancellation);
        await damage.Record(found, clock.Now(), cancellation);
        if (MediaDamage.Summary(await damage.Uploads(cancellation)) is null)
        {
            await deletions.Pass(
                (await shelf.Rotation(Options.Keep, verified: null, cancellation)).Surplus,
                clock.Now()
            );
        }

        await shelf.Sweep(hub, pool, cancellation);
    }

    private bool IsUndisputed(PlaceSurvey survey)
    {
        if (survey.Dispute is { } dispute)
        {
            Warn(dispute.En);
        }

        return survey.Dispute is null;
    }

    /// <summary>Checks the media that the backup only refers to, and logs what operators have to look at.</summary>
    private async Task Review(CancellationToken cancellation)
    {
        var damage = new MediaDamage(database);
        try
        {
            var found = await new MediaAudit(database, clock).CheckBucketAsync(objects, readsAll: false, cancellation);
            await damage.Record(found, clock.Now(), cancellation);
        }
        catch (BucketException fault)
        {
            // The bucket raises its own alarm, and the backup is good without it.
            Warn($"The media in the bucket were not checked: {fault.Message}");
        }

        if (MediaDamage.Summary(await damage.Uploads(cancellation)) is { } damaged)
        {
            FoundDamage(damaged.En);
        }

        if (await BackupKeyWatch.Changed(database, cancellation) is { } changed)
        {
            Warn(changed.En);
        }
    }

    private void WarnOfReplaced(int count, string place)
    {
        if (count > 0)
        {
            Warn($"Replaced {count} damaged media file(s) in {place}. Its storage may be failing");
        }
    }

    private async Task<ActiveKey> Key(CancellationToken cancellation)
    {
        if (await keys.MakeIfMissing(cancellation))
        {
            MadeKey();
        }

        return await keys.Active(cancellation) ?? throw new BackupRefusedException(BackupCause.KeyFile(keys.Path));
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Made the daily backup {File}")]
    private partial void Made(string file);

    [LoggerMessage(Level = LogLevel.Information, Message = "Sent the backup {File} to {Place}")]
    private partial void Sent(string file, string place);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "The backup {File} no longer reads back, so an older one was kept. Check the disk"
    )]
    private partial void Spoilt(string file);

    [LoggerMessage(Level = LogLevel.Error, Message = "{Damage}. Run hub media repair")]
    private partial void FoundDamage(string damage);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Cause}")]
    private partial void Warn(string cause);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Creating the backup folder {Folder}. If it belongs on another disk, check that the disk is mounted"
    )]
    private partial void MakingFolder(string folder);

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "Made a backup key. Backups are encrypted once a copy of it has been saved"
    )]
    private partial void MadeKey();
}
