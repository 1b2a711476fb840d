using System.IO.Compression;

namespace Platform.Storage.Backups;

/// <summary>Finds a backup's entries in the forms that people keep it in: as written, unpacked, or zipped again.</summary>
internal static class BackupEntries
{
    public const string Manifest = "manifest.json";

    public static Func<string, Stream> In(ZipArchive zip, string path)
    {
        // Some Windows tools write backslashes.
        var entries = zip.Entries.ToLookup(static entry => entry.FullName.Replace('\\', '/'));
        var names = entries.Select(static it => it.Key).ToList();
        var manifests = names.FindAll(static name => Path.GetFileName(name) == Manifest);
        if (manifests is [var manifest])
        {
            var folder = manifest[..^Manifest.Length];
            return name => (entries[folder + name].FirstOrDefault() ?? throw new InvalidDataException(name)).Open();
        }

        if (manifests.Count > 1 || names.Exists(static name => name.EndsWith(".zip", StringComparison.Ordinal)))
        {
            throw new BackupException(
                BackupFault.File,
                $"the file {path} holds other archives. Unpack it, and name one of the backups inside"
            );
        }

        throw new InvalidDataException(Manifest);
    }

    public static Func<string, Stream> In(string folder)
    {
        if (!File.Exists(Path.Combine(folder, Manifest)))
        {
            var advice = BackupFile.NewestFirst(Directory.GetFiles(folder, "hub-*.zip")) is [var newest, ..]
                ? $"Name one of its backups; the newest is {newest}"
                : "If it holds encrypted backups, set Offsite:Folder to it and use --from-offsite";
            throw new BackupException(BackupFault.File, $"{folder} is a folder, not a backup. {advice}");
        }

        return name =>
            File.Exists(Path.Combine(folder, name))
                ? File.OpenRead(Path.Combine(folder, name))
                : throw new InvalidDataException(name);
    }
}
