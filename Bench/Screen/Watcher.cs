using System.Net.WebSockets;
using System.Text;
using Grains.Gatherings;

namespace Bench.Screen;

/// <summary>A viewer without a browser. It reads frames and confirms them as a page does, and decodes nothing.</summary>
internal sealed class Watcher : IDisposable
{
    private const int ConfirmMilliseconds = 700;

    private readonly ClientWebSocket _socket = new();
    private readonly byte[] _buffer = new byte[32 * 1024];
    private int _messages;
    private int _isConfirming;

    /// <summary>For each whole frame, its header and when it was there.</summary>
    public Action<FrameHeader, long>? OnFrame { get; init; }

    /// <summary>Is given the H.264 of all frames, one after the other.</summary>
    public Stream? Copy { get; init; }

    /// <summary>It reads no more, and keeps its connection.</summary>
    public bool IsStalled { get; set; }

    public async Task ConnectAsync(
        string url,
        string room,
        string token,
        HttpMessageInvoker via,
        CancellationToken cancellation
    )
    {
        _socket.Options.SetRequestHeader("Cookie", $"hub-session={token}");
        _socket.Options.SetRequestHeader("Origin", url);
        _socket.Options.KeepAliveInterval = TimeSpan.Zero;
        await _socket.ConnectAsync(
            new Uri($"ws{url["http".Length..]}/api/gatherings/{room}/pictures"),
            via,
            cancellation
        );
        ReadAsync().Ignore();
    }

    public void Dispose() => _socket.Dispose();

    private async Task ReadAsync()
    {
        while (!IsStalled)
        {
            var (filled, isWhole) = (0, false);
            while (filled < FrameHeader.Bytes)
            {
                var first = await _socket.ReceiveAsync(_buffer.AsMemory(filled), CancellationToken.None);
                if (first.MessageType == WebSocketMessageType.Close)
                {
                    return;
                }

                (filled, isWhole) = (filled + first.Count, first.EndOfMessage);
            }

            var header = FrameHeader.From(_buffer);
            var copy = header.Traits == FrameTraits.List ? null : Copy;
            copy?.Write(_buffer.AsSpan(FrameHeader.Bytes..filled));
            while (!isWhole)
            {
                var part = await _socket.ReceiveAsync(_buffer.AsMemory(), CancellationToken.None);
                copy?.Write(_buffer.AsSpan(0, part.Count));
                isWhole = part.EndOfMessage;
            }

            if (header.Traits != FrameTraits.List)
            {
                OnFrame?.Invoke(header, DateTimeOffset.UtcNow.ToUnixTimeMilliseconds());
            }

            Interlocked.Increment(ref _messages);
            if (Interlocked.Exchange(ref _isConfirming, 1) == 0)
            {
                ConfirmAsync().Ignore();
            }
        }
    }

    private async Task ConfirmAsync()
    {
        await Task.Delay(ConfirmMilliseconds);
        var count = Volatile.Read(ref _messages);
        await _socket.SendAsync(
            Encoding.ASCII.GetBytes($"{count}"),
            WebSocketMessageType.Text,
            true,
            CancellationToken.None
        );
        Volatile.Write(ref _isConfirming, 0);
        if (count != Volatile.Read(ref _messages) && Interlocked.Exchange(ref _isConfirming, 1) == 0)
        {
            await ConfirmAsync();
        }
    }
}
