using System.Runtime.InteropServices;
using System.Text;

namespace Platform.Storage;

/// <summary>What .NET does not tell about a file. It is read without opening the file, which would disturb SQLite's locks.</summary>
public sealed record UnixFile(uint Owner, uint Group, ulong Inode)
{
    // From linux/fcntl.h and linux/stat.h. The layout of statx is the same on every processor.
    private const int CurrentFolder = -100;
    private const uint BasicStats = 0x7ff;
    private const int Size = 0x100,
        OwnerAt = 0x14,
        GroupAt = 0x18,
        InodeAt = 0x20;

    /// <summary>Null where there is no such file, and on other systems than Linux.</summary>
    public static UnixFile? From(string path)
    {
        var facts = new byte[Size];
        try
        {
            return OperatingSystem.IsLinux() && Statx(CurrentFolder, Native(path), 0, BasicStats, facts) == 0
                ? new(
                    BitConverter.ToUInt32(facts, OwnerAt),
                    BitConverter.ToUInt32(facts, GroupAt),
                    BitConverter.ToUInt64(facts, InodeAt)
                )
                : null;
        }
        catch (EntryPointNotFoundException)
        {
            return null;
        }
    }

    /// <summary>Gives a path this file's owner and group. Only root can, and a link is not followed.</summary>
    public bool Claim(string path) => ChangeOwner(Native(path), Owner, Group) == 0;

    private static byte[] Native(string path) => Encoding.UTF8.GetBytes($"{path}\0");

    [DllImport("libc", EntryPoint = "statx")]
    private static extern int Statx(int folder, byte[] path, int flags, uint mask, [Out] byte[] facts);

    [DllImport("libc", EntryPoint = "lchown")]
    private static extern int ChangeOwner(byte[] path, uint owner, uint group);
}
