using System.Runtime.InteropServices;
using System.Text;

namespace Platform.Http;

/// <summary>Takes files away from the calling thread and all that it starts. Needs Linux 5.13, and no privilege: landlock(7).</summary>
internal static class Landlock
{
    private const int CreateRuleset = 444;
    private const int AddRule = 445;
    private const int RestrictSelf = 446;
    private const int AskVersion = 1;
    private const int PathBeneath = 1;
    private const int OpenPath = 0x200000;
    private const int CloseOnExec = 0x80000;

    /// <summary>No signal and no abstract socket reaches another process.</summary>
    private const ulong Scopes = 3;

    private const ulong Execute = 1 << 0;
    private const ulong WriteFile = 1 << 1;
    private const ulong ReadFile = 1 << 2;
    private const ulong ReadFolder = 1 << 3;
    private const ulong Remove = (1 << 4) | (1 << 5);
    private const ulong MakeFolderOrFile = (1 << 7) | (1 << 8);
    private const ulong Move = 1 << 13;
    private const ulong Truncate = 1 << 14;
    private const ulong OfFiles = Execute | WriteFile | ReadFile | Truncate;
    private const ulong Reading = Execute | ReadFile | ReadFolder;

    /// <summary>Without symbolic links, which the hub would follow when it collects the result.</summary>
    private const ulong Writing = ReadFile | ReadFolder | WriteFile | Remove | MakeFolderOrFile | Move | Truncate;

    /// <summary>False if the kernel cannot. Paths that do not exist are passed over.</summary>
    public static bool Restrict(IEnumerable<string> readable, IEnumerable<string> writable)
    {
        var version = Call(CreateRuleset, 0, 0, AskVersion);
        var known = version switch
        {
            < 1 => 0UL,
            1 => Move - 1,
            2 => Truncate - 1,
            _ => (Truncate << 1) - 1,
        };
        ulong[] handled = [known, 0, version >= 6 ? Scopes : 0];
        var ruleset = known == 0 ? -1 : Create(CreateRuleset, handled, handled.Length * sizeof(ulong), 0);
        if (ruleset < 0)
        {
            return false;
        }

        foreach (var path in readable)
        {
            Allow(ruleset, path, Reading & known);
        }

        foreach (var path in writable)
        {
            Allow(ruleset, path, Writing & known);
        }

        return Call(RestrictSelf, ruleset, 0, 0) == 0;
    }

    private static void Allow(nint ruleset, string path, ulong access)
    {
        // A rule belongs to an inode, and /proc keeps its inodes only while they are open.
        var flags = path.StartsWith("/proc/", StringComparison.Ordinal) ? OpenPath : OpenPath | CloseOnExec;
        if (Open(Encoding.UTF8.GetBytes(path + '\0'), flags) is >= 0 and var opened)
        {
            _ = Add(
                AddRule,
                ruleset,
                PathBeneath,
                new Rule(Directory.Exists(path) ? access : access & OfFiles, opened),
                0
            );
        }
    }

    [StructLayout(LayoutKind.Sequential, Pack = 1)]
    private readonly record struct Rule(ulong Access, int Parent);

    [DllImport("libc", EntryPoint = "open")]
    private static extern int Open(byte[] path, int flags);

    [DllImport("libc", EntryPoint = "syscall")]
    private static extern nint Call(nint number, nint first, nint second, nint third);

    [DllImport("libc", EntryPoint = "syscall")]
    private static extern nint Create(nint number, ulong[] handled, nint size, nint flags);

    [DllImport("libc", EntryPoint = "syscall")]
    private static extern nint Add(nint number, nint ruleset, nint kind, in Rule rule, nint flags);
}
