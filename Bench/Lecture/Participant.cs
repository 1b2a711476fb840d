using System.Net.Http.Json;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Threading.Channels;
using Demo.Seed;

namespace Bench.Lecture;

/// <summary>A protocol client that does with pages and groups what a phone does.</summary>
internal sealed class Participant : IDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);
    private readonly Channel<JsonNode> _proceedings = Channel.CreateUnbounded<JsonNode>();
    private readonly HttpClient _http;
    private readonly string _hall;

    private Participant(string url, string token, string hall)
    {
        _hall = hall;
        _http = new HttpClient(new SocketsHttpHandler { UseCookies = false })
        {
            BaseAddress = new Uri($"{url}/api/gatherings/{hall}/"),
            DefaultRequestHeaders =
            {
                { "Cookie", $"hub-session={token}" },
                { "X-Hub-Client", "1" },
                { "Origin", url },
            },
        };
        Live = new LeanClient(new Tally()) { OnFrame = Read };
    }

    public LeanClient Live { get; }
    public string? Group { get; private set; }

    /// <summary>Everybody takes a seat in the hall; the first is the chair.</summary>
    public static async Task<Participant[]> EnterAsync(BenchHub hub, string hall, CancellationToken cancellation)
    {
        var people = Array.ConvertAll(hub.Tokens, token => new Participant(hub.Url, token, hall));
        await Parallel.ForAsync(
            0,
            people.Length,
            new ParallelOptions { MaxDegreeOfParallelism = 48, CancellationToken = cancellation },
            async (nth, stop) =>
            {
                await people[nth].Live.ConnectAsync(hub.Url, hub.Tokens[nth], stop);
                await people[nth].Live.JoinAsync(hall);
            }
        );
        return people;
    }

    /// <param name="path">Below the gathering's own.</param>
    public Task<JsonElement> GetAsync(string path) => _http.GetFromJsonAsync<JsonElement>(path);

    /// <summary>Reads an answer without keeping it, and returns its size.</summary>
    public async Task<int> FetchAsync(string path)
    {
        using var answer = await _http.GetAsync(path, HttpCompletionOption.ResponseHeadersRead);
        await answer.EnsureSuccessStatusCode().Content.CopyToAsync(Stream.Null);
        return (int)answer.Content.Headers.ContentLength!;
    }

    public async Task PostAsync(string path, object body)
    {
        using var content = body as HttpContent ?? JsonContent.Create(body);
        using var answer = await _http.PostAsync(path, content);
        if (!answer.IsSuccessStatusCode)
        {
            throw new InvalidOperationException($"{path}: {await answer.Content.ReadAsStringAsync()}");
        }
    }

    /// <summary>Waits for the hall's next proceedings that fit.</summary>
    public async Task UntilAsync(Func<JsonNode, bool> fits)
    {
        while (!fits(await _proceedings.Reader.ReadAsync().AsTask().WaitAsync(Patience))) { }
    }

    public async Task GoToGroupAsync()
    {
        await CallAsync("FindGroup", _hall);
        await Live.JoinAsync(Group!);
        await CallAsync("Listen", Group!, "binary");
    }

    public Task ComeBackAsync() =>
        Task.WhenAll(Live.CallAsync("Leave", $"\"{Group}\""), CallAsync("Listen", _hall, "binary"));

    /// <summary>Opens the microphone and speaks for 12 s, in real time.</summary>
    /// <returns>How long.</returns>
    public async Task<TimeSpan> SpeakAsync(string room, CancellationToken cancellation)
    {
        const int Packets = 600;
        const int AskEvery = 10;
        var microphone = (int)await CallAsync("OpenMicrophone", room, $"{Guid.NewGuid():N}", false);
        var answers = new List<Task>();
        await DemoVoice.PaceAsync(
            DemoVoice.Packets("page-1", microphone).Take(Packets),
            packet =>
            {
                answers.Add(
                    (answers.Count + 1) % AskEvery == 0
                        ? CallAsync("Sound", packet)
                        : Live.TellAsync("Sound", JsonSerializer.Serialize(packet))
                );
                return Task.CompletedTask;
            },
            cancellation
        );
        await Task.WhenAll(answers);
        return TimeSpan.FromMilliseconds(answers.Count * Grains.Gatherings.SoundPackets.PacketMilliseconds);
    }

    public async Task<long> CallAsync(string method, params object[] arguments) =>
        await Live.CallAsync(method, JsonSerializer.Serialize(arguments)[1..^1]) is (true, var number)
            ? number
            : throw new InvalidOperationException($"{method} was refused.");

    public void Dispose()
    {
        Live.Dispose();
        _http.Dispose();
    }

    private void Read(ReadOnlySpan<byte> json)
    {
        if (json.IndexOf("\"group\":\""u8) >= 0)
        {
            Group = (string?)JsonNode.Parse(json)!["result"]!["group"];
        }
        else if (
            json.IndexOf("\"k\":\"proceedings\""u8) >= 0
            && JsonNode.Parse(json)!["arguments"]?[0] is { } frame
            && (string?)frame["g"] == _hall
        )
        {
            foreach (
                var proceedings in frame["m"]!.AsArray().Select(static it => it!["proceedings"]).OfType<JsonNode>()
            )
            {
                _proceedings.Writer.TryWrite(proceedings);
            }
        }
    }
}
