namespace Bench.Rush;

/// <summary>One request at a time, as browsers send them.</summary>
internal sealed class Http1Connection : HttpConnection
{
    private readonly Queue<(Request Request, TaskCompletionSource<Reply> Reply)> _waiting = new();
    private readonly Http1Reader _reader;

    public Http1Connection(Device device, bool resumes)
        : base(device)
    {
        _reader = new Http1Reader(Answered);
        Open(resumes);
    }

    public override Task<Reply> AskAsync(Request request)
    {
        var reply = Loop.Promise<Reply>();
        _waiting.Enqueue((request, reply));
        if (Failure is not null)
        {
            Closed();
        }
        else if (_waiting.Count == 1)
        {
            Send(request.ToHttp1(Device));
        }

        return reply.Task;
    }

    protected override void Received(ReadOnlySpan<byte> bytes) => _reader.Feed(bytes);

    protected override void Closed()
    {
        while (_waiting.TryDequeue(out var requested))
        {
            requested.Reply.SetResult(Reply.None);
        }
    }

    private void Answered(string[] first, Header[] headers, byte[] body)
    {
        if (_waiting.TryDequeue(out var requested))
        {
            requested.Reply.SetResult(new Reply(Http1Reader.Status(first), headers, body));
        }

        if (_waiting.TryPeek(out var next))
        {
            Send(next.Request.ToHttp1(Device));
        }
    }
}
