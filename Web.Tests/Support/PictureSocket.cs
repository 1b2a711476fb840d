using System.Net.WebSockets;
using System.Text;
using System.Text.Json;
using Grains.Gatherings;

namespace Web.Tests.Support;

/// <summary>A viewer of live pictures, spoken bare. It confirms each message as it reads it.</summary>
public sealed class PictureSocket : IDisposable
{
    private readonly ClientWebSocket _socket = new();
    private readonly CancellationTokenSource _patience = new(Timing.Hang);
    private int _messages;

    /// <summary>101 where the socket opened, else the status that refused it.</summary>
    public int Status => (int)_socket.HttpStatusCode;

    public static async Task<PictureSocket> OpenAsync(
        string origin,
        string room,
        string? token,
        string? claimedOrigin = null
    )
    {
        var viewer = new PictureSocket();
        viewer._socket.Options.CollectHttpResponseDetails = true;
        viewer._socket.Options.SetRequestHeader("Origin", claimedOrigin ?? origin);
        viewer._socket.Options.SetRequestHeader("Cookie", $"hub-session={token}");
        var address = new Uri($"ws{origin["http".Length..]}/api/gatherings/{room}/pictures");
        await viewer
            ._socket.ConnectAsync(address, viewer._patience.Token)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        return viewer;
    }

    /// <summary>The next picture; null if the hub has closed the socket.</summary>
    public async Task<FrameHeader?> NextFrameAsync()
    {
        while (await NextAsync() is { } message)
        {
            if (FrameHeader.From(message) is { Traits: not FrameTraits.List } header)
            {
                return header;
            }
        }

        return null;
    }

    /// <summary>Reads until a list has so many feeds, and answers how many pictures came before it.</summary>
    public async Task<int> UntilListOfAsync(int feeds)
    {
        for (var pictures = 0; ; )
        {
            var message = await NextAsync();
            Assert.NotNull(message);
            if (FrameHeader.From(message).Traits != FrameTraits.List)
            {
                pictures++;
            }
            else if (
                JsonElement.Parse(message.AsSpan(FrameHeader.Bytes)).GetProperty("feeds").GetArrayLength() == feeds
            )
            {
                return pictures;
            }
        }
    }

    public Task SendAsync(string text) =>
        _socket.SendAsync(Encoding.UTF8.GetBytes(text), WebSocketMessageType.Text, true, _patience.Token);

    public void Dispose()
    {
        _socket.Dispose();
        _patience.Dispose();
    }

    private async Task<byte[]?> NextAsync()
    {
        var (message, buffer) = (new List<byte>(), new byte[64 * 1024]);
        try
        {
            ValueWebSocketReceiveResult part;
            do
            {
                part = await _socket.ReceiveAsync(buffer.AsMemory(), _patience.Token);
                message.AddRange(buffer.AsSpan(0, part.Count));
            } while (!part.EndOfMessage);
            await SendAsync($"{++_messages}");
            return part.MessageType == WebSocketMessageType.Close ? null : [.. message];
        }
        catch (WebSocketException)
        {
            return null;
        }
    }
}
