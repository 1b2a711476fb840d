using Platform.Storage.Backups;

namespace Modules.Admin;

/// <summary>Reads whatever backups a folder holds, under any name and from any hub.</summary>
/// <param name="key">Backups that are encrypted with another key are passed over.</param>
public sealed class BackupFolder(string folder, Spool spool, BackupKey? key) : IDisposable
{
    private List<OpenBackup>? _selfContained;

    /// <summary>Every place in it that may have a medium. Nothing is opened until one is needed.</summary>
    public IEnumerable<MediaSource> Sources()
    {
        foreach (var pool in Directory.Exists(folder) ? Directory.GetDirectories(folder, $"{MediaPool.Prefix}*") : [])
        {
            switch (Path.GetFileName(pool)[MediaPool.Prefix.Length..].Split('-'))
            {
                case [var hub]:
                    yield return MediaPool.In(folder, hub, null, spool).Source;
                    break;
                case [var hub, var keyId] when keyId == key?.Id:
                    yield return MediaPool.In(folder, hub, key, spool).Source;
                    break;
            }
        }

        _selfContained ??=
        [
            .. FilesIn(folder)
                .Where(path => ManifestOf(path) is { Media.Rows: > 0 } it && (!it.IsEncrypted || it.Key == key?.Id))
                .Select(path => OpenBackup.At(path, spool, key)),
        ];
        foreach (var backup in _selfContained)
        {
            yield return backup.Media;
        }
    }

    /// <summary>Of the daily backups among them, the newest comes first.</summary>
    internal static IEnumerable<string> FilesIn(string folder) =>
        (Directory.Exists(folder) ? Directory.GetFiles(folder) : [])
            // Closing a second handle on SQLite's files would release this process's locks on them.
            .Where(static path => !Path.GetFileName(path).StartsWith("hub.db", StringComparison.Ordinal))
            .Where(static path => new FileInfo(path).Length > 0)
            .OrderDescending(StringComparer.Ordinal);

    /// <summary>Null where the file is no backup that this hub can read.</summary>
    public static BackupManifest? ManifestOf(string path) => BackupFile.ManifestOf(path);

    /// <summary>The files that are named as daily backups are, newest first.</summary>
    public static List<string> DailyFiles(string folder) =>
        BackupFile.NewestFirst(Directory.Exists(folder) ? Directory.GetFiles(folder, "hub-????-??-??-??????.zip") : []);

    public void Dispose() => _selfContained?.ForEach(static backup => backup.Dispose());
}
