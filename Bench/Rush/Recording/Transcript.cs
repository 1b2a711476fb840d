using System.Text;
using System.Text.Json;

namespace Bench.Rush;

/// <summary>Turns the bytes of one recorded connection into steps.</summary>
internal sealed class Transcript(int number, double began) : IDisposable
{
    private readonly List<Step> _steps = [];
    private readonly Dictionary<int, (double At, Request Request)> _asked = [];
    private readonly Dictionary<string, int> _calls = [];
    private readonly Hpack _sentHeaders = new(),
        _receivedHeaders = new();
    private Reader? _sent,
        _received;
    private byte[]? _preface;
    private bool _resumed;
    private double _now;

    public (double At, byte[] Packets)? Sound { get; private set; }

    public void Secured(bool resumed, bool isHttp2)
    {
        _resumed = resumed;
        if (isHttp2)
        {
            _sent = new Http2Reader(
                _sentHeaders,
                (stream, headers, body) =>
                    Asked(stream, Header.Find(headers, ":method")!, Header.Find(headers, ":path")!, headers, body),
                keepsBodies: true
            );
            _received = new Http2Reader(
                _receivedHeaders,
                (stream, headers, body) => Answered(stream, new Reply(Http2Reader.Status(headers), headers, body)),
                keepsBodies: true
            );
            return;
        }

        _sent = new Http1Reader(
            (first, headers, body) => Asked(0, first[0], first[1], headers, body),
            new SocketReader(Said, static _ => { }),
            keepsBodies: true
        );
        _received = new Http1Reader(
            (first, headers, body) => Answered(0, new Reply(Http1Reader.Status(first), headers, body)),
            new SocketReader(Heard, packets => Sound ??= (_now, packets.ToArray())),
            keepsBodies: true
        );
    }

    public void Sent(double at, byte[] bytes)
    {
        _now = at;
        _preface ??= _sent is Http2Reader ? bytes : null;
        _sent!.Feed(bytes);
    }

    public void Received(double at, byte[] bytes)
    {
        _now = at;
        _received!.Feed(bytes);
    }

    public void Dispose()
    {
        _sentHeaders.Dispose();
        _receivedHeaders.Dispose();
    }

    public IEnumerable<Step> Steps()
    {
        if (_steps is [Upgrade, ..])
        {
            return _steps;
        }

        // A page that has been open for a while has lost its idle connections, and kept their session.
        _steps.RemoveAll(static it => it.Began < 0);
        return began >= 0 ? [new Dial(number, began, _resumed, _preface), .. _steps]
            : _steps.Count > 0
                ? [new Dial(number, _steps.Min(static it => it.Began), Resumed: true, _preface), .. _steps]
            : [];
    }

    private void Asked(int stream, string method, string path, Header[] headers, byte[] body) =>
        _asked[stream] = (_now, new Request(method, path, headers, Encoding.UTF8.GetString(body)));

    private void Answered(int stream, Reply reply)
    {
        var (at, request) = _asked[stream];
        _steps.Add(
            reply.Status == 101
                ? new Upgrade(number, began, _now, _resumed, request)
                : new Fetch(number, at, _now, request, reply)
        );
    }

    private void Said(ReadOnlySpan<byte> json)
    {
        // Each person confirms the sound that they get themselves.
        var said = JsonElement.Parse(json);
        if (said.TryGetProperty("target", out var target) && !target.ValueEquals("Heard"))
        {
            if (said.TryGetProperty("invocationId", out var id))
            {
                _calls[$"{id}"] = _steps.Count;
            }

            _steps.Add(new Call(number, _now, _now, $"{target}", said.GetProperty("arguments").GetRawText(), null));
        }
    }

    private void Heard(ReadOnlySpan<byte> json)
    {
        var said = JsonElement.Parse(json);
        if (!said.TryGetProperty("type", out _))
        {
            _steps[0] = _steps[0] with { Ended = _now };
        }
        else if (said.TryGetProperty("invocationId", out var id) && _calls.Remove($"{id}", out var nth))
        {
            _steps[nth] = (Call)_steps[nth] with
            {
                Ended = _now,
                Result = said.TryGetProperty("result", out var result) ? result.GetRawText() : "null",
            };
        }
    }
}
