using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Serialization;
using Microsoft.AspNetCore.SignalR.Client;
using Modules.Meetings;
using Platform.Organisation;
using Platform.Storage;

namespace Bench.Participation;

/// <summary>
/// The top secretary with 参与 open. Like the page, she watches each unfolded level, and reads the figures again when they
/// have changed, at most every three seconds.
/// </summary>
/// <param name="tokens">Her sessions. Requests take turns among them, because one may make only 1,200 a minute.</param>
internal sealed class OpenPage(string url, string[] tokens, string root) : IAsyncDisposable
{
    private static readonly TimeSpan ReadsApart = TimeSpan.FromSeconds(3);

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        Converters = { new JsonStringEnumConverter(), new UnixMilliseconds() },
    };

    private readonly HubConnection _hub = HubClient.Create(url, $"hub-session={tokens[0]}");
    private readonly ConcurrentDictionary<string, ParticipationLive> _levels = new();
    private readonly CancellationTokenSource _closed = new();
    private readonly HttpClient _http = new(LoopbackTls.Handler()) { BaseAddress = new Uri(url) };
    private int _requests;
    private Task _following = Task.CompletedTask;

    public event Action<ParticipationLive>? Pushed;

    /// <summary>The bytes of all answers so far, without compression.</summary>
    public long Received { get; private set; }

    public ParticipationLive? Top => _levels.GetValueOrDefault(root);

    /// <summary>The live figures of all rows below the top.</summary>
    public IEnumerable<LiveFigures> Rows => _levels.Values.SelectMany(static level => level.Children);

    /// <summary>Signs the root's secretary in, and opens her page.</summary>
    public static async Task<OpenPage> OpenAsync(string url, HubDatabase database)
    {
        var (secretary, root) = await FindTopSecretaryAsync(database);
        await database.Execute($"update credential set must_change = 0 where member = {secretary}");
        var page = new OpenPage(url, await Provision.SignInAsync(database, [secretary]), root);
        await page.WatchAsync([]);
        return page;
    }

    public static Task<(string Member, string Root)> FindTopSecretaryAsync(HubDatabase database) =>
        database.First<(string, string)>(
            $"""
            select o.member, o.node from office o join node n on n.id = o.node
            where n.parent is null and n.kind = 'Committee' and o.role = 'Secretary' and o.ended_at is null
            """
        );

    /// <param name="unfolded">The rows that she has unfolded, beside those that the page unfolds by itself.</param>
    public async Task WatchAsync(IEnumerable<string> unfolded)
    {
        _hub.On<JsonElement>("participation", json =>
        {
            var live = json.Deserialize<ParticipationLive>(Json)!;
            _levels[live.Own.Node] = live;
            Pushed?.Invoke(live);
        });
        await _hub.StartAsync();
        var shown = Flatten((await ReadAsync(year: null)).Top).Where(static row => row.Below is not null);
        foreach (var node in shown.Select(static row => row.Id).Union(unfolded))
        {
            await _hub.Ask("WatchParticipation", node, true);
        }

        _following = FollowAsync();
    }

    /// <summary>Makes the two requests with which the page opens.</summary>
    public async Task<ParticipationTable> ReadAsync(int? year)
    {
        await ReadSummaryAsync(root, year is null ? null : $"{year}-06");
        return await ReadTableAsync(root, year);
    }

    public Task<ParticipationTable> ReadTableAsync(string node, int? year) =>
        GetAsync<ParticipationTable>($"/api/nodes/{node}/participation{(year is null ? "" : $"?year={year}")}");

    public Task<ParticipationSummary> ReadSummaryAsync(string node, string? month) =>
        GetAsync<ParticipationSummary>(
            $"/api/nodes/{node}/participation/summary{(month is null ? "" : $"?month={month}")}"
        );

    public static IEnumerable<ParticipationRow> Flatten(ParticipationRow row) =>
        (row.Below ?? []).SelectMany(Flatten).Prepend(row);

    public async ValueTask DisposeAsync()
    {
        await _closed.CancelAsync();
        await _following.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await _hub.DisposeAsync();
        _http.Dispose();
        _closed.Dispose();
    }

    private async Task FollowAsync()
    {
        using var timer = new PeriodicTimer(ReadsApart);
        for (var read = Top?.FiguresChangedAt; await timer.WaitForNextTickAsync(_closed.Token); )
        {
            if (Top?.FiguresChangedAt is var changed && changed != read)
            {
                read = changed;
                await ReadAsync(year: null);
            }
        }
    }

    private async Task<T> GetAsync<T>(string path)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, path);
        request.Headers.Add("Cookie", $"hub-session={tokens[_requests++ % tokens.Length]}");
        using var answer = await _http.SendAsync(request);
        var body = await answer.EnsureSuccessStatusCode().Content.ReadAsByteArrayAsync();
        Received += body.Length;
        return JsonSerializer.Deserialize<T>(body, Json)!;
    }

    private sealed class UnixMilliseconds : JsonConverter<DateTimeOffset>
    {
        public override DateTimeOffset Read(
            ref Utf8JsonReader reader,
            Type typeToConvert,
            JsonSerializerOptions options
        ) => DateTimeOffset.FromUnixTimeMilliseconds(reader.GetInt64());

        public override void Write(Utf8JsonWriter writer, DateTimeOffset value, JsonSerializerOptions options) =>
            writer.WriteNumberValue(value.ToUnixTimeMilliseconds());
    }
}
