using System.Net;
using System.Net.Sockets;
using System.Text;
using Microsoft.Extensions.DependencyInjection;
using Platform.Sockets;
using Web.Live;
using Web.Tests.Support;

namespace Web.Tests.Live;

/// <summary>
/// The live socket as RFC 6455 wants it: what breaks the protocol, frames that come together, pings, and the close.
/// </summary>
public sealed class WebSocketTests(HubServer server) : IClassFixture<HubServer>
{
    private const int Frame = 0x80 | Opcode.Text;
    private const string Hello = "{\"protocol\":\"json\",\"version\":1}\u001e";
    private const int NormalClosure = 1000,
        ProtocolError = 1002;
    private static readonly TimeSpan Patience = Timing.Hang;

    public static TheoryData<string, byte[]> Broken =>
        new()
        {
            { "not masked", [Frame, 4, 1, 2, 3, 4] },
            { "an extension's bit", [Frame | 0x40, 0x80, 0, 0, 0, 0] },
            { "an unknown kind", [0x83, 0x80, 0, 0, 0, 0] },
            { "a continuation of nothing", Encode(Opcode.Continuation, "x"u8) },
            {
                "a message within a message",
                [.. Encode(Opcode.Text, "x"u8, final: false), .. Encode(Opcode.Text, "y"u8)]
            },
            { "a control frame in parts", Encode(Opcode.Ping, "x"u8, final: false) },
            { "a control frame of 126 bytes", Encode(Opcode.Ping, new byte[126]) },
            { "a length beyond all", [Frame, 0x80 | 127, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0, 0, 0, 0] },
        };

    [Theory]
    [MemberData(nameof(Broken))]
    public async Task What_breaks_the_protocol_is_closed_with_1002(string what, byte[] bytes)
    {
        using var raw = await OpenAsync();

        await raw.GetStream().WriteAsync(bytes);

        Assert.True(await CloseCodeAsync(raw.GetStream()) == ProtocolError, what);
    }

    [Fact]
    public async Task A_ping_is_answered_and_a_close_too()
    {
        using var raw = await OpenAsync();
        var stream = raw.GetStream();

        await stream.WriteAsync(Encode(Opcode.Ping, "still there?"u8));
        var pong = new byte[14];
        await stream.ReadExactlyAsync(pong);
        Assert.Equal((byte)(0x80 | Opcode.Pong), pong[0]);
        Assert.Equal("still there?", Encoding.ASCII.GetString(pong, 2, 12));

        await stream.WriteAsync(Encode(Opcode.Close, [0x03, 0xE8]));
        Assert.Equal(NormalClosure, await CloseCodeAsync(stream));
        Assert.Equal(0, await stream.ReadAsync(new byte[1]));
    }

