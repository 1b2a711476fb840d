namespace Bench.Rush;

/// <summary>One person's requests, each on its recorded connection and sent again until it is answered.</summary>
internal sealed class Requests(Crowd crowd, Device device, Person person)
{
    /// <summary>As in <c>http.ts</c>.</summary>
    private const int AttemptsWhenBusy = 4;

    /// <summary>As in <c>entrance.ts</c>.</summary>
    private const int AskAgainMs = 30_000;
    private readonly Dictionary<int, (Dial Dial, HttpConnection Open)> _connections = [];
    private string? _sentTo;

    public HttpConnection Open(Dial dial)
    {
        HttpConnection open = dial.Preface is { } preface
            ? new Http2Connection(device, dial.Resumed, preface)
            : new Http1Connection(device, dial.Resumed);
        _connections[dial.Connection] = (dial, open);
        return open;
    }

    public async Task FetchAsync(Fetch fetch)
    {
        var request = fetch.Request;
        if (_sentTo is { } path && Header.Find(request.Headers, "sec-fetch-mode") == "navigate")
        {
            _sentTo = null;
            request =
                path.Split('?')[0] == request.Path.Split('?')[0]
                    ? request with
                    {
                        Path = path,
                    }
                    : throw new IOException($"was sent to {path.Split('?')[0]}");
        }

        var reply = await (
            request.Path.EndsWith("/entrance", StringComparison.Ordinal)
                ? QueueAsync(fetch)
                : InsistAsync(fetch.Connection, request)
        );
        if (reply.Status != fetch.Reply.Status && (reply.Status, fetch.Reply.Status) is not (200, 304))
        {
            throw new IOException($"{request.Path.Split('?')[0]} was answered with {reply.Status}");
        }

        device.KeepCookies(reply);
        if (crowd.Company is { } company && Header.Find(reply.Headers, "location") is { } location)
        {
            _sentTo = await company.FollowAsync(location, person);
        }
    }

    /// <summary>A page whose socket fails asks whether its session is still good.</summary>
    public void Doubt()
    {
        if (
            crowd
                .Visit.Steps.OfType<Fetch>()
                .FirstOrDefault(it =>
                    _connections.ContainsKey(it.Connection)
                    && it.Request.Method == "GET"
                    && Header.Find(it.Request.Headers, "accept") == "application/json"
                ) is
            { } like
        )
        {
            _ = Usable(like.Connection).AskAsync(like.Request with { Path = "/api/me" });
        }
    }

    public void Close()
    {
        foreach (var (_, open) in _connections.Values)
        {
            open.Close("it was idle");
        }
    }

    private HttpConnection Usable(int number) =>
        _connections[number] is { Open.IsUsable: true } known
            ? known.Open
            : Open(_connections[number].Dial with { Resumed = true });

    /// <summary>Who is recorded alone never queues. Until it is somebody's turn, the entrance's answer is all but empty.</summary>
    private async Task<Reply> QueueAsync(Fetch fetch)
    {
        for (var answer = Loop.Promise<Reply>(); ; answer = Loop.Promise<Reply>())
        {
            _ = AskAsync(answer);
            var reply = await answer.Task;
            if (reply.Status != 200 || reply.Body.Length * 2 >= Math.Min(Reply.KeptBytes, fetch.Reply.Body.Length))
            {
                return reply;
            }

            crowd.Retried("the entrance said to wait on");
        }

        async Task AskAsync(TaskCompletionSource<Reply> answer)
        {
            device.Loop.After(AskAgainMs, () =>
            {
                if (!answer.Task.IsCompleted)
                {
                    crowd.Retried("the entrance did not answer in time");
                    _ = AskAsync(answer);
                }
            });
            answer.TrySetResult(await InsistAsync(fetch.Connection, fetch.Request));
        }
    }

    private async Task<Reply> InsistAsync(int number, Request request)
    {
        for (var busy = 0; ; )
        {
            var connection = Usable(number);
            var wasUsed = connection.HasReceived;
            var reply = await connection.AskAsync(request);
            if (int.TryParse(Header.Find(reply.Headers, "refresh"), out var refresh))
            {
                crowd.Retried("the waiting page reloaded itself");
                await device.Loop.DelayAsync(1_000 * refresh);
                continue;
            }

            if (reply.Status is not (0 or 429 or >= 500))
            {
                return reply;
            }

            var cause =
                reply.Status == 0
                    ? connection.Failure ?? "a stream was reset"
                    : $"a request was answered with {reply.Status}";
            if (reply.Status == 0 && wasUsed && !connection.IsUsable)
            {
                // Chromium sends again at once where a connection that had served before ends without an answer.
                crowd.Retried(cause);
            }
            else if (
                reply.Status == 503
                && Header.Find(request.Headers, "accept") == "application/json"
                && ++busy % AttemptsWhenBusy != 0
            )
            {
                crowd.Retried(cause);
                var seconds = int.TryParse(Header.Find(reply.Headers, "retry-after"), out var requested)
                    ? requested
                    : 0;
                await device.Loop.DelayAsync(
                    1_000 * (seconds + (busy % AttemptsWhenBusy * Random.Shared.NextDouble()))
                );
            }
            else
            {
                // The browser and the page have given up, so the person sees an error and taps again.
                crowd.Retried(cause, byHand: true);
                await device.Loop.DelayAsync(Random.Shared.Next(2_000, 5_000));
            }
        }
    }
}
