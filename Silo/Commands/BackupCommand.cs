using System.CommandLine;
using System.Globalization;
using Modules.Admin;
using Platform.Core;
using Platform.Storage;
using Platform.Storage.Audit;
using Platform.Storage.Backups;
using Silo.Settings;

namespace Silo.Commands;

/// <summary><c>backup FILE</c>, <c>restore FILE</c> and <c>restore confirm</c>.</summary>
internal static class BackupCommand
{
    /// <summary>What follows from losing a column's secrets, and what to do.</summary>
    private static readonly Dictionary<string, string> Losses = new()
    {
        ["operator.totp_secret"] = "these operators cannot sign in until: hub operator reset NAME",
        ["authenticator.secret"] =
            "these members need a passkey, a recovery code, or: hub account remove-factors NUMBER",
        ["uploaded_certificate.key_secret"] = "upload the HTTPS certificate again at /admin/https",
        ["setting_change.secret"] = "enter these secrets again under 设置",
        ["webhook.secret"] = "these webhooks are paused; remove each and add it again",
        ["webhook.url"] = "their addresses went with them",
        ["push_key.private_key"] = "the hub makes a new key for browser notifications",
        ["push_browser.auth"] = "members have to switch browser notifications on again",
        ["guest_link.code"] = "guests of these meetings need a new link",
        ["letter_key.secret"] = "the hub makes a new key for transfer letters; send its partners the new card",
        ["hall.secret"] = "these meetings have new check-in codes; nothing to do",
        ["training_class.secret"] = "these classes have new check-in codes; nothing to do",
    };

    public static Command Backup(ServerSettings server)
    {
        var (file, data, database, key) = (
            new Argument<string>("FILE") { Description = "the backup to write" },
            DataOptions.Data(),
            DataOptions.Database(),
            KeyFile()
        );
        var withBucket = new Option<bool>("--with-bucket")
        {
            Description = "also hold the media that lie in the S3 bucket",
        };
        var command = new Command("backup", "write the state of one moment into one file; also while a hub runs")
        {
            file,
            data,
            database,
            key,
            withBucket,
        };
        command.SetAction(
            (parsed, cancellation) =>
                BackupAsync(
                    parsed.GetValue(file)!,
                    DataOptions.Existing(parsed.GetValue(data)!, parsed.GetValue(database)),
                    parsed.GetValue(key),
                    Console.Out,
                    cancellation,
                    server,
                    parsed.GetValue(withBucket)
                )
        );
        return command;
    }

