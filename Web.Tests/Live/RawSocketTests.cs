using System.Net.WebSockets;
using System.Text;
using Web.Tests.Support;

namespace Web.Tests.Live;

/// <summary>
/// S1, S2, S12: what a hostile peer may send down the socket. Its own connection closes; nobody else notices.
/// </summary>
public sealed class RawSocketTests(HubServer server) : IClassFixture<HubServer>
{
    private const char End = '\u001e';
    private static readonly TimeSpan Patience = Timing.Hang;

    private static readonly Dictionary<string, Func<byte[]>> Malformed = new()
    {
        ["no JSON"] = static () => Bytes("nonsense" + End),
        ["an array"] = static () => Bytes("[1,2,3]" + End),
        ["truncated"] = static () => Bytes("{\"type\":1,\"target\":\"Join\",\"argum" + End),
        ["a type that is none"] = static () => Bytes("{\"type\":\"x\"}" + End),
        ["nested 10,000 deep"] = static () =>
            Bytes(
                "{\"type\":1,\"target\":\"Join\",\"arguments\":["
                    + new string('[', 10_000)
                    + new string(']', 10_000)
                    + "]}"
                    + End
            ),
        ["bad UTF-8"] = static () =>
            [.. Bytes("{\"type\":1,\"target\":\""), 0xFF, 0xFE, .. Bytes("\",\"arguments\":[]}" + End)],
        ["33 KB"] = static () =>
            Bytes("{\"type\":1,\"target\":\"" + new string('x', 33 * 1024) + "\",\"arguments\":[]}" + End),
        ["1 MB without an end"] = static () => Bytes(new string('x', 1024 * 1024)),
        ["thousands of tiny frames"] = static () =>
            Bytes(string.Concat(Enumerable.Repeat("{\"type\":6}" + End, 3_000))),
    };

    /// <summary>
    /// Only the names: test discovery serialises its data, and one megabyte of bytes would take a gigabyte.
    /// </summary>
    public static TheoryData<string> MalformedNames => [.. Malformed.Keys];

    [Theory]
    [MemberData(nameof(MalformedNames))]
    public async Task S1_S2_only_the_connection_that_sent_it_closes(string what)
    {
        var frame = Malformed[what]();
        var gathering = await server.OpenAsync();
        await using var bystander = await RoomClient.EnterAsync(server, Tenant.Officer, gathering);
        using var hostile = await ConnectAsync(Tenant.Member);

        await SendAsync(hostile, frame);

        Assert.True(await EndsAsync(hostile), what);
        Assert.True((await bystander.Hub.Ask("Extend", gathering, 1)).GetProperty("ok").GetBoolean());
    }

    [Fact]
    public async Task S1_a_message_without_an_end_is_not_read_on_and_on()
    {
        using var hostile = await ConnectAsync(Tenant.Member);
        var (part, sent) = (new byte[64 * 1024], 0L);
        try
        {
            while (sent < 512L * 1024 * 1024)
            {
                await hostile.SendAsync(part, WebSocketMessageType.Binary, endOfMessage: false, CancellationToken.None);
                sent += part.Length;
            }
        }
        catch (Exception closed) when (closed is WebSocketException or IOException or ObjectDisposedException)
        {
            // As it should be.
        }

        // What the buffers of two sockets hold, and no more.
        Assert.InRange(sent, 0, 48L * 1024 * 1024);
    }

    [Fact]
    public async Task A_huge_id_and_wrong_arguments_are_answered_without_detail()
    {
        using var socket = await ConnectAsync(Tenant.Member);
        await SendAsync(
            socket,
            Bytes(
                "{\"type\":1,\"invocationId\":\"1\",\"target\":\"Join\",\"arguments\":[\""
                    + new string('9', 20_000)
                    + "\",null,null]}"
                    + End
            )
        );
        var refused = await ReceiveAsync(socket);
        await SendAsync(
            socket,
            Bytes("{\"type\":1,\"invocationId\":\"2\",\"target\":\"Join\",\"arguments\":[{}]}" + End)
        );
        var unbound = await ReceiveAsync(socket);

        Assert.Contains("request.invalid", refused, StringComparison.Ordinal);
        Assert.Contains("\"error\"", unbound, StringComparison.Ordinal);
        Assert.DoesNotContain("Exception", unbound, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("hub-session=AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA")]
    public async Task S12_without_a_session_there_is_no_socket(string? cookie)
    {
        using var socket = new ClientWebSocket();
        socket.Options.SetRequestHeader("Origin", server.Origin);
        if (cookie is not null)
        {
            socket.Options.SetRequestHeader("Cookie", cookie);
        }

        await Assert.ThrowsAsync<WebSocketException>(() => socket.ConnectAsync(Address, CancellationToken.None));
    }

    [Fact]
    public async Task A_session_that_has_to_set_a_password_gets_no_socket()
    {
        using var caller = await server.SignInAsync(Tenant.MustChange);
        using var socket = new ClientWebSocket();
        socket.Options.SetRequestHeader("Origin", server.Origin);
        socket.Options.SetRequestHeader("Cookie", $"hub-session={caller.Token}");

        await Assert.ThrowsAsync<WebSocketException>(() => socket.ConnectAsync(Address, CancellationToken.None));
    }

    private Uri Address => new(server.Origin.Replace("http", "ws", StringComparison.Ordinal) + "/hub");

    private async Task<ClientWebSocket> ConnectAsync(Person person)
    {
        using var caller = await server.SignInAsync(person);
        var socket = new ClientWebSocket();
        socket.Options.SetRequestHeader("Origin", server.Origin);
        socket.Options.SetRequestHeader("Cookie", $"hub-session={caller.Token}");
        await socket.ConnectAsync(Address, CancellationToken.None);
        await SendAsync(socket, Bytes("{\"protocol\":\"json\",\"version\":1}" + End));
        Assert.Equal("{}" + End, await ReceiveAsync(socket));
        return socket;
    }

    // Other than text is sent as binary: the protocol's own framing is what is under test.
    private static async Task SendAsync(ClientWebSocket socket, byte[] bytes)
    {
        try
        {
            await socket.SendAsync(bytes, WebSocketMessageType.Binary, true, CancellationToken.None);
        }
        catch (WebSocketException)
        {
            // The hub closed while it was being sent.
        }
    }

    private static async Task<string> ReceiveAsync(ClientWebSocket socket)
    {
        var buffer = new byte[64 * 1024];
        var got = await socket.ReceiveAsync(buffer, CancellationToken.None).WaitAsync(Patience);
        return Encoding.UTF8.GetString(buffer, 0, got.Count);
    }

    private static async Task<bool> EndsAsync(ClientWebSocket socket)
    {
        var buffer = new byte[64 * 1024];
        using var patience = new CancellationTokenSource(Patience);
        try
        {
            while ((await socket.ReceiveAsync(buffer, patience.Token)).MessageType != WebSocketMessageType.Close) { }

            return true;
        }
        catch (WebSocketException)
        {
            return true;
        }
        catch (OperationCanceledException)
        {
            return false;
        }
    }

    private static byte[] Bytes(string text) => Encoding.UTF8.GetBytes(text);
}
