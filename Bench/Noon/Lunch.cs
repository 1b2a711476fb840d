using System.Collections.Concurrent;
using System.Diagnostics;
using Modules.Study;
using Spectre.Console;

namespace Bench.Noon;

/// <param name="MaxKb">The most that the page's HTTP answers took on the wire.</param>
internal sealed record PageFigures(int Opened, int P50Ms, int P95Ms, double MaxKb);

/// <summary>
/// The timetable of the break, in shares of its length. Nobody waits for anybody else, so a slow hub does not slow the load.
/// With 10,730 members and ten minutes, over 7,000 arrive in the first five minutes and over 4,000 read at once.
/// </summary>
internal sealed class Lunch(string url, Uplink uplink, TimeSpan length, CancellationToken cancellation) : IDisposable
{
    private const double Arriving = 0.75,
        Reading = 0.3,
        Tap = 0.005,
        Summons = 0.82,
        Joining = 0.1;

    /// <summary>One member in so many speaks in the gathering: some ten messages a second.</summary>
    private const int SpeakerEvery = 20;

    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly ConcurrentBag<(string Page, int Ms, long Bytes)> _opened = [];
    private readonly ConcurrentDictionary<Phone, bool> _failed = [];
    private readonly Lock _gate = new();
    private int _readers;
    private TimeSpan _lastRead;

    public string Url => url;
    public Uplink Uplink => uplink;
    public CancellationToken Cancellation => cancellation;

    /// <summary>
    /// Phones share their HTTP connections, as they do behind a proxy. Each has a WebSocket of its own.
    /// </summary>
    public HttpClient Http { get; } =
        new(
            new SocketsHttpHandler
            {
                UseCookies = false,
                MaxConnectionsPerServer = 1_000,
                PooledConnectionIdleTimeout = TimeSpan.FromSeconds(5),
                ConnectCallback = uplink.ConnectAsync,
            }
        )
        {
            BaseAddress = new Uri(url),
        };
    public Tally Room { get; } = new() { From = 0 };
    public int MaxReaders { get; private set; }
    public int Failed => _failed.Count;

    public async Task PlayAsync(Phone[] phones, Func<Task<string>> summon)
    {
        var summoned = SummonAsync();
        await EachAsync(phones, async (phone, turn) =>
        {
            await AtAsync(length * Arriving * turn);
            await phone.OpenAsync();
            var seen = phone.SeeSummonsAsync(summoned);
            await phone.ChatAsync(length * Tap);
            await phone.AnswerQuizAsync(length * Tap);
            await phone.OpenItemAsync();
            CountReader(1);
            // Latecomers read until they join.
            var joins = length * (Summons + Tap + (Joining * turn));
            await phone.ReadAsync(new[] { length * Reading, joins - _clock.Elapsed }.Min());
            CountReader(-1);
            await phone.ReflectAsync();
            var gathering = await summoned;
            await AtAsync(joins);
            await phone.JoinAsync(gathering);
            await seen;
            if (phone.Nth % SpeakerEvery == 0)
            {
                await AtAsync(length * double.Lerp(Summons + Tap + Joining, 1, turn));
                await phone.SpeakAsync(gathering);
            }
        });
        await AtAsync(length);
        var last = phones.Max(static phone => phone.Spoke);
        await EachAsync(phones, async (phone, _) => await phone.LeaveAsync(await summoned, last));

        async Task<string> SummonAsync()
        {
            await AtAsync(length * Summons);
            return await summon();
        }
    }

    /// <summary>A few people use the hub in the morning, so that its code is compiled by noon.</summary>
    public Task WarmUpAsync(Phone[] phones) => EachAsync(phones, async (phone, turn) =>
        {
            using var _ = phone;
            await AtAsync(length * turn);
            await phone.OpenAsync();
            await phone.ChatAsync(TimeSpan.Zero);
            await phone.AnswerQuizAsync(TimeSpan.Zero);
            await phone.OpenItemAsync();
            await phone.ReflectAsync();
        });

    /// <summary>Waits until the hub has stored the last reader's totals.</summary>
    public Task ReadingStoredAsync() =>
        AtAsync(_lastRead + ReadingHeartbeats.ReportEvery + ReadingPauses.Pause + TimeSpan.FromSeconds(5));

    /// <summary>What one minute of reading causes: four heartbeats and one report for each reader.</summary>
    public Task ReadOneMinuteAsync(Phone[] phones) => EachAsync(phones, async (phone, turn) =>
        {
            await Task.Delay(Phone.Heartbeat * turn, cancellation);
            await Task.WhenAll(
                phone.ReadAsync(Phone.Heartbeat * 3),
                Task.Delay(ReadingHeartbeats.ReportEvery + TimeSpan.FromSeconds(3), cancellation)
            );
        });

    public void Record(string page, TimeSpan took, long bytes) =>
        _opened.Add((page, (int)took.TotalMilliseconds, bytes));

    public Dictionary<string, PageFigures> Pages() =>
        _opened
            .GroupBy(static it => it.Page)
            .OrderBy(static page => page.Key)
            .ToDictionary(
                static page => page.Key,
                static page =>
                {
                    int[] times = [.. page.Select(static it => it.Ms).Order()];
                    return new PageFigures(
                        times.Length,
                        times[times.Length / 2],
                        times[times.Length * 95 / 100],
                        Math.Round(page.Max(static it => it.Bytes) / 1024.0, 1)
                    );
                }
            );

    public void Dispose() => Http.Dispose();

    private Task AtAsync(TimeSpan time) =>
        Task.Delay(TimeSpan.FromTicks(Math.Max(0, (time - _clock.Elapsed).Ticks)), cancellation);

    private Task EachAsync(Phone[] phones, Func<Phone, double, Task> act) =>
        Task.WhenAll(
            phones
                .Where(phone => !_failed.ContainsKey(phone))
                .Select(async phone =>
                {
                    try
                    {
                        await act(phone, (double)(phone.Nth - phones[0].Nth) / phones.Length);
                    }
                    catch (Exception fault) when (!cancellation.IsCancellationRequested)
                    {
                        if (_failed.TryAdd(phone, true) && Failed <= 5)
                        {
                            AnsiConsole.WriteLine(
                                $"member {phone.Nth} gave up after {_clock.Elapsed.TotalSeconds:F0} s: {fault.Message}"
                            );
                        }
                    }
                })
        );

    private void CountReader(int more)
    {
        lock (_gate)
        {
            (MaxReaders, _lastRead) = (Math.Max(MaxReaders, _readers += more), _clock.Elapsed);
        }
    }
}
