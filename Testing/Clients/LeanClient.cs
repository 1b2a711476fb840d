using System.Buffers.Text;
using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Net.WebSockets;
using System.Text;
using System.Text.Json;

namespace Testing;

/// <summary>
/// A client of a few hundred bytes that speaks SignalR's JSON protocol over a real WebSocket, handshake included, but
/// reads frames without building objects: thousands fit on one core beside the server. It counts each entry once, sees
/// what is missing, late or doubled, and takes the posting time out of the text.
/// </summary>
public sealed class LeanClient(Tally tally) : IRoomMember
{
    private const byte Separator = 0x1E;
    private readonly ConcurrentDictionary<int, TaskCompletionSource<(bool Ok, long Number)>> _calls = new();
    private readonly SemaphoreSlim _sending = new(1);
    private readonly TaskCompletionSource<long> _firstSound = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private WebSocket _socket = new ClientWebSocket();
    private Skipped _skipped = new();
    private byte[] _buffer = new byte[4 * 1024];
    private int _filled;
    private int _call;
    private int _unconfirmed;
    private int _confirmAt = NextConfirmation();

    /// <summary>Where it counts; another one may take over between two phases of a run.</summary>
    public Tally Tally { get; set; } = tally;

    /// <summary>What opens its connection, where that is not the usual way.</summary>
    public HttpMessageInvoker? Via { get; init; }

    /// <summary>Takes part by long polling, as behind a proxy that blocks WebSocket.</summary>
    public bool Polls { get; init; }

    /// <summary>
    /// Once it has heard sound, it reads only twice a second, and still reads and confirms everything. That leaves the
    /// load's core to those who are still on their way.
    /// </summary>
    public bool Dawdles { get; init; }

    /// <summary>Offers compression, as browsers do.</summary>
    public bool Deflates { get; init; }

    /// <summary>Sees each frame, for runs that measure something other than a room.</summary>
    public Action<ReadOnlySpan<byte>>? OnFrame { get; set; }

    /// <summary>Sees the packets of each frame of sound.</summary>
    public Action<ReadOnlySpan<byte>>? OnSound { get; set; }
    public long Head { get; private set; }
    long IRoomMember.Head => Math.Min(Head, _skipped.Lowest - 1);
    public long Received { get; private set; }
    public long Duplicates { get; private set; }
    public long OutOfOrder { get; private set; }

    /// <summary>Messages that were passed over, even if they came later.</summary>
    public long Gaps { get; private set; }

    /// <summary>Those of <see cref="Gaps"/> that a <c>resync</c> passed over. A page reads them as history.</summary>
    public long Resynced { get; private set; }

    /// <summary>Messages that the hub said it did not show live.</summary>
    public long LeftOut { get; private set; }

    /// <summary>The history that <see cref="Head"/> is a position of.</summary>
    public string? Epoch { get; private set; }

    /// <summary>Whether the last Join went on from the position that was sent.</summary>
    public bool Recovered { get; private set; }

    /// <summary>Bytes of packets that came after <c>Listen</c>. It confirms them as a page does.</summary>
    public long SoundBytes { get; private set; }

    /// <summary>When the first of them came, as a timestamp of <see cref="Stopwatch"/>.</summary>
    public Task<long> FirstSound => _firstSound.Task;
    public Task Reading { get; private set; } = Task.CompletedTask;

    public async Task ConnectAsync(string url, string? token, CancellationToken cancellation)
    {
        if (Polls)
        {
            _socket = await PollingSocket.OpenAsync(url, token, cancellation);
        }
        else
        {
            await OpenAsync((ClientWebSocket)_socket, url, token, cancellation);
        }

        await SendAsync("{\"protocol\":\"json\",\"version\":1}");
        Reading = ReadAsync();
        _ = PingAsync();
    }

    /// <summary>Enters the room and goes on from its head.</summary>
    public async Task JoinAsync(string gathering)
    {
        var (ok, head) = await CallAsync("Join", JsonSerializer.Serialize(gathering) + ",null,null");
        if (!ok)
        {
            throw new InvalidOperationException("The room did not let a member in.");
        }

        Head = Math.Max(Head, head);
    }

    /// <summary>Comes back with the position of another client, which lost its connection.</summary>
    public async Task<bool> ResumeAsync(string gathering, LeanClient lost)
    {
        Head = lost.Head;
        var (ok, head) = await CallAsync(
            "Join",
            $"{JsonSerializer.Serialize(gathering)},{JsonSerializer.Serialize(lost.Epoch)},{lost.Head}"
        );
        Head = Math.Max(Head, head);
        return ok;
    }

