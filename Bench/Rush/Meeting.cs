using System.Buffers.Binary;
using System.Text;
using System.Text.RegularExpressions;
using Demo.Seed;
using Grains.Gatherings;

namespace Bench.Rush;

/// <summary>A chair who speaks and posts, and a few listeners who were there first. They have a thread apart from the crowd's.</summary>
internal sealed partial class Meeting(Loop loop, Uri url, string room)
{
    public const int Listeners = 20;
    private const int PacketHead = 5,
        StragglersMs = 10_000;

    /// <summary>As in <c>useLiveLine.ts</c>: a speaker drops packets while a second of them is unanswered.</summary>
    private const int AskEvery = 10,
        MaxUnanswered = 5;
    private readonly List<LiveSocket> _inside = [];
    private readonly Dictionary<int, double> _spokenAt = [];
    private readonly HashSet<(int Listener, string Text)> _read = [];
    private readonly List<double> _voice = [],
        _acknowledgements = [],
        _requests = [],
        _requestsWithoutTicket = [];
    private HttpConnection? _kept;
    private (Device Device, LiveSocket Socket) _chair;
    private int? _microphone;
    private int _posts,
        _microphonesLost,
        _unanswered,
        _failures;
    private bool _isWatched;

    public string Room => room;
    private LiveSocket Chair => _chair.Socket;

    [GeneratedRegex("第[0-9]+条")]
    private static partial Regex Posted { get; }

    public async Task OpenAsync(Person chair, IEnumerable<Person> listeners)
    {
        _chair.Device = new Device(loop, url.Port, chair.Token);
        await TakeMicrophoneAsync();
        _ = SpeakAsync();
        _ = KeepMicrophoneAsync();
        foreach (var (nth, listener) in listeners.Index())
        {
            var socket = await EnterAsync(new Device(loop, url.Port, listener.Token));
            socket.OnSound = Hear;
            socket.OnEvent = json =>
                _read.UnionWith(Posted.Matches(Encoding.UTF8.GetString(json)).Select(it => (nth, it.Value)));
            await DemandAsync(socket, "Listen", ",\"binary\"");
        }
    }

    /// <summary>Counts what is spoken, posted and asked until the rush is over.</summary>
    /// <param name="preface">Where the pages speak HTTP/2, so does the chair's.</param>
    public async Task<SeatedFigures> WatchAsync(Task rush, byte[]? preface)
    {
        for (_isWatched = true; !rush.IsCompleted; await loop.DelayAsync(1_000))
        {
            _ = TimeAsync(PostAsync, _acknowledgements);
            _ = TimeAsync(() => AskOnNewConnectionAsync(preface), _requests);
            _ = TimeAsync(() => AskWithoutTicketAsync(preface), _requestsWithoutTicket);
        }

        _isWatched = false;
        var (packets, messages, until) = (_spokenAt.Count * Listeners, _posts * Listeners, Loop.Now + StragglersMs);
        while (Loop.Now < until && (_voice.Count < packets || _read.Count < messages || Unanswered() > 0))
        {
            await loop.DelayAsync(50);
        }

        return new SeatedFigures(
            Ranks.Of(_voice, 95),
            packets,
            packets - _voice.Count,
            messages,
            messages - _read.Count,
            _inside.Count(static it => it.Failure is not null),
            _microphonesLost,
            Ranks.Of(_acknowledgements, 95),
            Ranks.Of(_requests, 95),
            Ranks.Of(_requestsWithoutTicket, 95),
            _failures + Unanswered()
        );

        int Unanswered() => (3 * _posts) - _acknowledgements.Count - _requests.Count - _requestsWithoutTicket.Count;
    }

    public Task CloseAsync() => Chair.CallAsync("Close", $"[\"{room}\"]");

    private Request Get(string path, params Header[] more) =>
        new(
            "GET",
            path,
            [
                new("Host", url.Authority),
                new("Origin", url.GetLeftPart(UriPartial.Authority)),
                new("Cookie", $"{Device.SessionCookie}="),
                .. more,
            ]
        );

    private async Task<LiveSocket> EnterAsync(Device device)
    {
        var upgrade = Get(
            "/hub",
            new("Connection", "Upgrade"),
            new("Upgrade", "websocket"),
            new("Sec-WebSocket-Version", "13"),
            new("Sec-WebSocket-Key", Convert.ToBase64String(Guid.NewGuid().ToByteArray())),
            new("Sec-WebSocket-Extensions", "permessage-deflate; client_max_window_bits")
        );
        var socket = new LiveSocket(device, upgrade, resumes: false);
        // The hub may still be busy with those who have just left.
        for (var attempt = 1; !await socket.Started && attempt < 10; attempt++)
        {
            await loop.DelayAsync(1_000);
            socket = new LiveSocket(device, upgrade, resumes: true);
        }

        _inside.Add(socket);
        await DemandAsync(socket, "Join", ",null,null");
        return socket;
    }

