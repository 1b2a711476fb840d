using System.CommandLine;
using System.Diagnostics;
using System.IO.Compression;
using System.Net.Http.Json;
using System.Text.Json;
using Bench.Fanout;
using Platform.Storage;

namespace Bench.Handbook;

/// <param name="DrawS">Until the first branch's photos are drawn, which happens once.</param>
/// <param name="BranchS">The first handbook that the process makes.</param>
/// <param name="MoreMb">The most memory that the hub held while it packed, less what it held before.</param>
internal sealed record HandbookFigures(
    int Branches,
    int Meetings,
    long PhotoKb,
    double DrawS,
    double DrawCpuS,
    double BranchS,
    double BranchAgainS,
    double AllS,
    long ZipMb,
    long MoreMb,
    int UsualP99Ms,
    int RoomP99Ms
);

/// <summary><c>handbook</c>: one branch's handbook, and the zip of all, beside a live room.</summary>
internal static class HandbookCommand
{
    private const int Room = 500;
    private const int RoomSeconds = 30;

    public static Command Create()
    {
        var (branches, meetings) = (
            Shared.Number("--branches", 154, "branches of 50 members"),
            Shared.Number("--meetings", 60, "signed meetings of each branch")
        );
        var (firstPhotos, photos) = (
            Shared.Number("--first-photos", 200, "12-megapixel photos of the first branch"),
            Shared.Number("--photos", 40, "photos of each other branch")
        );
        var (database, json) = (
            Shared.Database("connection string of an empty PostgreSQL database; default SQLite"),
            Shared.Json()
        );
        var hub = Shared.Hub();
        var command = new Command("handbook", "measure a branch's handbook, and a committee's zip beside a live room")
        {
            branches,
            meetings,
            firstPhotos,
            photos,
            database,
            json,
            hub,
        };
        command.SetAction(
            (parsed, cancellation) =>
                Pinning.RunAsync(
                    stop =>
                        RunAsync(
                            new HandbookYear(
                                parsed.GetValue(branches),
                                parsed.GetValue(meetings),
                                Math.Max(1, parsed.GetValue(firstPhotos)),
                                parsed.GetValue(photos)
                            ),
                            parsed.GetValue(database),
                            parsed.GetValue(json),
                            parsed.GetValue(hub) ?? Repository.Hub,
                            stop
                        ),
                    cancellation
                )
        );
        return command;
    }