    /// <summary>Posts a text that carries the moment; answers whether it was acknowledged, and its seq.</summary>
    public async Task<(bool Ok, long Seq)> PostAsync(string gathering, string clientId, string padding)
    {
        var now = Stopwatch.GetTimestamp();
        var text = now.ToString(CultureInfo.InvariantCulture) + " " + padding;
        var answer = await CallAsync(
            "Post",
            $$"""{{JsonSerializer.Serialize(gathering)}},{"clientId":"{{clientId}}","text":"{{text}}"}"""
        );
        if (now >= Tally.From)
        {
            Tally.Acknowledgement.Add(Stopwatch.GetElapsedTime(now));
        }

        return answer;
    }

    public void Dispose()
    {
        _socket.Abort();
        _socket.Dispose();
        _sending.Dispose();
    }

    /// <summary>Forgets the room it was in, to count in the next one.</summary>
    public void Restart(Tally next) =>
        (Tally, Head, Received, Duplicates, OutOfOrder, Gaps, Resynced, LeftOut, _skipped) = (
            next,
            0,
            0,
            0,
            0,
            0,
            0,
            0,
            new()
        );

    /// <param name="arguments">JSON values, separated by commas.</param>
    public async Task<(bool Ok, long Number)> CallAsync(string target, string arguments)
    {
        var id = Interlocked.Increment(ref _call);
        var answer = _calls[id] = new TaskCompletionSource<(bool, long)>(
            TaskCreationOptions.RunContinuationsAsynchronously
        );
        if (_socket.State != WebSocketState.Open)
        {
            throw new IOException("The connection is closed.");
        }

        await SendAsync($$"""{"type":1,"invocationId":"{{id}}","target":"{{target}}","arguments":[{{arguments}}]}""");
        return await answer.Task.WaitAsync(TimeSpan.FromSeconds(60));
    }

    /// <summary>Like <see cref="CallAsync"/>, without asking for an answer.</summary>
    public Task TellAsync(string target, string arguments) =>
        SendAsync($$"""{"type":1,"target":"{{target}}","arguments":[{{arguments}}]}""");

    private async Task OpenAsync(ClientWebSocket socket, string url, string? token, CancellationToken cancellation)
    {
        socket.Options.DangerousDeflateOptions = Deflates ? new WebSocketDeflateOptions() : null;
        socket.Options.SetRequestHeader("Origin", url);
        if (token is not null)
        {
            socket.Options.SetRequestHeader("Cookie", $"hub-session={token}");
        }

        await socket.ConnectAsync(
            new Uri(url.Replace("http", "ws", StringComparison.Ordinal) + "/hub"),
            Via ?? LoopbackTls.Shared,
            cancellation
        );
    }

    private async Task SendAsync(string message)
    {
        await _sending.WaitAsync();
        try
        {
            await _socket.SendAsync(
                Encoding.UTF8.GetBytes(message + (char)Separator),
                WebSocketMessageType.Text,
                true,
                CancellationToken.None
            );
        }
        finally
        {
            _sending.Release();
        }
    }

    private async Task PingAsync()
    {
        try
        {
            while (_socket.State == WebSocketState.Open)
            {
                await Task.Delay(TimeSpan.FromSeconds(12));
                await SendAsync("{\"type\":6}");
            }
        }
        catch (Exception fault)
            when (fault is WebSocketException or ObjectDisposedException or InvalidOperationException)
        {
            // The socket is gone; the reader has said so.
        }
    }

    private async Task ReadAsync()
    {
        try
        {
            while (true)
            {
                if (_filled == _buffer.Length)
                {
                    Array.Resize(ref _buffer, _buffer.Length * 2);
                }

                var receiving = _socket.ReceiveAsync(_buffer.AsMemory(_filled), CancellationToken.None);
                if (Dawdles && SoundBytes > 0 && _calls.IsEmpty && !receiving.IsCompleted)
                {
                    await Task.Delay(TimeSpan.FromMilliseconds(500));
                }

                var got = await receiving;
                if (got.MessageType == WebSocketMessageType.Close)
                {
                    break;
                }

                if (got.MessageType == WebSocketMessageType.Binary)
                {
                    OnSound?.Invoke(_buffer.AsSpan(_filled, got.Count));
                    await HearAsync(got.Count);
                    continue;
                }

                _filled += got.Count;
                Take();
            }
        }
        catch (Exception fault)
            when (fault is WebSocketException or ObjectDisposedException or OperationCanceledException)
        {
            // Closed by either side.
        }

        foreach (var call in _calls.Values)
        {
            call.TrySetException(new IOException("The connection is closed."));
        }
    }

    private static int NextConfirmation() => Random.Shared.Next(1024, 9 * 1024);

