using System.Buffers.Binary;
using System.Text;

namespace Bench.Rush;

/// <summary>Requests side by side. Chromium's windows hold megabytes, so a visit never has to widen them.</summary>
internal sealed class Http2Connection : HttpConnection
{
    private readonly Dictionary<int, TaskCompletionSource<Reply>> _waiting = [];
    private readonly Hpack _hpack = new();
    private readonly Http2Reader _reader;
    private int _stream = -1;
    private bool _isGoing;

    /// <param name="preface">What Chromium sent first, with its settings and its window.</param>
    public Http2Connection(Device device, bool resumes, byte[] preface)
        : base(device)
    {
        _reader = new Http2Reader(
            _hpack,
            (stream, headers, body) => End(stream, new Reply(Http2Reader.Status(headers), headers, body)),
            Obey
        );
        Open(resumes, isHttp2: true);
        Send(preface);
    }

    public override bool IsUsable => base.IsUsable && !_isGoing;

    public override Task<Reply> AskAsync(Request request)
    {
        if (!IsUsable)
        {
            return Task.FromResult(Reply.None);
        }

        var reply = _waiting[_stream += 2] = Loop.Promise<Reply>();
        var block = _hpack.Encode([
            .. request.Headers.Select(it => it with { Value = it.Name == ":path" ? request.Path : Device.ValueOf(it) }),
        ]);
        var hasBody = request.Body.Length > 0;
        Send(
            Http2Reader.Frame(
                Http2Frame.Headers,
                Http2Reader.EndHeaders | (hasBody ? 0 : Http2Reader.EndStream),
                _stream,
                block
            )
        );
        if (hasBody)
        {
            Send(
                Http2Reader.Frame(Http2Frame.Data, Http2Reader.EndStream, _stream, Encoding.UTF8.GetBytes(request.Body))
            );
        }

        return reply.Task;
    }

    public override void Dispose()
    {
        _hpack.Dispose();
        base.Dispose();
    }

    protected override void Received(ReadOnlySpan<byte> bytes) => _reader.Feed(bytes);

    protected override void Closed() => EndAbove(0);

    private void Obey(Http2Frame kind, int flags, int stream, byte[] payload)
    {
        switch (kind)
        {
            case Http2Frame.Settings or Http2Frame.Ping when (flags & Http2Reader.Ack) == 0:
                Send(Http2Reader.Frame(kind, Http2Reader.Ack, 0, kind == Http2Frame.Ping ? payload : []));
                break;
            case Http2Frame.Reset:
                End(stream, Reply.None);
                break;
            case Http2Frame.GoAway:
                _isGoing = true;
                EndAbove(BinaryPrimitives.ReadInt32BigEndian(payload));
                break;
        }
    }

    private void EndAbove(int last) =>
        Array.ForEach([.. _waiting.Keys.Where(it => it > last)], it => End(it, Reply.None));

    private void End(int stream, Reply reply)
    {
        if (_waiting.Remove(stream, out var waiting))
        {
            waiting.SetResult(reply);
        }
    }
}
