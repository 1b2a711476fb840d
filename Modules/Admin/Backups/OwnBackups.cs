using System.Security.Cryptography;
using Microsoft.Extensions.Options;
using Platform.Storage.Backups;
using Platform.Storage.Journal;

namespace Modules.Admin;

/// <summary>
/// Tells this hub's backups from those of a copy of it, which has the same id, key and settings. Where two may be writing, neither
/// deletes anything until an operator says which is the real one.
/// </summary>
public sealed class OwnBackups(HubDatabase database, IOptions<BackupOptions> settings, IOptions<OffsiteOptions> offsite)
    : IFeature,
        IWatch
{
    private const int Named = 3;

    /// <summary>The hub's random id, which a restore keeps. The first call also notes where the database lies.</summary>
    public async Task<string> HubId(CancellationToken cancellation)
    {
        var (id, home) = (RandomNumberGenerator.GetHexString(8, lowercase: true), await DatabaseHome.From(database));
        await database.Execute(
            $"update daily_backup set hub = coalesce(hub, {id}), home = coalesce(home, {home.Text}) where hub is null or home is null",
            cancellation
        );
        return (await database.First<string>($"select hub from daily_backup", cancellation))!;
    }

    /// <summary>What stops rotation in each place, as the last backup found it.</summary>
    public async Task<List<BackupCause>> Disputes(CancellationToken cancellation)
    {
        var causes = new List<BackupCause>();
        string?[] places =
        [
            offsite.Value.IsOn ? offsite.Value.Place : null,
            BackupPlan.FolderOf(settings.Value, database.Folder),
        ];
        foreach (var place in places.OfType<string>().Where(_ => settings.Value.Daily != false))
        {
            var strangers = await database.First<string>(
                $"select strangers from backup_place where place = {place}",
                cancellation
            );
            if (await Dispute(place, strangers, cancellation) is { } cause)
            {
                causes.Add(cause);
            }
        }

        return causes;
    }

    public async Task<IEnumerable<Trouble>> Troubles(DateTimeOffset now, CancellationToken cancellation) =>
        (await Disputes(cancellation))
            .Take(1)
            .Select(static it => new Trouble("backup owner", it.Zh, it.En, BackupQueries.Page));

    /// <summary>The operator says that this is the real hub. Its next backup adopts and rotates whatever the places hold.</summary>
    public async Task TakeOver(DateTimeOffset now, CancellationToken cancellation)
    {
        Sql settle = $"update daily_backup set home = {(await DatabaseHome.From(database)).Text}, adopts = 1";
        Sql forget = $"delete from backup_place";
        await database.WriteAudited(
            new AuditWrite(now, "hub", BackupActions.TakeOver, "backup", ""),
            [
                settle,
                forget,
                HeldDeletions.Allow(DataKind.Backups, now),
                HeldDeletions.Allow(DataKind.OffsiteBackups, now),
            ],
            cancellation
        );
    }

    /// <summary>Null where all of these are the hub's own, or are about to be. It changes nothing.</summary>
    public async Task<BackupCause?> Dispute(
        string place,
        IEnumerable<FoundBackup> found,
        CancellationToken cancellation
    ) =>
        await Dispute(
            place,
            await Adopts(place, cancellation) ? "" : Names(await Unknown(found, cancellation)),
            cancellation
        );

    /// <summary>Judges what a place holds under this hub's id, and records the result.</summary>
    internal async Task<PlaceSurvey> Survey(
        string place,
        IReadOnlyList<FoundBackup> found,
        CancellationToken cancellation
    )
    {
        var (unknown, adopts) = (await Unknown(found, cancellation), await Adopts(place, cancellation));
        var (adopted, strangers) = adopts ? (unknown, []) : (new List<FoundBackup>(), unknown);
        foreach (var (_, manifest) in adopted)
        {
            await database.Execute(Remember(manifest.At, manifest.AuditHead), cancellation);
        }

        await database.Execute(
            $"insert into backup_place (place, strangers) values ({place}, {Names(strangers)}) on conflict (place) do update set strangers = excluded.strangers",
            cancellation
        );
        var own = await HasMoved(cancellation) ? [] : found.Except(strangers).ToList();
        return new PlaceSurvey(own, adopted, await Dispute(place, Names(strangers), cancellation));
    }

    internal static Sql Remember(DateTimeOffset at, string auditHead) =>
        $"insert into known_backup (at, audit_head) values ({at}, {auditHead}) on conflict do nothing";

    private static string Names(List<FoundBackup> strangers) =>
        string.Join(", ", strangers.Take(Named).Select(static it => it.Describe()))
        + (strangers.Count > Named ? ", …" : "");

    private async Task<BackupCause?> Dispute(string place, string? strangers, CancellationToken cancellation)
    {
        if (strangers is { Length: > 0 })
        {
            return BackupCause.Strangers(place, strangers);
        }

        // A folder inside the data folder was copied along with it.
        var isShared = !Path.IsPathRooted(place) || !PrivateFiles.IsWithin(place, database.Folder);
        return isShared && await HasMoved(cancellation) ? BackupCause.Moved(place) : null;
    }

    private async Task<List<FoundBackup>> Unknown(IEnumerable<FoundBackup> found, CancellationToken cancellation)
    {
        var known = await database.Query<(long At, string Head)>(
            $"select at, audit_head from backup union select at, audit_head from known_backup",
            cancellation
        );
        return [.. found.Where(it => !known.Contains((it.Manifest.At.Ms(), it.Manifest.AuditHead)))];
    }

    /// <summary>A restored hub finds the later backups of the one that was lost. They are its own, to be rotated away.</summary>
    private async Task<bool> Adopts(string place, CancellationToken cancellation) =>
        await database.First<long>(
            $"select count(*) from daily_backup where (adopts = 1 or exists (select 1 from restored)) and not exists (select 1 from backup_place where place = {place})",
            cancellation
        ) > 0
        && !await HasMoved(cancellation);

    private async Task<bool> HasMoved(CancellationToken cancellation) =>
        await database.First<string>($"select home from daily_backup", cancellation) is { } home
        && !(await DatabaseHome.From(database)).Is(home);
}

/// <summary>A backup that lies in a place under this name.</summary>
public sealed record FoundBackup(string Name, BackupManifest Manifest)
{
    public string Describe() => Manifest.Writer is { } writer ? $"{Name} ({writer})" : Name;
}

/// <param name="Own">None, if the database has moved.</param>
/// <param name="Adopted">Those of them that have only now become the hub's.</param>
/// <param name="Dispute">Why nothing there may be deleted.</param>
internal sealed record PlaceSurvey(List<FoundBackup> Own, List<FoundBackup> Adopted, BackupCause? Dispute);
