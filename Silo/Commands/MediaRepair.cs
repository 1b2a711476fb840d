using System.CommandLine;
using Modules.Admin;
using Platform.Core;
using Platform.Storage;
using Platform.Storage.Backups;

namespace Silo.Commands;

/// <summary>Finds damaged media for <c>media check</c>, and mends them for <c>media repair</c>.</summary>
internal sealed class MediaRepair(IServiceProvider services, TextWriter output)
{
    public const string Advice = "To mend them from a backup: hub media repair";

    private readonly HubDatabase _database = services.GetRequiredService<HubDatabase>();
    private readonly TimeProvider _clock = services.GetRequiredService<TimeProvider>();
    private readonly MediaDamage _damage = services.GetRequiredService<MediaDamage>();

    public static Command Create(ServerSettings server)
    {
        var from = new Argument<string?>("FILE")
        {
            Description = "a backup, or a folder of them; default: the daily backups, then the off-site ones",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var giveUp = new Option<bool>("--give-up") { Description = "end the alarm for media that no backup has" };
        var command = CommandServices.Create(
            "repair",
            "mend missing and damaged media from a backup",
            server,
            (parsed, services, cancellation) =>
                new MediaRepair(services, Console.Out).RepairAsync(
                    parsed.GetValue(from),
                    parsed.GetValue(giveUp),
                    cancellation
                )
        );
        command.Add(from);
        command.Add(giveUp);
        return command;
    }

    /// <summary>Names the uploads, and answers the exit code. Those that were given up do not count.</summary>
    public static async Task<int> ReportAsync(
        MediaDamage damage,
        List<DamagedUpload> uploads,
        string advice,
        TextWriter output
    )
    {
        if (uploads.Count > 0)
        {
            await output.WriteLineAsync($"{uploads.Count} upload(s) are MISSING or DAMAGED:");
        }

        foreach (var upload in uploads)
        {
            await output.WriteLineAsync(
                $"  {await DescribeAsync(damage, upload)}{(upload.IsGivenUp ? " (given up)" : "")}"
            );
        }

        if (uploads.TrueForAll(static it => it.IsGivenUp))
        {
            return ExitCode.Done;
        }

        await output.WriteLineAsync(advice);
        return ExitCode.CheckFailed;
    }

    public async Task<int> CheckAsync(bool downloads, CancellationToken cancellation) =>
        await ReportAsync(_damage, await FindAsync(downloads, cancellation), Advice, output);

    public async Task<int> RepairAsync(string? from, bool givesUp, CancellationToken cancellation)
    {
        var spool = new Spool(_database.Folder);
        var isFolder = Directory.Exists(from) && BackupFolder.ManifestOf(from) is null;
        var key = (await services.GetRequiredService<BackupKeys>().Active(cancellation))?.Key;
        using var backup = from is null || isFolder ? null : OpenBackup.At(from, spool, key);
        using var folder = new BackupFolder(
            from ?? BackupPlan.FolderOf(services.Settings<BackupOptions>(), _database.Folder),
            spool,
            key
        );
        await FindAsync(downloads: false, cancellation);
        var left = await MendAsync(backup is null ? folder.Sources() : [backup.Media], cancellation);
        if (left.Count > 0 && from is null)
        {
            left = await MendAsync(await OffsiteAsync(key, spool, cancellation), cancellation);
        }

        if (givesUp && left.Exists(static it => !it.IsGivenUp))
        {
            await _damage.GiveUp(_clock.Now(), cancellation);
        }

        return await ReportAsync(
            _damage,
            await _damage.Uploads(cancellation),
            "No whole copy was found. Name another backup (hub media repair FILE), or accept the loss (hub media repair --give-up)",
            output
        );
    }

    private static async Task<string> DescribeAsync(MediaDamage damage, DamagedUpload upload)
    {
        var name = upload.Name is null ? "" : $", \"{upload.Name}\"";
        var origin = await damage.Origin(upload, CancellationToken.None);
        return $"{upload.En}{PlainText.Clean(name + origin, lines: false)}, file {upload.Sha256}";
    }

    private async Task<List<DamagedUpload>> FindAsync(bool downloads, CancellationToken cancellation)
    {
        var audit = new MediaAudit(_database, _clock);
        var (own, _) = await audit.CheckOwnAsync(long.MaxValue, cancellation);
        await _damage.Record(own, _clock.Now(), cancellation);
        var remote = await audit.CheckBucketAsync(services.GetRequiredService<BucketBlobs>(), downloads, cancellation);
        await _damage.Record(remote, _clock.Now(), cancellation);
        var results = own.Values.Concat(remote.Values).ToList();
        await output.WriteLineAsync(
            $"compared {results.Count} media file(s) with their hashes; {results.Count(static it => it)} match"
        );
        return await _damage.Uploads(cancellation);
    }

    /// <returns>What is still damaged.</returns>
    private async Task<List<DamagedUpload>> MendAsync(IEnumerable<MediaSource> sources, CancellationToken cancellation)
    {
        var damaged = await _damage.Uploads(cancellation);
        foreach (
            var uploads in damaged.GroupBy(static it => it.Sha256).OrderBy(static it => it.Key, StringComparer.Ordinal)
        )
        {
            if (await new MediaAudit(_database, _clock).RepairAsync(uploads.Key, sources, cancellation))
            {
                foreach (var upload in uploads)
                {
                    await output.WriteLineAsync($"repaired {await DescribeAsync(_damage, upload)}");
                }
            }
        }

        return await _damage.Uploads(cancellation);
    }

    private async Task<IEnumerable<MediaSource>> OffsiteAsync(
        BackupKey? key,
        Spool spool,
        CancellationToken cancellation
    )
    {
        var offsite = services.GetRequiredService<Offsite>();
        if (!offsite.Settings.IsOn)
        {
            return [];
        }

        try
        {
            return await offsite
                .Open(key ?? throw new BackupException(BackupFault.Key, "the backup key is missing"), spool)
                .SourcesAsync(cancellation);
        }
        catch (BackupException fault)
        {
            await output.WriteLineAsync($"off-site backups were not searched: {fault.Message}");
            return [];
        }
    }
}
