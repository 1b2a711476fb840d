using System.Runtime.InteropServices;

namespace Platform.Http;

/// <summary>
/// The child process that confines itself to its working folder and then becomes the tool. The hub cannot do this on a thread
/// of its own, because threads that the runtime starts from there would inherit the limits.
/// </summary>
public static class ToolLauncher
{
    public const string Argument = "confine";

    private const int NotConfined = 126;
    private const int NotStarted = 127;
    private const int NoNewPrivileges = 38;
    private const int AmbientCapabilities = 47;
    private const int ClearAll = 4;

    /// <summary>Programs, libraries, fonts and their settings.</summary>
    private static readonly string[] OfSystem =
    [
        .. Below("/", "bin lib lib64"),
        .. Below("/usr", "bin lib lib64 libexec share"),
        .. Below("/usr/local", "bin lib lib64 share/fonts"),
        .. Below("/etc", "ld.so.cache fonts libreoffice localtime locale.alias nsswitch.conf passwd group papersize"),
        .. Below("/var", "cache/fontconfig lib/libreoffice spool/libreoffice"),
        .. Below("/proc", "self cpuinfo meminfo stat"),
        .. Below("/sys", "devices/system/cpu fs/cgroup"),
        .. Below("/dev", "random urandom zero"),
        "/nix/store",
    ];

    /// <param name="required">The <see cref="Confined"/> without which the tool is not started.</param>
    /// <param name="command">The tool's path and its arguments.</param>
    public static int Run(string required, string[] command)
    {
        var needed = Enum.Parse<Confined>(required);
        var readable = Readable(command[0]);
        var arguments = Native(command);
        _ = Control(NoNewPrivileges, 1, 0, 0, 0);
        // The service may open port 443. No tool needs that, and bwrap refuses to start with it.
        _ = Control(AmbientCapabilities, ClearAll, 0, 0, 0);
        var reached =
            (SocketFilter.Apply() ? Confined.Network : Confined.None)
            | (Landlock.Restrict(readable, [".", "/dev/null"]) ? Confined.Files : Confined.None);
        if (needed == Confined.Both && reached == Confined.Network && Bubblewrap.Program is { } bwrap)
        {
            var program = command[0] == OwnProgram.Path ? command[0] : Bubblewrap.Resolve(command[0]);
            arguments = Native([bwrap, .. Bubblewrap.Arguments(Readable(program), [program, .. command[1..]])]);
        }
        else if ((reached & needed) != needed)
        {
            return NotConfined;
        }

        _ = Become(arguments[0], arguments);
        return NotStarted;
    }

    private static nint[] Native(string[] command) => [.. command.Select(Marshal.StringToCoTaskMemUTF8), 0];

    private static string[] Readable(string program) =>
        [
            .. OfSystem,
            .. program == OwnProgram.Path ? OwnProgram.Files() : Installation(program),
            .. (Environment.GetEnvironmentVariable("LD_LIBRARY_PATH") ?? "").Split(':').Where(Path.IsPathRooted),
        ];

    /// <summary>What belongs to a tool that was installed elsewhere, such as /opt/libreoffice/program/soffice.</summary>
    private static string[] Installation(string program)
    {
        var file = new FileInfo(File.ResolveLinkTarget(program, returnFinalTarget: true)?.FullName ?? program);
        return file.Directory switch
        {
            { Name: "program", Parent.FullName: var office } => [office],
            { Name: "bin", Parent.FullName: var prefix } => [file.FullName, .. Below(prefix, "lib lib64")],
            _ => [file.FullName],
        };
    }

    private static IEnumerable<string> Below(string folder, string names) =>
        names.Split(' ').Select(name => Path.Combine(folder, name));

    [DllImport("libc", EntryPoint = "prctl")]
    private static extern int Control(int option, nint second, nint third, nint fourth, nint fifth);

    [DllImport("libc", EntryPoint = "execv")]
    private static extern int Become(nint path, nint[] arguments);
}