    public static Command Restore(ServerSettings server)
    {
        var file = new Argument<string?>("FILE")
        {
            Description = "the backup to read",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var (data, database, key) = (DataOptions.Data(), DataOptions.Database(), KeyFile());
        var confirm = new Command(
            "confirm",
            "这是正式系统: this restored hub is the real one, and may send messages and move money"
        )
        {
            data,
            database,
        };
        confirm.SetAction(
            (parsed, cancellation) =>
                ConfirmAsync(
                    DataOptions.Existing(parsed.GetValue(data)!, parsed.GetValue(database)),
                    Console.Out,
                    cancellation
                )
        );
        var fromOffsite = new Option<bool>("--from-offsite")
        {
            Description = "take the newest off-site backup, or the one that FILE names",
        };
        var command = new Command("restore", "fill an empty folder or database from a backup")
        {
            file,
            data,
            database,
            key,
            fromOffsite,
            confirm,
        };
        command.SetAction(
            (parsed, cancellation) =>
                RestoreAsync(
                    parsed.GetValue(file),
                    DataOptions.Storage(parsed.GetValue(data)!, parsed.GetValue(database)),
                    parsed.GetValue(key),
                    Console.Out,
                    cancellation,
                    server,
                    parsed.GetValue(fromOffsite)
                )
        );
        return command;
    }

    internal static async Task<int> BackupAsync(
        string file,
        StorageOptions options,
        string? keyFile,
        TextWriter output,
        CancellationToken cancellation,
        ServerSettings? server = null,
        bool withBucket = false
    )
    {
        await using var database = await HubDatabase.OpenAsIsAsync(options, cancellation);
        if ((await UpgradePlan.MakeAsync(database, cancellation)).Schema == 0)
        {
            throw new CommandException(
                ExitCode.DatabaseAway,
                "no hub has run on this database, so there is nothing to back up"
            );
        }

        using var places = new BackupPlaces(server, options.Data, keyFile);
        var (key, encrypts) = await KeyAsync(places.KeysOf(database), keyFile, output, cancellation);
        using var earlier = new BackupFolder(places.Folder, places.Spool, key);
        using var bucket = new OpenBucket(database, SettingLayers.Get<BucketOptions>(server));
        var manifest = await Modules.Admin.Backup.WriteAsync(
            database,
            new BackupOrder(file, key)
            {
                Encrypts = encrypts,
                WithBucket = withBucket ? bucket.Objects : null,
                BucketDays = bucket.Bucket.Options.BackupDays,
                Earlier = earlier.Sources(),
            },
            ProcessClock.Current,
            cancellation
        );
        await output.WriteLineAsync($"wrote {file}, {Megabytes(new FileInfo(file).Length)}: {Contents(manifest)}");
        await output.WriteLineAsync(
            encrypts
                ? "it is encrypted, and opens only with the saved key"
                : "it is NOT encrypted, apart from its secrets, until the key is saved: in the top secretary's 待办, or with hub backup-key-saved COPY"
        );
        await MissingAsync(manifest, output);
        if (manifest.MediaInBucket > 0)
        {
            await output.WriteLineAsync(
                $"{manifest.MediaInBucket} media file(s) lie in the bucket and are NOT in this backup; --with-bucket includes them"
            );
        }

        var damage = new MediaDamage(database);
        var damaged = await damage.Uploads(manifest.DamagedMedia, cancellation);
        var isWhole = manifest.MediaMissing == 0;
        var outcome = isWhole
            ? "This backup is whole, because a daily backup still had them"
            : "This backup is NOT whole";
        var code = await MediaRepair.ReportAsync(damage, damaged, $"{outcome}. {MediaRepair.Advice}", output);
        if (await Modules.Admin.Backup.UnrestorableAsync(database, cancellation) is { } cause)
        {
            await output.WriteLineAsync(cause.En);
            return ExitCode.CheckFailed;
        }

        return isWhole ? ExitCode.Done : code;
    }

    internal static async Task<int> RestoreAsync(
        string? file,
        StorageOptions options,
        string? keyFile,
        TextWriter output,
        CancellationToken cancellation,
        ServerSettings? server = null,
        bool fromOffsite = false
    )
    {
        if (file is null && !fromOffsite)
        {
            throw new CommandException(
                ExitCode.BadOption,
                "name the backup: hub restore FILE, or hub restore --from-offsite"
            );
        }

        var own = Path.Combine(DataOptions.Writable(options.Data), BackupKey.FileName);
        var set = SettingLayers.Get<BackupOptions>(server).Key();
        using var places = new BackupPlaces(server, options.Data, keyFile);
        var key = places.Key();
        var bucket = SettingLayers.Get<BucketOptions>(server);
        RestoreReport report;
        string mediaFolder;
        using (options.Postgres is null ? DataOptions.Hold(options.Data) : null)
        {
            using var backup = fromOffsite
                ? await places.OpenOffsite().OpenAsync(file, cancellation)
                : OpenBackup.At(file!, places.Spool, key);
            mediaFolder = backup.MediaFolder;
            report = await Modules.Admin.Restore.RunAsync(
                backup,
                options,
                key,
                bucket.BackupDays,
                ProcessClock.Current,
                cancellation
            );
        }

        if (set is null && !File.Exists(own))
        {
            key?.Save(own);
        }

        await output.WriteLineAsync($"restored {Contents(report.Manifest)}");
        await MissingAsync(report.Manifest, output);
        if (fromOffsite && Members(report.Manifest) == 0)
        {
            await output.WriteLineAsync(
                "WARNING: this backup has no members. An empty hub may have made it after the loss. Restore again with the key that you saved earlier"
            );
        }

        if (report.Steps > 0)
        {
            await output.WriteLineAsync($"brought the schema up to date in {report.Steps} step(s)");
        }

        if (report.Foreign.Count > 0)
        {
            await output.WriteLineAsync(
                $"not part of the hub's schema, and not restored: {string.Join(", ", report.Foreign)}"
            );
        }

        if (report.Unwritten.Count > 0)
        {
            await output.WriteLineAsync(
                $"could not be written into the data folder: {string.Join(", ", report.Unwritten)}"
            );
        }

        if (key is null)
        {
            await output.WriteLineAsync(
                report.Lost.Count == 0
                    ? "there was no key, and the backup holds no secrets"
                    : "there was no key (--key-file), so these secrets are lost:"
            );
        }

        foreach (var (column, count) in report.Lost)
        {
            await output.WriteLineAsync(
                $"  {column}: {count}; {Losses.GetValueOrDefault(column, "replaced by values that nobody knows; set them again")}"
            );
        }

        await using var database = await HubDatabase.OpenAsync(options, cancellation);
        var broken = (
            await new AuditVerifier(database).RunAsync(report.Manifest.AuditHead, cancellation: cancellation)
        ).Break;
        await output.WriteLineAsync(
            broken is null
                ? "the audit verifies"
                : $"the audit was BROKEN at the source, at position {broken.Position} ({broken.Kind})"
        );
        var where =
            report.Manifest.SharedMedia.Count > 0 && !fromOffsite
                ? $"This daily backup takes its media from the folder {mediaFolder} beside it. "
                : "";
        var damage = new MediaDamage(database);
        var lacking = await MediaRepair.ReportAsync(
            damage,
            await damage.Uploads(cancellation),
            $"{where}The rest is restored. To add these from a backup that has them: hub media repair FILE",
            output
        );
        var media =
            report.Manifest.MediaInBucket > 0
                ? await CheckBucketAsync(database, bucket, report.Manifest, output, cancellation)
                : ExitCode.Done;
        await output.WriteLineAsync(
            "Everybody has to sign in again. Nothing leaves this hub until you confirm 「这是正式系统」 in /admin or with: hub restore confirm"
        );
        return broken is null ? Math.Max(media, lacking) : ExitCode.AuditBroken;
    }

    internal static async Task<int> ConfirmAsync(
        StorageOptions options,
        TextWriter output,
        CancellationToken cancellation
    )
    {
        await using var database = await HubDatabase.OpenAsync(options, cancellation);
        await output.WriteLineAsync(
            await new RestoreHold(database).Confirm("hub", ProcessClock.Current.GetUtcNow(), cancellation)
                ? "这是正式系统: messages, webhooks, filings and payments go out from now on"
                : "nothing is held back on this database"
        );
        return ExitCode.Done;
    }

    internal static long Members(BackupManifest it) => it.Tables.Single(static table => table.Name == "member").Rows;

    internal static long MediaFiles(BackupManifest it) =>
        it.SharedMedia.Count > 0 ? it.SharedMedia.Count - it.MediaMissing : it.Media.Rows;

    internal static string Megabytes(long bytes) => string.Create(CultureInfo.InvariantCulture, $"{bytes / 1e6:N1} MB");

    private static async Task<int> CheckBucketAsync(
        HubDatabase database,
        BucketOptions options,
        BackupManifest manifest,
        TextWriter output,
        CancellationToken cancellation
    )
    {
        using var open = new OpenBucket(database, options);
        try
        {
            return await MediaCommand.CheckAsync(open, deleteUnknown: false, output, cancellation);
        }
        catch (BucketException fault)
        {
            await output.WriteLineAsync(
                $"{manifest.MediaInBucket} media file(s) were NOT checked: {fault.Message}. The rest is restored. Put the settings S3:… right, then run: hub media check"
            );
            return ExitCode.BucketAway;
        }
    }

    /// <summary>Whoever names a key file has that key, so a hub that encrypts its backups encrypts with it too.</summary>
    private static async Task<ActiveKey> KeyAsync(
        BackupKeys keys,
        string? keyFile,
        TextWriter output,
        CancellationToken cancellation
    )
    {
        if (keyFile is not null)
        {
            return new ActiveKey(BackupKey.Read(keyFile), await keys.Active(cancellation) is { IsSaved: true });
        }

        if (await keys.Active(cancellation) is null && await keys.MakeIfMissing(cancellation))
        {
            var place = File.Exists(keys.Path) ? keys.Path : "in the database";
            await output.WriteLineAsync(
                $"made the key {place}. Keep a copy of it, apart from the backups: without it their secrets are lost"
            );
        }

        return await keys.Active(cancellation) ?? new ActiveKey(BackupKey.Read(keys.Path), IsSaved: false);
    }

    internal static Option<string?> KeyFile() =>
        new("--key-file")
        {
            Description = "the backup key; default: Backups:Secret, or else the hub's own",
            HelpName = "FILE",
        };

    private static string Contents(BackupManifest it) =>
        string.Create(
            CultureInfo.InvariantCulture,
            $"the state of {it.At:u}, {Members(it):N0} members, {it.Tables.Sum(static table => table.Rows):N0} rows in {it.Tables.Length} tables, {MediaFiles(it):N0} media files, audit head {it.AuditHead}"
        );

    private static Task MissingAsync(BackupManifest manifest, TextWriter output) =>
        manifest.MediaMissing == 0
            ? Task.CompletedTask
            : output.WriteLineAsync($"{manifest.MediaMissing} media file(s) were missing at the source");
}
