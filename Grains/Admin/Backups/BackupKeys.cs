using Microsoft.Extensions.Options;
using Storage;
using Storage.Backups;

namespace Grains.Admin;

/// <summary>The hub's backup key, and whether an operator has shown a copy of it.</summary>
public sealed class BackupKeys(HubDatabase database, IOptions<BackupOptions> settings) : IFeature
{
    public static readonly Refusal NotAKey = new(
        "backup.key-shape",
        "这不是备份密钥。请粘贴密钥文件的全部内容：44 个字符，以 = 结尾。",
        "This is not a backup key. Paste the whole content of the key file: 44 characters, ending with =.",
        400
    );

    public static readonly Refusal OtherKey = new(
        "backup.key-other",
        "这不是本系统正在使用的备份密钥。请从服务器重新复制一份。",
        "This is not the backup key that this hub uses. Copy it from the server again."
    );

    public string Path => System.IO.Path.Combine(database.Folder, BackupKey.FileName);

    /// <summary>Null where there is none, or its file cannot be read.</summary>
    public BackupKey? Current()
    {
        try
        {
            return settings.Value.Key() ?? (File.Exists(Path) ? BackupKey.Read(Path) : null);
        }
        catch (BackupException)
        {
            return null;
        }
    }

    /// <summary>At the start, so that it can be saved at once. A key that was lost is not replaced here: it may be put back.</summary>
    public async Task MakeFirst(CancellationToken cancellation)
    {
        if (
            await SavedId(cancellation) is null
            && await database.First<long>($"select count(*) from backup", cancellation) == 0
        )
        {
            MakeIfMissing();
        }
    }

    /// <summary>Notes that the key is saved, if this is a true copy of it.</summary>
    public async Task<Refusal?> ConfirmSaved(
        BackupKey? copy,
        string by,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        if (copy is null)
        {
            return NotAKey;
        }

        if (copy.Id != Current()?.Id)
        {
            return OtherKey;
        }

        if (copy.Id != await SavedId(cancellation))
        {
            Sql note = $"update daily_backup set saved_key = {copy.Id}";
            await database.WriteAudited(new(now, by, BackupActions.KeySaved, "backup", copy.Id), [note], cancellation);
        }

        return null;
    }

    internal Task<string?> SavedId(CancellationToken cancellation) =>
        database.First<string>($"select saved_key from daily_backup", cancellation);

    /// <summary>On SQLite only, where the data folder lasts as long as the database does.</summary>
    internal bool MakeIfMissing()
    {
        if (database.Product != "sqlite" || settings.Value.Secret.Length > 0 || File.Exists(Path))
        {
            return false;
        }

        BackupKey.New().Save(Path);
        return true;
    }
}
