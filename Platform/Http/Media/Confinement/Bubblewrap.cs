using System.Runtime.InteropServices;
using System.Text;

namespace Platform.Http;

/// <summary>
/// Hides files from a tool where the kernel has no Landlock, by giving it a file system of its own: bwrap(1). The network
/// and symbolic links are left to <see cref="SocketFilter"/>, which bwrap inherits.
/// </summary>
internal static class Bubblewrap
{
    private const int MaxPathBytes = 4096;

    /// <summary>Null where it is not installed.</summary>
    public static string? Program => MediaTool.Find(["bwrap"]);

    /// <summary>The arguments that run a command in the current folder. Paths that do not exist are passed over.</summary>
    public static List<string> Arguments(IEnumerable<string> readable, string[] command)
    {
        var folder = Environment.CurrentDirectory;
        // No --die-with-parent: it would end the tool when the pool retires the thread that started it.
        List<string> arguments = ["--unshare-pid", "--unshare-ipc", "--new-session", "--cap-drop", "ALL"];
        arguments.AddRange("--proc", "/proc", "--dev-bind", "/dev/null", "/dev/null");
        // LibreOffice starts only if it may write to /tmp or /var/tmp.
        arguments.AddRange("--bind", folder, "/var/tmp");

        // Some libraries are reached through links in /etc/alternatives.
        List<string> shown = ["/proc"];
        foreach (var path in readable.Append("/etc/alternatives").Where(Path.Exists))
        {
            if (!shown.Exists(above => IsWithin(path, above)))
            {
                arguments.AddRange(
                    path is "/dev/random" or "/dev/urandom" or "/dev/zero" ? "--dev-bind" : "--ro-bind-try",
                    path,
                    path
                );
                shown.Add(path);
            }
        }

        // The hub may know the folder by a path that leads through a link.
        foreach (var name in new[] { folder, Environment.GetEnvironmentVariable("TMPDIR") ?? folder }.Distinct())
        {
            arguments.AddRange("--bind", folder, name);
        }

        return [.. arguments, "--remount-ro", "/", "--chdir", folder, .. command];
    }

    /// <summary>The path without links, which may lead nowhere in the tool's file system.</summary>
    public static string Resolve(string path)
    {
        var resolved = new byte[MaxPathBytes];
        return RealPath(Encoding.UTF8.GetBytes(path + '\0'), resolved) == 0
            ? path
            : Encoding.UTF8.GetString(resolved, 0, Array.IndexOf(resolved, (byte)0));
    }

    private static bool IsWithin(string path, string folder) =>
        $"{path}/".StartsWith($"{folder}/", StringComparison.Ordinal);

    [DllImport("libc", EntryPoint = "realpath")]
    private static extern nint RealPath(byte[] path, [Out] byte[] resolved);
}