    private async Task<Outcome> DemandAsync(LiveSocket socket, string target, string rest)
    {
        var outcome = await socket.CallAsync(target, $"[\"{room}\"{rest}]");
        return outcome.Refusal is null
            ? outcome
            : throw new InvalidOperationException($"{target}, before the rush: {socket.Failure ?? outcome.Refusal}");
    }

    private async Task TakeMicrophoneAsync()
    {
        if (_chair.Socket is not { Failure: null })
        {
            _chair.Socket = await EnterAsync(_chair.Device);
            Chair.OnEvent = json => _microphone = json.IndexOf("\"open\":[]"u8) >= 0 ? null : _microphone;
        }

        _microphone = (int)(await DemandAsync(Chair, "OpenMicrophone", $",\"{Guid.NewGuid():N}\",false")).Seq;
        await DemandAsync(Chair, "Listen", ",\"silent\"");
    }

    /// <summary>A hub that stalls takes the microphone away. The chair opens it again, or nobody else would ever hear.</summary>
    private async Task KeepMicrophoneAsync()
    {
        for (; ; await loop.DelayAsync(1_000))
        {
            if (_microphone is null || Chair.Failure is not null)
            {
                (_microphone, _microphonesLost) = (null, _microphonesLost + 1);
                await TakeMicrophoneAsync()
                    .ConfigureAwait(
                        ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext
                    );
            }
        }
    }

    private async Task SayAsync(string packet, bool asks)
    {
        if (!asks)
        {
            Chair.Tell("Sound", packet);
            return;
        }

        _unanswered++;
        await Chair.CallAsync("Sound", packet);
        _unanswered--;
    }

    private async Task SpeakAsync()
    {
        var (packets, began) = (DemoVoice.Packets("page-1", microphone: 0).ToArray(), Loop.Now);
        for (var nth = 0; ; nth++)
        {
            await loop.DelayAsync(began + (nth * SoundPackets.PacketMilliseconds) - Loop.Now);
            var packet = packets[nth % packets.Length];
            BinaryPrimitives.WriteUInt16BigEndian(packet.AsSpan(2), (ushort)nth);
            if (_isWatched)
            {
                _spokenAt[(ushort)nth] = Loop.Now;
            }

            if (_microphone is { } microphone && _unanswered < MaxUnanswered)
            {
                BinaryPrimitives.WriteUInt16BigEndian(packet, (ushort)microphone);
                _ = SayAsync($"[\"{Convert.ToBase64String(packet)}\"]", asks: nth % AskEvery == 0);
            }
        }
    }

    private void Hear(ReadOnlySpan<byte> packets)
    {
        for (; !packets.IsEmpty; packets = packets[(PacketHead + packets[PacketHead - 1])..])
        {
            if (_spokenAt.TryGetValue(BinaryPrimitives.ReadUInt16BigEndian(packets[2..]), out var at))
            {
                _voice.Add(Loop.Now - at);
            }
        }
    }

    private async Task TimeAsync(Func<Task<bool>> act, List<double> times)
    {
        var began = Loop.Now;
        var went = await act();
        _failures += went ? 0 : 1;
        times.Add(Loop.Now - began);
    }

    private async Task<bool> PostAsync() =>
        (
            await Chair.CallAsync(
                "Post",
                $$"""["{{room}}",{"clientId":"{{Guid.NewGuid():N}}","text":"第{{++_posts}}条"}]"""
            )
        ).Refusal
            is null;

    private HttpConnection Connect(byte[]? preface, bool resumes) =>
        preface is null
            ? new Http1Connection(_chair.Device, resumes)
            : new Http2Connection(_chair.Device, resumes, preface);

    private async Task<bool> AskOnNewConnectionAsync(byte[]? preface)
    {
        var connection = Connect(preface, resumes: true);
        var went = await AskAsync(connection);
        connection.Close("it was answered");
        return went;
    }

    /// <summary>The connection is kept, as by <c>useKeptConnection.ts</c>. One of HTTP/1.1 takes one request at a time.</summary>
    private async Task<bool> AskWithoutTicketAsync(byte[]? preface)
    {
        var connection = _kept is { IsUsable: true } ? _kept : Connect(preface, resumes: false);
        _kept = preface is null ? null : connection;
        var went = await AskAsync(connection);
        _kept = connection;
        return went;
    }

    private async Task<bool> AskAsync(HttpConnection connection)
    {
        var path = $"/api/gatherings/{room}";
        Header[] http2 =
        [
            new(":method", "GET"),
            new(":authority", url.Authority),
            new(":scheme", url.Scheme),
            new(":path", path),
            new("cookie", $"{Device.SessionCookie}="),
        ];
        var reply = await connection.AskAsync(
            connection is Http2Connection ? new Request("GET", path, http2) : Get(path)
        );
        return reply.Status == 200;
    }
}
