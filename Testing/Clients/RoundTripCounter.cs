using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;
using Npgsql;

namespace Testing;

/// <summary>
/// Stands between a hub of any release and PostgreSQL, and counts round trips: each Query and Sync message
/// of the protocol, which the server answers with ReadyForQuery.
/// </summary>
public sealed class RoundTripCounter : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly EndPoint _server;
    private long _count;
    private long _statements;
    private long _bytesBack;

    public RoundTripCounter(string connectionString)
    {
        var settings = new NpgsqlConnectionStringBuilder(connectionString)
        {
            SslMode = SslMode.Disable,
            GssEncryptionMode = GssEncryptionMode.Disable,
        };
        _server = Path.IsPathRooted(settings.Host)
            ? new UnixDomainSocketEndPoint($"{settings.Host}/.s.PGSQL.{settings.Port}")
            : new DnsEndPoint(settings.Host!, settings.Port);
        _listener.Start();
        (settings.Host, settings.Port) = ("127.0.0.1", ((IPEndPoint)_listener.LocalEndpoint).Port);
        ConnectionString = settings.ToString();
        _ = AcceptAsync();
    }

    /// <summary>To the same database, through here.</summary>
    public string ConnectionString { get; }

    public long Count => Interlocked.Read(ref _count);

    /// <summary>Each Query and Execute message. One round trip may carry many.</summary>
    public long Statements => Interlocked.Read(ref _statements);

    /// <summary>All that the server has answered.</summary>
    public long BytesBack => Interlocked.Read(ref _bytesBack);

    public void Dispose() => _listener.Dispose();

    private async Task AcceptAsync()
    {
        while (true)
        {
            _ = CarryAsync(await _listener.AcceptSocketAsync().ConfigureAwait(false));
        }
    }

    private async Task CarryAsync(Socket client)
    {
        client.NoDelay = true;
        await using var near = new NetworkStream(client, ownsSocket: true);
        using var server =
            _server is DnsEndPoint
                ? new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true }
                : new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        await server.ConnectAsync(_server);
        await using var far = new NetworkStream(server);
        await Task.WhenAny(AnswerAsync(far, near), CountAsync(near, far));
    }

    private async Task AnswerAsync(NetworkStream far, NetworkStream near)
    {
        var buffer = new byte[16 * 1024];
        while (await far.ReadAsync(buffer) is > 0 and var read)
        {
            Interlocked.Add(ref _bytesBack, read);
            await near.WriteAsync(buffer.AsMemory(0, read));
        }
    }

    private async Task CountAsync(NetworkStream near, NetworkStream far)
    {
        // A message begins with its kind and its length, but the first has no kind.
        var (buffer, header, filled, toSkip) = (new byte[16 * 1024], new byte[5], 1, 0);
        while (await near.ReadAsync(buffer) is > 0 and var read)
        {
            var at = toSkip;
            while (at < read)
            {
                header[filled++] = buffer[at++];
                if (filled == header.Length)
                {
                    Interlocked.Add(ref _count, (char)header[0] is 'Q' or 'S' ? 1 : 0);
                    Interlocked.Add(ref _statements, (char)header[0] is 'Q' or 'E' ? 1 : 0);
                    at += BinaryPrimitives.ReadInt32BigEndian(header.AsSpan(1)) - sizeof(int);
                    filled = 0;
                }
            }

            toSkip = at - read;
            await far.WriteAsync(buffer.AsMemory(0, read));
        }
    }
}
