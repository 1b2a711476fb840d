using System.Runtime.InteropServices;
using static System.IO.Path;

namespace Platform.Http;

/// <summary>How the hub starts its own program once more.</summary>
public static class OwnProgram
{
    private const string UnpackedAt = "DOTNET_BUNDLE_EXTRACT_BASE_DIR";

    /// <summary>Absent in a release, whose program is one file.</summary>
    private static readonly string Assembly = Combine(AppContext.BaseDirectory, "Silo.dll");
    private static readonly bool IsOneFile = !File.Exists(Assembly);

    public static string Path { get; } =
        IsOneFile
            ? Environment.ProcessPath!
            : GetFullPath(Combine(RuntimeEnvironment.GetRuntimeDirectory(), "../../../dotnet"));

    /// <summary>It finds the native libraries that the hub has unpacked, and leaves no debugger's socket in the temporary folder.</summary>
    public static (string Name, string? Value)[] Variables =>
        [
            (
                UnpackedAt,
                Environment.GetEnvironmentVariable(UnpackedAt)
                    ?? (
                        Environment.GetEnvironmentVariable("HOME") is { Length: > 0 } home
                            ? Combine(home, ".net")
                            : null
                    )
            ),
            ("DOTNET_EnableDiagnostics", "0"),
        ];

    public static string Arguments(string arguments) => IsOneFile ? arguments : $"\"{Assembly}\" {arguments}";

    /// <summary>What it needs to run. Not its whole folder, where the settings and the data may lie.</summary>
    public static IEnumerable<string> Files()
    {
        var native = (AppContext.GetData("NATIVE_DLL_SEARCH_DIRECTORIES") as string ?? "")
            .Split(PathSeparator)
            .Where(Directory.Exists)
            .SelectMany(static folder => Directory.GetFiles(folder, "*.so"));
        return IsOneFile
            ? [Path, .. native]
            :
            [
                GetDirectoryName(Path)!,
                ChangeExtension(Assembly, "deps.json"),
                ChangeExtension(Assembly, "runtimeconfig.json"),
                Combine(AppContext.BaseDirectory, "runtimes"),
                .. Directory.GetFiles(AppContext.BaseDirectory, "*.dll"),
                .. native,
            ];
    }
}
