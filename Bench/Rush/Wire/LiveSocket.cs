using System.Text.Json;

namespace Bench.Rush;

/// <summary>What a call came to.</summary>
/// <param name="Refusal">The rule that it broke, if any.</param>
internal sealed record Outcome(string? Refusal, long Seq = 0)
{
    public static readonly Outcome Lost = new("the socket was lost");
}

/// <summary>The page's socket, with the times of <c>channel.ts</c>, <c>signalr.ts</c> and <c>useLiveLine.ts</c>.</summary>
internal sealed class LiveSocket : TlsConnection
{
    private const int FirstAnswerMs = 10_000,
        PingMs = 15_000,
        SilenceMs = 30_000;

    /// <summary>As in <c>useLiveLine.ts</c>.</summary>
    private const int ConfirmBytes = 8 * 1024;

    /// <summary>A second of sound on top of the 8 KB that may be unconfirmed stays below the hub's 16 KB.</summary>
    private const int TickMs = 1_000;
    private readonly Dictionary<string, TaskCompletionSource<Outcome>> _calls = [];
    private readonly TaskCompletionSource<bool> _started = Loop.Promise<bool>(),
        _ended = Loop.Promise<bool>();
    private readonly SocketReader _messages;
    private readonly Http1Reader _reader;
    private double _sentAt,
        _heardAt = Loop.Now;
    private int _lastId,
        _unconfirmed,
        _confirmAt = Random.Shared.Next(ConfirmBytes);
    private bool _deflates;

    public LiveSocket(Device device, Request upgrade, bool resumes)
        : base(device)
    {
        _messages = new SocketReader(Hear, Confirm, () => Close("the hub closed the socket"));
        _reader = new Http1Reader(Upgraded, _messages);
        Open(resumes);
        Send(upgrade.ToHttp1(device));
        device.Loop.After(TickMs, Tick);
    }

    /// <summary>False if it ended before SignalR's handshake was answered.</summary>
    public Task<bool> Started => _started.Task;
    public Task Ended => _ended.Task;
    public bool IsAsking => _calls.Count > 0;
    public Action<ReadOnlySpan<byte>>? OnSound { get; set; }
    public Action<ReadOnlySpan<byte>>? OnEvent { get; set; }
    public Action? OnTick { get; set; }

    /// <param name="arguments">A JSON array.</param>
    public Task<Outcome> CallAsync(string target, string arguments)
    {
        if (Failure is not null)
        {
            return Task.FromResult(Outcome.Lost);
        }

        var answer = _calls[$"{++_lastId}"] = Loop.Promise<Outcome>();
        Dawdles = false;
        Say($$"""{"type":1,"invocationId":"{{_lastId}}","target":"{{target}}","arguments":{{arguments}}}""");
        return answer.Task;
    }

    public void Tell(string target, string arguments) =>
        Say($$"""{"type":1,"target":"{{target}}","arguments":{{arguments}}}""");

    /// <inheritdoc cref="SocketReader.Skim" />
    public void Skim() => _messages.Skim();

    protected override void Received(ReadOnlySpan<byte> bytes)
    {
        _reader.Feed(bytes);
        _heardAt = Started.IsCompleted ? Loop.Now : _heardAt;
    }

    protected override void Closed()
    {
        Skim();
        _started.TrySetResult(false);
        _ended.SetResult(true);
        foreach (var call in _calls.Values)
        {
            call.SetResult(Outcome.Lost);
        }

        _calls.Clear();
    }

    private static JsonElement? Field(JsonElement? parent, string name) =>
        parent is { ValueKind: JsonValueKind.Object } it
        && it.TryGetProperty(name, out var value)
        && value.ValueKind != JsonValueKind.Null
            ? value
            : null;

    private void Say(string json)
    {
        _sentAt = Loop.Now;
        Send(SocketFrames.Of(json, _deflates));
    }

    private void Upgraded(string[] first, Header[] headers, byte[] body)
    {
        if (first[1] != "101")
        {
            Close($"the socket was answered with {first[1]}");
            return;
        }

        _deflates = Header.Find(headers, "sec-websocket-extensions") is not null;
        Say("""{"protocol":"json","version":1}""");
    }

    private void Hear(ReadOnlySpan<byte> json)
    {
        _started.TrySetResult(true);
        if (json.StartsWith("{\"type\":3"u8))
        {
            using var said = JsonDocument.Parse(json.ToArray());
            var result = Field(said.RootElement, "result");
            var refusal = Field(said.RootElement, "error") ?? Field(Field(result, "refusal"), "rule");
            _calls.Remove($"{Field(said.RootElement, "invocationId")}", out var call);
            call?.SetResult(
                new Outcome(
                    refusal?.GetString() ?? (Field(result, "ok")?.GetBoolean() == false ? "not ok" : null),
                    Field(result, "seq")?.GetInt64() ?? 0
                )
            );
        }
        else if (json.StartsWith("{\"type\":1,\"target\":\"sound\""u8))
        {
            using var said = JsonDocument.Parse(json.ToArray());
            Confirm(said.RootElement.GetProperty("arguments")[0].GetBytesFromBase64());
        }
        else if (json.StartsWith("{\"type\":7"u8) || json.StartsWith("{\"type\":1,\"target\":\"bye\""u8))
        {
            Close("the hub said goodbye");
        }
        else
        {
            OnEvent?.Invoke(json);
        }
    }

    private void Confirm(ReadOnlySpan<byte> packets)
    {
        OnSound?.Invoke(packets);
        if ((_unconfirmed += packets.Length) >= _confirmAt)
        {
            Tell("Heard", $"[{_unconfirmed}]");
            (_unconfirmed, _confirmAt) = (0, ConfirmBytes);
        }
    }

    private void Tick()
    {
        if (Dawdles)
        {
            Pump();
        }

        if (Loop.Now - _heardAt >= (Started.IsCompleted ? SilenceMs : FirstAnswerMs))
        {
            Close(Started.IsCompleted ? "the socket fell silent" : "the socket was not answered in time");
        }
        else if (Started.IsCompleted && Loop.Now - _sentAt >= PingMs)
        {
            Say("""{"type":6}""");
        }

        if (Failure is null)
        {
            OnTick?.Invoke();
            Device.Loop.After(TickMs, Tick);
        }
    }
}
