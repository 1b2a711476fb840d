namespace Testing;

/// <summary>Programs that only some tests need. Ask here before starting one, and the test is skipped without it.</summary>
public static class Tools
{
    private const string DebianPostgres = "/usr/lib/postgresql";

    /// <summary>The path of the first of these programs that is installed.</summary>
    /// <exception cref="MissingToolException">None is.</exception>
    public static string Require(params string[] names) => Find(names) ?? throw new MissingToolException(names[^1]);

    /// <summary>For <c>/proc</c>, loopback addresses other than 127.0.0.1, and the like.</summary>
    public static void RequireLinux()
    {
        if (!OperatingSystem.IsLinux())
        {
            throw new MissingToolException("Linux", "");
        }
    }

    /// <summary>For file modes and signals.</summary>
    public static void RequireUnix()
    {
        if (OperatingSystem.IsWindows())
        {
            throw new MissingToolException("Linux or macOS", "");
        }
    }

    /// <summary>The folder of PostgreSQL's server programs, which Debian keeps off the PATH.</summary>
    public static string RequirePostgres()
    {
        var versions = Directory.Exists(DebianPostgres) ? Directory.GetDirectories(DebianPostgres) : [];
        var initdb = Find([
            .. versions.OrderDescending(StringComparer.Ordinal).Select(static it => $"{it}/bin/initdb"),
            "initdb",
        ]) ?? throw new MissingToolException("PostgreSQL");
        return Path.GetDirectoryName(File.ResolveLinkTarget(initdb, returnFinalTarget: true)?.FullName ?? initdb)!;
    }

    /// <summary>The same as <see cref="Require"/>, but null if none is installed.</summary>
    /// <remarks>Plain <c>./hub test</c> finds none, so that it does the same on every machine.</remarks>
    public static string? Find(string[] names) =>
        Environment.GetEnvironmentVariable("HUB_TEST_TOOLS") == "none"
            ? null
            : (
                from name in names
                from folder in (Environment.GetEnvironmentVariable("PATH") ?? "")
                    .Split(Path.PathSeparator)
                    .Append("/usr/sbin")
                    .Concat(OwnFolders())
                select Path.Combine(folder, OperatingSystem.IsWindows() ? Path.ChangeExtension(name, "exe") : name)
            ).FirstOrDefault(CanRun);

    /// <summary>Where <c>./hub tools</c> puts the programs that it does not install for the whole machine.</summary>
    private static IEnumerable<string> OwnFolders()
    {
        for (var folder = AppContext.BaseDirectory; folder is not null; folder = Path.GetDirectoryName(folder))
        {
            if (File.Exists(Path.Combine(folder, "Hub.sln")))
            {
                yield return Path.Combine(folder, "artifacts", "seaweedfs", "bin");
                yield return Path.Combine(folder, "artifacts", "prometheus", "usr", "bin");
            }
        }
    }

    private static bool CanRun(string file) =>
        File.Exists(file)
        // A link that leads nowhere exists too.
        && File.ResolveLinkTarget(file, returnFinalTarget: true) is null or { Exists: true }
        && (OperatingSystem.IsWindows() || File.GetUnixFileMode(file).HasFlag(UnixFileMode.UserExecute));
}

/// <summary>Skips the test that it ends. Under <c>CI=true</c> the test fails instead.</summary>
public sealed class MissingToolException(string tool, string advice = " ./hub tools installs it.")
    : Exception($"Needs {tool}.{advice}");