    private Task HearAsync(int bytes)
    {
        _firstSound.TrySetResult(SoundBytes == 0 ? Stopwatch.GetTimestamp() : 0);
        SoundBytes += bytes;
        if ((_unconfirmed += bytes) < _confirmAt)
        {
            return Task.CompletedTask;
        }

        (bytes, _unconfirmed, _confirmAt) = (_unconfirmed, 0, NextConfirmation());
        return TellAsync("Heard", $"{bytes}");
    }

    private void Take()
    {
        var rest = _buffer.AsSpan(0, _filled);
        int end;
        while ((end = rest.IndexOf(Separator)) >= 0)
        {
            var gaps = Gaps;
            Record(rest[..end]);
            Resynced += rest.StartsWith("{\"type\":1,\"target\":\"resync\""u8) ? Gaps - gaps : 0;
            rest = rest[(end + 1)..];
        }

        rest.CopyTo(_buffer);
        _filled = rest.Length;
    }

    private void Record(ReadOnlySpan<byte> json)
    {
        Tally.Frame();
        OnFrame?.Invoke(json);
        var reader = new Utf8JsonReader(json);
        var (type, call, ok, number) = (0, 0, true, 0L);
        while (reader.Read())
        {
            if (reader.TokenType != JsonTokenType.PropertyName)
            {
                continue;
            }

            if (reader.ValueTextEquals("s"u8))
            {
                reader.Read();
                Entry(reader.GetInt64());
            }
            else if (reader.ValueTextEquals("x"u8))
            {
                LeaveOut(ref reader);
            }
            else if (reader.ValueTextEquals("text"u8))
            {
                reader.Read();
                if (Utf8Parser.TryParse(reader.ValueSpan, out long posted, out _))
                {
                    Tally.Deliver(posted);
                }
            }
            else if (reader.ValueTextEquals("type"u8) && reader.CurrentDepth == 1)
            {
                reader.Read();
                type = reader.GetInt32();
            }
            else if (reader.CurrentDepth == 1 && reader.ValueTextEquals("error"u8))
            {
                ok = false;
            }
            else if (reader.ValueTextEquals("invocationId"u8))
            {
                reader.Read();
                call = Utf8Parser.TryParse(reader.ValueSpan, out int id, out _) ? id : 0;
            }
            else if (type == 3 && reader.CurrentDepth == 2 && reader.ValueTextEquals("epoch"u8))
            {
                reader.Read();
                Epoch = reader.GetString();
            }
            else if (type == 3 && reader.CurrentDepth == 2 && reader.ValueTextEquals("recovered"u8))
            {
                reader.Read();
                Recovered = reader.GetBoolean();
            }
            else if (type == 3 && reader.CurrentDepth == 2)
            {
                (ok, number) = Answer(ref reader, ok, number);
            }
        }

        if (type == 3 && _calls.TryRemove(call, out var waiting))
        {
            waiting.TrySetResult((ok, number));
        }
    }

    // The answer to a call: whether it went well, and the seq or head that it tells. What else is in it is passed over.
    private static (bool Ok, long Number) Answer(ref Utf8JsonReader reader, bool ok, long number)
    {
        if (reader.ValueTextEquals("ok"u8))
        {
            reader.Read();
            return (reader.GetBoolean(), number);
        }

        if (reader.ValueTextEquals("seq"u8) || reader.ValueTextEquals("head"u8))
        {
            reader.Read();
            return (ok, reader.GetInt64());
        }

        ok &= !reader.ValueTextEquals("refusal"u8);
        reader.Skip();
        return (ok, number);
    }

    // Runs of messages that a large room is not shown live: they come after the entries among which they stand.
    private void LeaveOut(ref Utf8JsonReader reader)
    {
        reader.Read();
        while (reader.Read() && reader.TokenType == JsonTokenType.StartArray)
        {
            reader.Read();
            var first = reader.GetInt64();
            reader.Read();
            var last = reader.GetInt64();
            reader.Read();
            Gaps += Math.Max(0, first - Head - 1) - Math.Max(0, Math.Min(last, Head) - first + 1);
            _skipped.Remove(first, last);
            _skipped.Add(Head + 1, first - 1);
            LeftOut += last - first + 1;
            Head = Math.Max(Head, last);
        }
    }

    private void Entry(long seq)
    {
        if (Head == 0)
        {
            Head = seq - 1;
        }

        if (seq > Head)
        {
            _skipped.Add(Head + 1, seq - 1);
            Gaps += seq - Head - 1;
            Received++;
            Head = seq;
        }
        else if (_skipped.Remove(seq, seq))
        {
            OutOfOrder++;
            Received++;
        }
        else
        {
            Duplicates++;
        }
    }
}
