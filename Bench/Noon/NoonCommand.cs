using System.CommandLine;
using System.Diagnostics;
using Bench.Participation;
using Bench.Past;
using Platform.Storage;
using Spectre.Console;

namespace Bench.Noon;

/// <param name="PageP95Ms">Of the slowest page, from its first call to its last answer.</param>
/// <param name="Lost">
/// Acknowledged messages, answers and reading time that are not stored, and entries that a member of the room missed.
/// </param>
/// <param name="Failed">Members for whom a call failed or was refused.</param>
/// <param name="BeatsCpuShare">
/// What the readers' heartbeats and their reports add to an idle hub, as a share of its core. Null with <c>--no-beats</c>.
/// </param>
/// <param name="MemoryMb">The hub's peak resident memory.</param>
/// <param name="CpuMsPerMember">Of the hub and the database together, during the break.</param>
/// <param name="DatabaseCpuMsPerMember">PostgreSQL's part of that; null unless it runs on this machine.</param>
/// <param name="RoundTripsPerMember">Only on PostgreSQL with <c>--round-trips</c>.</param>
internal sealed record NoonFigures(
    int Members,
    int Minutes,
    int PageP95Ms,
    long Lost,
    int Failed,
    int ReadersAtOnce,
    double ServerCpuShare,
    double? BeatsCpuShare,
    long MemoryMb,
    int RoomP99Ms,
    double CpuMsPerMember,
    double? DatabaseCpuMsPerMember,
    double? RoundTripsPerMember,
    long MegabytesToPhones,
    IReadOnlyDictionary<string, PageFigures> Pages
);

/// <summary>
/// <c>noon</c>: a lunch break in the demo's enterprise. Everyone opens the app, reads, answers the quiz, chats and
/// joins one gathering. The top secretary has 参与 open.
/// </summary>
internal static class NoonCommand
{
    public const int Everyone = 10_730;
    private const int Readers = 4_000;
    private const int PageLimitMs = 200;

    public static Command Create()
    {
        var members = Shared.Number("--members", Everyone, $"members who take part, at most {Everyone}");
        var minutes = Shared.Number(
            "--minutes",
            10,
            "length of the break; warming up and measuring the heartbeats take 5 minutes more"
        );
        var (years, database) = (Shared.Years(), Shared.Server());
        var roundTrips = new Option<bool>("--round-trips")
        {
            Description = "count round trips to PostgreSQL through a proxy, which slows the pages",
        };
        var noBeats = new Option<bool>("--no-beats")
        {
            Description = "leaves out the heartbeats' cost, which saves two minutes",
        };
        var (json, hub) = (Shared.Json(), Shared.Hub());
        var command = new Command("noon", "play a lunch break")
        {
            members,
            minutes,
            years,
            database,
            roundTrips,
            noBeats,
            json,
            hub,
        };
        command.SetAction(
            (parsed, cancellation) =>
                Pinning.RunAsync(
                    async stop =>
                    {
                        if (parsed.GetValue(members) is < 1 or > Everyone || parsed.GetValue(minutes) < 1)
                        {
                            AnsiConsole.WriteLine(
                                $"--members must be between 1 and {Everyone}, and --minutes at least 1."
                            );
                            return 2;
                        }

                        try
                        {
                            await using var past = await PastHub.CopyAsync(
                                parsed.GetValue(years),
                                parsed.GetValue(database),
                                stop
                            );
                            var figures = await RunAsync(
                                past.Storage,
                                parsed.GetValue(members),
                                parsed.GetValue(minutes),
                                parsed.GetValue(hub) ?? Repository.Hub,
                                parsed.GetValue(roundTrips),
                                !parsed.GetValue(noBeats),
                                stop
                            );
                            Report.Show(
                                "a lunch break; lifted: the limit of connections per address",
                                [("hub", figures)]
                            );
                            Report.Show(
                                "pages",
                                [.. figures.Pages.Select(static page => (page.Key, page.Value))],
                                "the app itself comes from each phone's cache"
                            );
                            await Report.WriteAsync(figures, parsed.GetValue(json), stop);
                            return figures is { Lost: 0, Failed: 0, PageP95Ms: <= PageLimitMs } ? 0 : 1;
                        }
                        catch (DatabaseUnavailableException fault)
                        {
                            AnsiConsole.WriteLine($"{fault.Message} {fault.InnerException?.Message}");
                            return 2;
                        }
                    },
                    isFrugal: true,
                    cancellation
                )
        );
        return command;
    }

