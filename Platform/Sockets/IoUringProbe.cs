using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;

namespace Platform.Sockets;

/// <summary>
/// Finds out whether Linux's io_uring works here by sending one byte through it. The kernel's version doesn't show
/// whether a sysctl or a container forbids it.
/// </summary>
public static class IoUringProbe
{
    private static readonly Lazy<bool> Result = new(SendOneByte);

    /// <summary>The probe runs only once, because a ring lives as long as the process.</summary>
    public static bool Works => Result.Value;

    private static bool SendOneByte()
    {
        if (SendRing.TryOpen() is not { } ring)
        {
            return false;
        }

        using var socket = new Socket(AddressFamily.InterNetwork, SocketType.Dgram, ProtocolType.Udp);
        socket.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        socket.Connect(socket.LocalEndPoint!);
        var bytes = GC.AllocateArray<byte>(1, pinned: true);
        Span<int> sent = stackalloc int[1];
        ring.Queue(0, socket.Handle, Marshal.UnsafeAddrOfPinnedArrayElement(bytes, 0), bytes.Length);
        ring.Submit(sent);
        GC.KeepAlive(bytes);
        return sent[0] == bytes.Length;
    }
}
