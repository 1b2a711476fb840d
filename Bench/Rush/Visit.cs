namespace Bench.Rush;

internal enum Phase
{
    /// <summary>What an open page has done before the tap.</summary>
    Before,
    WayIn,

    /// <summary>After the first sound.</summary>
    Later,
}

/// <summary>Something that Chromium did on one of its connections. Times are milliseconds after the tap.</summary>
internal abstract record Step(int Connection, double Began, double Ended);

/// <summary>A connection for requests, also one that was opened ahead and never used.</summary>
/// <param name="Preface">Null for HTTP/1.1.</param>
internal sealed record Dial(int Connection, double Began, bool Resumed, byte[]? Preface)
    : Step(Connection, Began, Began);

internal sealed record Fetch(int Connection, double Began, double Ended, Request Request, Reply Reply)
    : Step(Connection, Began, Ended);

/// <summary>The socket, from its connection's beginning to the answer to SignalR's handshake.</summary>
internal sealed record Upgrade(int Connection, double Began, double Ended, bool Resumed, Request Request)
    : Step(Connection, Began, Ended);

/// <param name="Arguments">A JSON array.</param>
/// <param name="Result">JSON; null where no answer was asked for.</param>
internal sealed record Call(int Connection, double Began, double Ended, string Target, string Arguments, string? Result)
    : Step(Connection, Began, Ended);

/// <summary>What Chromium did from a tap on a summons until some seconds after the first sound, for thousands to repeat.</summary>
/// <param name="steps">In the order in which they began.</param>
internal sealed class Visit(Uri url, string room, Step[] steps, double soundAt, byte[] sound)
{
    public Uri Url => url;
    public Step[] Steps => steps;
    public double SoundAt => soundAt;
    public byte[] Sound => sound;
    public Upgrade Socket { get; } = steps.OfType<Upgrade>().Single();

    /// <summary>For each step, those that had ended when it began. The wire does not say which of them it really needed.</summary>
    public int[][] Needs { get; } =
    [.. steps.Select(int[] (step, nth) => [.. Enumerable.Range(0, nth).Where(it => steps[it].Ended <= step.Began)])];

    public Phase PhaseOf(Step step) =>
        step.Began < 0 ? Phase.Before
        : step.Began < soundAt ? Phase.WayIn
        : Phase.Later;

    public int Count<T>(Phase phase) => steps.Count(step => step is T && PhaseOf(step) == phase);

    public bool NamesRoom(Call call) => call.Arguments.Contains(room, StringComparison.Ordinal);

    public Visit With(Func<Step, Step> change) => new(url, room, [.. steps.Select(change)], soundAt, sound);

    /// <summary>The same visit to another server or room.</summary>
    public Visit To(Uri server, string? other = null)
    {
        return new Visit(server, other ?? room, [.. steps.Select(Moved)], soundAt, sound);

        Step Moved(Step step) =>
            step switch
            {
                Fetch it => it with { Request = Addressed(it.Request) },
                Upgrade it => it with { Request = Addressed(it.Request) },
                Call it => it with { Arguments = Text(it.Arguments) },
                _ => step,
            };
        Request Addressed(Request it) =>
            new(
                it.Method,
                Text(it.Path),
                [.. it.Headers.Select(header => header with { Value = Text(header.Value) })],
                Text(it.Body)
            );
        string Text(string text) =>
            text.Replace(url.Authority, server.Authority, StringComparison.Ordinal)
                .Replace(room, other ?? room, StringComparison.Ordinal);
    }

    /// <summary>As a browser would make it that opens no more than so many connections for its requests.</summary>
    public Visit Over(int connections)
    {
        // Chromium's spare connection is the first to go.
        int[] dialed =
        [
            .. steps
                .OfType<Dial>()
                .Select(static it => it.Connection)
                .OrderBy(dial => !steps.Any(step => step is Fetch && step.Connection == dial)),
        ];
        return new Visit(
            url,
            room,
            [
                .. steps
                    .Where(step => step is not Dial || Kept(step) == step.Connection)
                    .Select(step => step is Fetch ? step with { Connection = Kept(step) } : step),
            ],
            soundAt,
            sound
        );

        int Kept(Step step) => dialed[Array.IndexOf(dialed, step.Connection) % connections];
    }

    public IEnumerable<string> Lines() =>
        steps
            .Select(static step =>
                (step.Began, Text: $"{step.Began, 6:F0} to {step.Ended, 6:F0} ms  #{step.Connection}  {Describe(step)}")
            )
            .Append((Began: soundAt, Text: $"{soundAt, 16:F0} ms      the first sound"))
            .OrderBy(static it => it.Began)
            .Select(static it => it.Text);

    private static string Describe(Step step) =>
        step switch
        {
            Dial it => $"connect, {(it.Preface is null ? "http/1.1" : "h2")}, {Handshake(it.Resumed)}",
            Fetch it =>
                $"{it.Request.Method} {it.Request.Path.Split('?')[0]}: {it.Reply.Status}, {it.Reply.Body.Length} bytes",
            Upgrade it =>
                $"WebSocket, {Handshake(it.Resumed)}, offers {Header.Find(it.Request.Headers, "sec-websocket-extensions")}",
            Call it => $"{it.Target} {it.Arguments}: {it.Result?.Length ?? 0} characters",
            _ => "",
        };

    private static string Handshake(bool resumed) => resumed ? "resumed" : "full handshake";
}