    private static async Task<int> RunAsync(
        HandbookYear year,
        string? server,
        string? json,
        string dll,
        CancellationToken cancellation
    )
    {
        var folder = Directory.CreateTempSubdirectory("hub-handbook-");
        try
        {
            var storage = new StorageOptions { Data = folder.FullName, Postgres = server };
            var inside = await Provision.FillAsync(storage, Room);
            await using var database = await HubDatabase.OpenAsync(storage, cancellation);
            var officers = await year.FillAsync(database, cancellation);
            var photos = new HandbookPhotos(year, database);
            var photoBytes = await photos.TakeAsync(cancellation);
            await using var hub = await ServerProcess.StartAsync(
                dll,
                [
                    "run",
                    "--port",
                    "0",
                    "--data",
                    folder.FullName,
                    .. server is null ? [] : new[] { "--database", server },
                ]
            );
            await DutyWork.SettledAsync(database, cancellation);
            using HttpClient committee = Client(hub, officers[0]),
                secretary = Client(hub, officers[1]);

            var (drawing, cpu) = (Stopwatch.StartNew(), hub.Cpu());
            await photos.DrawAsync(cancellation);
            var (drawn, drawnCpu) = (drawing.Elapsed.TotalSeconds, hub.Cpu() - cpu);
            await photos.CopyAsync(cancellation);

            var usual = await MeetAsync(null);
            var (first, again) = (
                await OneAsync(secretary, year, cancellation),
                await OneAsync(secretary, year, cancellation)
            );
            var (before, worst) = (hub.Resident(), 0);
            Task<(double Seconds, long Peak)>? packing = null;
            // Rooms follow each other until the zip is done, and the worst of them counts.
            while (packing is not { IsCompleted: true })
            {
                worst = Math.Max(
                    worst,
                    await MeetAsync(() => packing ??= PackAsync(committee, hub, year, cancellation))
                );
            }

            var (seconds, peak) = await packing;
            var figures = new HandbookFigures(
                year.Branches,
                year.Meetings,
                photoBytes / year.FirstPhotos / 1024,
                Math.Round(drawn, 1),
                Math.Round(drawnCpu, 1),
                first,
                again,
                seconds,
                await ZipAsync(committee, year, cancellation) >> 20,
                (peak - before) / 1024,
                usual,
                worst
            );
            Report.Show(
                $"handbooks on {database.Product}, beside a room of {Room} with 10 posts/s",
                [("handbook", figures)]
            );
            await Report.WriteAsync(figures, json, cancellation);
            return figures is { BranchS: <= 5, AllS: <= 300, MoreMb: <= 300, RoomP99Ms: < 250 } ? 0 : 1;

            async Task<int> MeetAsync(Func<Task>? begin) =>
                (
                    await new Load(
                        new FanoutPlan(Room, 10, RoomSeconds, 5, null, [], null, null, null, null),
                        hub.Url,
                        inside,
                        await Summons.OpenAsync(hub.Url, inside[0], cancellation),
                        hub,
                        static tally => new LeanClient(tally)
                    )
                    {
                        Meanwhile = () =>
                        {
                            _ = begin?.Invoke();
                            return Task.CompletedTask;
                        },
                    }.RunAsync("room", cancellation)
                ).P99Ms;
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    internal static HttpClient Client(ServerProcess hub, string token) =>
        new(LoopbackTls.Handler())
        {
            BaseAddress = new Uri(hub.Url),
            DefaultRequestHeaders =
            {
                { "Cookie", $"hub-session={token}" },
                { "X-Hub-Client", "1" },
                { "Origin", hub.Url },
            },
        };

    private static async Task<double> OneAsync(HttpClient secretary, HandbookYear year, CancellationToken cancellation)
    {
        var clock = Stopwatch.StartNew();
        var book = await secretary.GetByteArrayAsync(
            $"/api/nodes/{HandbookYear.FirstBranch}/handbook.docx?from={year.First:O}",
            cancellation
        );
        clock.Stop();
        var photos = year.Check(new MemoryStream(book));
        return photos == year.FirstPhotos
            ? Math.Round(clock.Elapsed.TotalSeconds, 2)
            : throw new InvalidOperationException($"The handbook holds {photos} photos.");
    }

    internal static async Task<(double Seconds, long Peak)> PackAsync(
        HttpClient committee,
        ServerProcess hub,
        HandbookYear year,
        CancellationToken cancellation
    )
    {
        var (path, clock, peak) = ($"/api/nodes/{HandbookYear.Committee}/handbooks", Stopwatch.StartNew(), 0L);
        using var started = await committee.PostAsJsonAsync(
            path,
            new { requestId = "r-pack", from = year.First },
            cancellation
        );
        started.EnsureSuccessStatusCode();
        string? state;
        do
        {
            await Task.Delay(250, cancellation);
            peak = Math.Max(peak, hub.Resident());
            state = (await committee.GetFromJsonAsync<JsonElement>(path, cancellation))
                .GetProperty("job")
                .GetProperty("state")
                .GetString();
        } while (state == "running");

        return state == "done"
            ? (Math.Round(clock.Elapsed.TotalSeconds, 1), peak)
            : throw new InvalidOperationException($"The zip ended as {state}.");
    }

    /// <summary>Checks every handbook in it, and answers its size.</summary>
    private static async Task<long> ZipAsync(HttpClient committee, HandbookYear year, CancellationToken cancellation)
    {
        await using var file = File.Create(Path.GetTempFileName(), 4096, FileOptions.DeleteOnClose);
        await using var sent = await committee.GetStreamAsync(
            $"/api/nodes/{HandbookYear.Committee}/handbooks.zip",
            cancellation
        );
        await sent.CopyToAsync(file, cancellation);
        await using var zip = new ZipArchive(file);
        var photos = 0;
        foreach (var entry in zip.Entries)
        {
            await using var book = await entry.OpenAsync(cancellation);
            photos += year.Check(book);
        }

        return zip.Entries.Count == year.Branches && photos == year.FirstPhotos + ((year.Branches - 1) * year.Photos)
            ? file.Length
            : throw new InvalidOperationException($"The zip holds {zip.Entries.Count} handbooks with {photos} photos.");
    }
}
