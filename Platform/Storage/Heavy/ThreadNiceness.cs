using System.Runtime.InteropServices;

namespace Platform.Storage;

internal static class ThreadNiceness
{
    /// <summary>About a tenth of a core that others want. With less, a collection that it starts could stop everybody for long.</summary>
    private const int Lowered = 10;

    /// <summary>Lowers the calling thread's priority for good. On Linux, <see cref="Thread.Priority"/> does nothing.</summary>
    public static void Lower()
    {
        if (OperatingSystem.IsLinux())
        {
            // There the value belongs to the thread: setpriority(2), under BUGS.
            _ = Nice(Lowered);
        }
        else
        {
            Thread.CurrentThread.Priority = ThreadPriority.BelowNormal;
        }
    }

    [DllImport("libc", EntryPoint = "nice")]
    private static extern int Nice(int increment);
}
