using System.Net.Sockets;

namespace Web.Live;

/// <summary>
/// The shortest way to a client: one system call on the thread that writes, so that what thousands get is copied once, into
/// each socket's own buffer. Only what does not fit there waits. One write at a time; the socket stays the server's.
/// </summary>
public sealed class SocketWire : NetworkStream
{
    public SocketWire(Socket socket)
        : base(socket, ownsSocket: false)
    {
        socket.Blocking = false;
        EventThread.Serve(socket);
    }

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        var sent = Socket.Send(buffer.Span, SocketFlags.None, out var error);
        return error is not (SocketError.Success or SocketError.WouldBlock) ? throw new SocketException((int)error)
            : sent == buffer.Length ? default
            : WriteRestAsync(buffer[sent..], cancellationToken);
    }

    private async ValueTask WriteRestAsync(ReadOnlyMemory<byte> rest, CancellationToken cancellation)
    {
        try
        {
            await base.WriteAsync(rest, cancellation);
        }
        finally
        {
            await EventThread.LeaveAsync();
        }
    }
}