    [Theory]
    [InlineData("Upgrade", "h2c", 400)]
    [InlineData("Sec-WebSocket-Version", "12", 400)]
    [InlineData("Sec-WebSocket-Key", "short", 400)]
    public async Task Another_handshake_opens_nothing(string header, string value, int status)
    {
        using var caller = await server.SignInAsync(Tenant.Member);
        using var raw = new TcpClient();
        await raw.ConnectAsync(IPAddress.Loopback, new Uri(server.Origin).Port);
        await raw.GetStream().WriteAsync(Handshake(caller.Token!, (header, value)));

        Assert.StartsWith($"HTTP/1.1 {status} ", await HeadAsync(raw.GetStream()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_platforms_own_client_agrees_with_it_on_large_and_small_messages()
    {
        using var caller = await server.SignInAsync(Tenant.Member);
        using var socket = await HubSocket.OpenAsync(server.Origin, caller.Token, server.Origin);

        Assert.Equal("ok", HubSocket.OutcomeOf(await socket.InvokeAsync("Hello", "{}")));
        Assert.Equal(
            "request.invalid",
            HubSocket.OutcomeOf(await socket.InvokeAsync("Join", $"\"{new string('x', 30_000)}\"", "null", "null"))
        );
    }

    [Fact]
    public async Task A_message_that_comes_in_one_piece_with_another_is_answered_without_a_further_one()
    {
        using var raw = await OpenAsync();
        var stream = raw.GetStream();

        // Both fit into what the WebSocket reads ahead: it holds the second while the first is taken.
        await stream.WriteAsync(
            (byte[])
                [
                    .. Encode(Opcode.Text, Hello),
                    .. Encode(
                        Opcode.Text,
                        "{\"type\":1,\"invocationId\":\"1\",\"target\":\"Hello\",\"arguments\":[{}]}\u001e"
                    ),
                ]
        );

        using var patience = new CancellationTokenSource(Patience);
        var (text, buffer) = ("", new byte[64 * 1024]);
        while (!text.Contains("\"invocationId\":\"1\"", StringComparison.Ordinal))
        {
            text += Encoding.UTF8.GetString(buffer, 0, await stream.ReadAsync(buffer, patience.Token));
        }
    }

    [Fact]
    public async Task An_encrypted_socket_works_on_after_the_request_that_opened_it_is_forgotten()
    {
        var request = new WeakReference(null);
        using var certificate = TestCertificates.Create("hub", TimeProvider.System.GetUtcNow().AddDays(1));
        await using var node = await WebNode.StartAsync(server, certificate, context => request.Target = context);
        using var caller = await server.SignInAsync(Tenant.Member);
        using var socket = await HubSocket.OpenAsync(node.Origin, caller.Token, node.Origin, certificate);
        Assert.Equal("ok", HubSocket.OutcomeOf(await socket.InvokeAsync("Hello", "{}")));

        Assert.True(
            SpinWait.SpinUntil(
                () =>
                {
                    GC.Collect();
                    return !request.IsAlive;
                },
                Patience
            )
        );

        Assert.Equal(
            "request.invalid",
            HubSocket.OutcomeOf(await socket.InvokeAsync("Join", $"\"{new string('x', 30_000)}\"", "null", "null"))
        );
    }

    [Fact]
    public async Task A_socket_counts_for_its_address_until_it_ends()
    {
        Tools.RequireLinux();
        var own = IPAddress.Parse("127.0.0.77");
        var (admission, options) = (
            server.Services.GetRequiredService<SocketAdmission>(),
            server.Services.GetRequiredService<LiveOptions>()
        );
        var before = options.ConnectionsPerAddress;
        try
        {
            using var raw = await OpenAsync(own);
            await raw.GetStream().WriteAsync(Encode(Opcode.Ping, ""));
            await raw.GetStream().ReadExactlyAsync(new byte[2]);
            options.ConnectionsPerAddress = 1;
            Assert.False(admission.TryEnter($"{own}"));

            raw.Close();

            Assert.True(SpinWait.SpinUntil(() => admission.TryEnter($"{own}"), Patience));
        }
        finally
        {
            options.ConnectionsPerAddress = before;
        }
    }

    public static TheoryData<string, byte[]> Empty =>
        new()
        {
            { "pings", Encode(Opcode.Ping, "") },
            { "pings with something in them", Encode(Opcode.Ping, new byte[125]) },
            { "pongs that nobody asked for", Encode(Opcode.Pong, "") },
            { "empty messages", Encode(Opcode.Text, "") },
        };

    [Theory]
    [MemberData(nameof(Empty))]
    public async Task S19_frames_without_end_that_carry_nothing_end_the_connection(string what, byte[] frame)
    {
        using var raw = await OpenAsync();
        var stream = raw.GetStream();
        await stream.WriteAsync(Encode(Opcode.Text, Hello));
        var many = Enumerable.Repeat(frame, 1_000).SelectMany(static f => f).ToArray();
        using var patience = new CancellationTokenSource(Patience);
        var reading = Task.Run(async () =>
        {
            var buffer = new byte[64 * 1024];
            while (await stream.ReadAsync(buffer, patience.Token) > 0) { }
        });
        var sent = 0L;
        try
        {
            for (; !reading.IsCompleted; sent += many.Length)
            {
                await stream.WriteAsync(many, patience.Token);
            }
        }
        catch (IOException)
        {
            // It is over.
        }

        await reading.ContinueWith(static _ => { }, TaskScheduler.Default);
        Assert.False(patience.IsCancellationRequested, $"{what}: still open after {sent} bytes");
    }

    private async Task<TcpClient> OpenAsync(IPAddress? from = null)
    {
        using var caller = await server.SignInAsync(Tenant.Member);
        var raw = new TcpClient(new IPEndPoint(from ?? IPAddress.Loopback, 0));
        await raw.ConnectAsync(IPAddress.Loopback, new Uri(server.Origin).Port);
        await raw.GetStream().WriteAsync(Handshake(caller.Token!));
        var head = await HeadAsync(raw.GetStream());
        Assert.StartsWith("HTTP/1.1 101 ", head, StringComparison.Ordinal);
        // The example of RFC 6455 §1.3.
        Assert.Contains("s3pPLMBiTxaQ9kYGzzhZRbK+xOo=", head, StringComparison.Ordinal);
        return raw;
    }

    private byte[] Handshake(string token, (string Name, string Value)? other = null)
    {
        var headers = new Dictionary<string, string>
        {
            ["Host"] = new Uri(server.Origin).Authority,
            ["Origin"] = server.Origin,
            ["Cookie"] = $"hub-session={token}",
            ["Connection"] = "Upgrade",
            ["Upgrade"] = "websocket",
            ["Sec-WebSocket-Version"] = "13",
            ["Sec-WebSocket-Key"] = "dGhlIHNhbXBsZSBub25jZQ==",
        };
        if (other is { } change)
        {
            headers[change.Name] = change.Value;
        }

        return Encoding.ASCII.GetBytes(
            "GET /hub HTTP/1.1\r\n" + string.Concat(headers.Select(static h => $"{h.Key}: {h.Value}\r\n")) + "\r\n"
        );
    }

    private static async Task<string> HeadAsync(NetworkStream stream)
    {
        var head = new StringBuilder();
        var one = new byte[1];
        while (!head.ToString().EndsWith("\r\n\r\n", StringComparison.Ordinal))
        {
            await stream.ReadExactlyAsync(one).AsTask().WaitAsync(Timing.Hang);
            head.Append((char)one[0]);
        }

        return head.ToString();
    }

    private static async Task<int> CloseCodeAsync(NetworkStream stream)
    {
        var close = new byte[4];
        await stream.ReadExactlyAsync(close).AsTask().WaitAsync(Timing.Hang);
        Assert.Equal((byte)(0x80 | Opcode.Close), close[0]);
        return (close[2] << 8) | close[3];
    }

    private static byte[] Encode(int opcode, string payload) => Encode(opcode, Encoding.UTF8.GetBytes(payload));

    private static byte[] Encode(int opcode, ReadOnlySpan<byte> payload, bool final = true)
    {
        byte[] mask = [0x11, 0x82, 0x33, 0xF4];
        var bytes = new List<byte> { (byte)((final ? 0x80 : 0) | opcode) };
        switch (payload.Length)
        {
            case < 126:
                bytes.Add((byte)(0x80 | payload.Length));
                break;
            case <= ushort.MaxValue:
                bytes.AddRange([0x80 | 126, (byte)(payload.Length >> 8), (byte)payload.Length]);
                break;
            default:
                bytes.AddRange([
                    0x80 | 127,
                    0,
                    0,
                    0,
                    0,
                    (byte)(payload.Length >> 24),
                    (byte)(payload.Length >> 16),
                    (byte)(payload.Length >> 8),
                    (byte)payload.Length,
                ]);
                break;
        }

        bytes.AddRange(mask);
        for (var i = 0; i < payload.Length; i++)
        {
            bytes.Add((byte)(payload[i] ^ mask[i & 3]));
        }

        return [.. bytes];
    }

    private static class Opcode
    {
        public const int Continuation = 0,
            Text = 1,
            Ping = 9,
            Pong = 10,
            Close = 8;
    }
}
