namespace Modules.Admin;

/// <summary>The small files in the data folder by which 企业微信 and 微信 check who owns the domain.</summary>
internal static class VerificationFolder
{
    private const string Name = "verification";
    private const int MaxBytes = 64 * 1024;

    public static Dictionary<string, byte[]> Read(string data)
    {
        var (folder, files) = (new DirectoryInfo(Path.Combine(data, Name)), new Dictionary<string, byte[]>());
        try
        {
            foreach (
                var file in (folder.Exists ? folder.GetFiles("*.txt") : []).Where(static it => it.Length <= MaxBytes)
            )
            {
                files[file.Name] = File.ReadAllBytes(file.FullName);
            }
        }
        catch (Exception fault) when (fault is UnauthorizedAccessException or FileNotFoundException)
        {
            // The hub cannot serve such a file either, and it must not stop the database's backup.
        }

        return files;
    }

    /// <summary>Files that are there already stay.</summary>
    /// <returns>Those that could not be written, as where Kubernetes mounts the folder read-only.</returns>
    public static List<string> Write(string data, IReadOnlyDictionary<string, byte[]> files)
    {
        var unwritten = new List<string>();
        foreach (var (name, bytes) in files)
        {
            try
            {
                var path = Path.Combine(PrivateFiles.Create(Path.Combine(data, Name)), Path.GetFileName(name));
                if (!File.Exists(path))
                {
                    File.WriteAllBytes(path, bytes);
                }
            }
            catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
            {
                unwritten.Add($"{Name}/{name}");
            }
        }

        return unwritten;
    }
}
