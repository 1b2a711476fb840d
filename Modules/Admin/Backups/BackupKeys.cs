using Microsoft.Extensions.Options;
using Platform.Storage.Backups;

namespace Modules.Admin;

/// <summary>The key for the next backup.</summary>
/// <param name="IsSaved">Somebody has shown a copy of it. Only then is the whole backup encrypted.</param>
public sealed record ActiveKey(BackupKey Key, bool IsSaved);

/// <summary>The hub's backup key, and whether somebody has shown a copy of it.</summary>
public sealed class BackupKeys(HubDatabase database, IOptions<BackupOptions> settings) : IFeature
{
    public static readonly Refusal NotAKey = new(
        "backup.key-shape",
        "这不是备份密钥。密钥文件的全部内容是 44 个字符，以 = 结尾。",
        "This is not a backup key. The whole content of the key file is 44 characters, ending with =.",
        400
    );

    public static readonly Refusal OtherKey = new(
        "backup.key-other",
        "这不是本系统正在使用的备份密钥。请重新保存一份。",
        "This is not the backup key that this hub uses. Save a new copy of it."
    );

    public string Path => System.IO.Path.Combine(database.Folder, BackupKey.FileName);

    private bool IsSqlite => database.Product == "sqlite";

    /// <summary>The key that is to be saved: the setting's, or else the hub's own. Null where there is none.</summary>
    public async Task<BackupKey?> Current(CancellationToken cancellation) =>
        settings.Value.Key()
        ?? (IsSqlite ? FromFile() ?? await Stored(cancellation) : await Stored(cancellation) ?? FromFile());

    /// <summary>The saved key stays in use until its successor is saved too, so that a saved copy opens every encrypted backup.</summary>
    public async Task<ActiveKey?> Active(CancellationToken cancellation)
    {
        var (current, stored) = (await Current(cancellation), await Stored(cancellation));
        // A backup of an older schema is for going back to the release that has it, which reads no encrypted one.
        var savedId = await HasTable(cancellation) ? await SavedId(cancellation) : null;
        return new[] { current, stored }.FirstOrDefault(key => key is not null && key.Id == savedId) is { } saved
                ? new ActiveKey(saved, IsSaved: true)
            : current is null ? null
            : new ActiveKey(current, IsSaved: false);
    }

    public async Task<bool> IsSaved(CancellationToken cancellation) =>
        await SavedId(cancellation) is { } saved && saved == (await Current(cancellation))?.Id;

    /// <summary>Hands the key out to be saved, and audits that. Null once it has been saved: from then on nobody gets it.</summary>
    public async Task<BackupKey?> HandOut(string actorId, DateTimeOffset now, CancellationToken cancellation)
    {
        await MakeIfMissing(cancellation);
        if (await IsSaved(cancellation))
        {
            return null;
        }

        var key = await Current(cancellation) ?? throw new BackupRefusedException(BackupCause.KeyFile(Path));
        await database.WriteAudited(new(now, actorId, BackupActions.KeyHandedOut, "backup", key.Id), [], cancellation);
        return key;
    }

    /// <summary>At the start, so that it can be saved at once. A key that was lost is not replaced here: it may be put back.</summary>
    public async Task MakeFirst(CancellationToken cancellation)
    {
        if (
            await Current(cancellation) is not null
            || (
                await SavedId(cancellation) is null
                && await database.First<long>($"select count(*) from backup", cancellation) == 0
            )
        )
        {
            await MakeIfMissing(cancellation);
        }
    }

    /// <summary>Notes that the key is saved, if this is a true copy of it.</summary>
    public async Task<Refusal?> ConfirmSaved(
        BackupKey? copy,
        string actorId,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        if (copy is null)
        {
            return NotAKey;
        }

        if (copy.Id != (await Current(cancellation))?.Id)
        {
            return OtherKey;
        }

        if (copy.Id != await SavedId(cancellation))
        {
            Sql note = $"update daily_backup set saved_key = {copy.Id}";
            await database.WriteAudited(
                new(now, actorId, BackupActions.KeySaved, "backup", copy.Id),
                [note, StoreIfSaved(copy)],
                cancellation
            );
        }

        return null;
    }

    internal Task<string?> SavedId(CancellationToken cancellation) =>
        database.First<string>($"select saved_key from daily_backup", cancellation);

    internal static Sql StoreIfSaved(BackupKey key) =>
        $"""
            insert into backup_key (id, secret) select 1, {key.Text()} from daily_backup where saved_key = {key.Id}
            on conflict (id) do update set secret = excluded.secret
            """;

    /// <summary>Gives the hub a key if it has none, and stores one that was saved before the database kept it.</summary>
    /// <returns>Whether it has made a key.</returns>
    public async Task<bool> MakeIfMissing(CancellationToken cancellation)
    {
        var current = await Current(cancellation);
        var key = current ?? BackupKey.New();
        if (!await HasTable(cancellation) || IsSqlite)
        {
            // A file that holds no key is left alone: it may be a damaged copy of the only one.
            if (current is null && File.Exists(Path))
            {
                return false;
            }

            if (current is null)
            {
                PrivateFiles.Create(database.Folder);
                key.Save(Path);
            }
        }
        else if (settings.Value.Secret.Length == 0)
        {
            await database.Execute(
                $"insert into backup_key (id, secret) values (1, {key.Text()}) on conflict do nothing",
                cancellation
            );
        }

        if (await HasTable(cancellation))
        {
            await database.Execute(StoreIfSaved(key), cancellation);
        }

        return current is null;
    }

    private Task<bool> HasTable(CancellationToken cancellation) => database.HasTableAsync("backup_key", cancellation);

    private async Task<BackupKey?> Stored(CancellationToken cancellation) =>
        await HasTable(cancellation)
            ? BackupKey.Parse(await database.First<string>($"select secret from backup_key", cancellation) ?? "")
            : null;

    private BackupKey? FromFile()
    {
        try
        {
            return File.Exists(Path) ? BackupKey.Read(Path) : null;
        }
        catch (BackupException)
        {
            return null;
        }
    }
}