    private static async Task<NoonFigures> RunAsync(
        StorageOptions storage,
        int members,
        int minutes,
        string dll,
        bool countsRoundTrips,
        bool measuresBeats,
        CancellationToken cancellation
    )
    {
        await using var database = await HubDatabase.OpenAsync(storage, cancellation);
        var canteen = await Canteen.SetAsync(database, members, cancellation);
        using var postgres = storage.Postgres is null
            ? null
            : await DatabaseCosts.WatchAsync(database, storage.Postgres, countsRoundTrips);
        if (postgres is not null)
        {
            // As on any database that has run for a day.
            await database.Execute($"analyze member, node, session, credential, office, membership", cancellation);
        }

        await using var hub = await ServerProcess.StartAsync(
            dll,
            PastHub.RunArguments(new StorageOptions { Data = storage.Data, Postgres = postgres?.ConnectionString }),
            new Dictionary<string, string> { ["Live__ConnectionsPerAddress"] = "0" }
        );
        await PastHub.SettleAsync(hub, () => postgres?.Cpu() ?? 0, cancellation);
        using var uplink = new Uplink();
        await canteen.MorningAsync(hub.Url, uplink);

        await using var page = await OpenPage.OpenAsync(hub.Url, database);
        using var lunch = new Lunch(hub.Url, uplink, TimeSpan.FromMinutes(minutes), cancellation);
        var phones = canteen.Phones(lunch);
        AnsiConsole.WriteLine($"{phones.Length} members at lunch for {minutes} min");
        var before = Costs();
        var busy = await CpuAsync(hub, () => lunch.PlayAsync(phones, () => canteen.SummonAsync(hub.Url)));
        var after = Costs();

        await lunch.ReadingStoredAsync();
        var lost = await canteen.LostAsync(phones);
        double? beats = measuresBeats ? await BeatsAsync(hub, lunch, phones, cancellation) : null;
        Array.ForEach(phones, static phone => phone.Dispose());
        var pages = lunch.Pages();
        return new NoonFigures(
            phones.Length,
            minutes,
            pages.Values.Select(static page => page.P95Ms).DefaultIfEmpty().Max(),
            lost,
            lunch.Failed,
            lunch.MaxReaders,
            Math.Round(busy.Share, 3),
            beats,
            hub.PeakResident() / 1024,
            lunch.Room.Delivery.Percentile(0.99),
            PerMember((busy.Share * busy.Took.TotalMilliseconds) + (after.CpuMs - before.CpuMs ?? 0))!.Value,
            PerMember(after.CpuMs - before.CpuMs),
            PerMember(after.RoundTrips - before.RoundTrips),
            (after.Bytes - before.Bytes) / 1_000_000,
            pages
        );

        double? PerMember(double? total) => total is { } sum ? Math.Round(sum / phones.Length, 1) : null;

        (double? CpuMs, long? RoundTrips, long Bytes) Costs() =>
            (postgres?.Cpu() * 1_000, postgres?.RoundTrips, uplink.Received);
    }

    private static async Task<double> BeatsAsync(
        ServerProcess hub,
        Lunch lunch,
        Phone[] phones,
        CancellationToken cancellation
    )
    {
        AnsiConsole.WriteLine("measuring the heartbeats alone");
        var idle = await CpuAsync(hub, () => Task.Delay(TimeSpan.FromSeconds(24), cancellation));
        var reading = await CpuAsync(hub, () =>
            lunch.ReadOneMinuteAsync(phones[^Math.Max(1, phones.Length * Readers / Everyone)..])
        );
        return Math.Round(Math.Max(0, reading.Share - idle.Share) * reading.Took.TotalMinutes, 3);
    }

    private static async Task<(double Share, TimeSpan Took)> CpuAsync(ServerProcess hub, Func<Task> phase)
    {
        var (before, clock) = (hub.Cpu(), Stopwatch.StartNew());
        await phase();
        return ((hub.Cpu() - before) / clock.Elapsed.TotalSeconds, clock.Elapsed);
    }
}
