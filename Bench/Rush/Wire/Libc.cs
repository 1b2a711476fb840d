using System.Runtime.InteropServices;

namespace Bench.Rush;

/// <summary>Linux's sockets and epoll. .NET's own would wake a thread for every frame of every listener.</summary>
internal static partial class Libc
{
    public const int Add = 1,
        Remove = 2,
        Change = 3;
    public const uint Readable = 1,
        Writable = 4;
    public const int CloseOnExec = 0x80000,
        TryAgain = 11;
    private const int Internet = 2,
        NonBlockingStream = 0x801,
        Tcp = 6,
        NoDelay = 1,
        InProgress = 115;

    /// <summary>The size of <c>epoll_event</c> in words of 32 bits: it is packed on x64 alone. The last two are the caller's.</summary>
    public static readonly int EventWords = RuntimeInformation.ProcessArchitecture == Architecture.X64 ? 3 : 4;

    /// <summary>Begins to connect to a port of 127.0.0.1.</summary>
    public static int Dial(int port)
    {
        var handle = Socket(Internet, NonBlockingStream | CloseOnExec, 0);
        ReadOnlySpan<byte> address = [Internet, 0, (byte)(port >> 8), (byte)port, 127, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0, 0];
        if (
            handle >= 0
            && SetOption(handle, Tcp, NoDelay, 1, sizeof(int)) == 0
            && (Connect(handle, address, address.Length) == 0 || Marshal.GetLastPInvokeError() == InProgress)
        )
        {
            return handle;
        }

        var why = Marshal.GetLastPInvokeErrorMessage();
        Close(handle);
        throw new IOException($"the generator got no socket: {why}");
    }

    [LibraryImport("libc", EntryPoint = "recv", SetLastError = true)]
    public static partial nint Receive(int handle, Span<byte> bytes, nint length, int flags);

    [LibraryImport("libc", EntryPoint = "send", SetLastError = true)]
    public static partial nint Send(int handle, ReadOnlySpan<byte> bytes, nint length, int flags);

    [LibraryImport("libc", EntryPoint = "close")]
    public static partial void Close(int handle);

    [LibraryImport("libc", EntryPoint = "epoll_create1")]
    public static partial int CreatePoll(int flags);

    [LibraryImport("libc", EntryPoint = "epoll_ctl", SetLastError = true)]
    public static partial int ControlPoll(int poll, int operation, int handle, ReadOnlySpan<uint> wanted);

    [LibraryImport("libc", EntryPoint = "epoll_wait")]
    public static partial int Wait(int poll, Span<uint> events, int max, int milliseconds);

    [LibraryImport("libc", EntryPoint = "socket", SetLastError = true)]
    private static partial int Socket(int family, int type, int protocol);

    [LibraryImport("libc", EntryPoint = "setsockopt", SetLastError = true)]
    private static partial int SetOption(int handle, int level, int name, in int value, int length);

    [LibraryImport("libc", EntryPoint = "connect", SetLastError = true)]
    private static partial int Connect(int handle, ReadOnlySpan<byte> address, int length);
}
