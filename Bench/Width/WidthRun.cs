using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Bench.Noon;
using Bench.Past;
using Platform.Storage;
using Spectre.Console;

namespace Bench.Width;

/// <param name="Route">Its row in the authorization matrix.</param>
/// <param name="Subject">Which of the past's objects was asked for, from 1. A scene's object is 0.</param>
/// <param name="CpuMs">Of the hub and its database.</param>
/// <param name="Kb">Before compression.</param>
internal sealed record Timed(
    string Route,
    int Subject,
    string Role,
    int Status,
    double CpuMs,
    double Kb,
    bool IsDownload
)
{
    /// <summary>Why a role that may make this call did not get through.</summary>
    public string? Obstacle { get; init; }
}

/// <param name="Unanswered">Rows that no role got through.</param>
internal sealed record WidthFigures(
    string Database,
    int Years,
    long Megabytes,
    IReadOnlyList<Timed> Requests,
    string[] Unanswered
);

/// <summary>Asks one hub for everything, in each role.</summary>
internal sealed class WidthRun(HttpClient http, ProcessorClock clock, CancellationToken cancellation)
{
    private const int Repeats = 3;

    /// <summary>For the limit of a caller's requests a minute, which cannot be lifted.</summary>
    private const int MaxPauses = 2;

    /// <summary>What takes longer is repeated only once.</summary>
    private const double SlowMs = 400;

    /// <summary>The largest objects come first, where the tests take any.</summary>
    private static readonly Dictionary<string, string> Largest = new()
    {
        ["/api/gatherings/{id}"] = """
            select id from (select id from gathering where state = 'Signed' order by expected_count desc, opens_at desc limit 1) largest
            union all select id from (select id from gathering where state = 'Signed' and node = @branch order by opens_at desc limit 1) latest
            """,
        ["/api/gatherings/{id}/rounds/{round}"] =
            "select gathering, number from opinion_round order by people desc, opened_at desc",
        ["/api/nodes/{id}"] =
            "select id from node where id = @branch or (parent is null and kind = 'Committee') order by length(path)",
        ["/api/org/nodes/{id}"] =
            "select id from node where id = @branch or (parent is null and kind = 'Committee') order by length(path)",
    };

    private static readonly JsonNode Described = JsonNode.Parse(
        File.ReadAllText(Path.Combine(Repository.Root(), "Web", "ClientApp", "openapi.json"))
    )!["paths"]!;

    public static async Task<WidthFigures> MeasureAsync(
        int years,
        string? server,
        string dll,
        Regex only,
        CancellationToken cancellation
    )
    {
        await using var past = await PastHub.CopyAsync(years, server, cancellation);
        string[] rows = [.. SceneOrder.AllRows().Where(it => only.IsMatch(it) && IsTimed(it))];
        var (product, bytes, reads) = await ReadAsync(past, server, dll, rows, cancellation);
        string[] rest = [.. rows.Except(Answered(reads))];
        AnsiConsole.WriteLine($"setting the scenes of {rest.Length} rows beside {years} years on {product}");
        Timed[] requests =
        [
            .. reads,
            .. rest is [] ? [] : await SceneOrder.RunAsync(past.Storage, server, rest, cancellation),
        ];
        return new WidthFigures(product, years, bytes / 1_000_000, requests, [.. rows.Except(Answered(requests))]);

        static IEnumerable<string> Answered(IEnumerable<Timed> requests) =>
            requests.Where(static it => it.Status is > 0 and < 400).Select(static it => it.Route);
    }

    /// <summary>Asks the hub's own process for the objects of its past.</summary>
    private static async Task<(string Product, long Bytes, List<Timed> Requests)> ReadAsync(
        PastHub past,
        string? server,
        string dll,
        string[] rows,
        CancellationToken cancellation
    )
    {
        await using var database = await HubDatabase.OpenAsync(past.Storage, cancellation);
        var reads = rows.Where(static it => it.StartsWith("GET ", StringComparison.Ordinal))
            .ToDictionary(static it => StoredAddresses.Plain(it[4..]));
        var (readers, branch) = await Readers.SignInAsync(database);
        var addresses = await StoredAddresses.OfAsync(database, reads.Keys, branch, 2, Largest);
        using var postgres = server is null ? null : await DatabaseCosts.WatchAsync(database, server, counts: false);
        await using var hub = await ServerProcess.StartAsync(dll, PastHub.RunArguments(past.Storage));
        await PastHub.SettleAsync(hub, () => postgres?.Cpu() ?? 0, cancellation);
        using var http = new HttpClient(new SocketsHttpHandler { UseCookies = false, AllowAutoRedirect = false })
        {
            BaseAddress = new Uri(hub.Url),
            Timeout = TimeSpan.FromMinutes(5),
        };
        var run = new WidthRun(http, new ProcessorClock(hub.Id, postgres?.Process), cancellation);
        AnsiConsole.WriteLine($"asking {addresses.Count} routes on {database.Product}");
        var requests = await run.AskAsync(addresses.ToDictionary(it => reads[it.Key], static it => it.Value), readers);
        await hub.StopAsync();
        return (database.Product, await SizeAsync(database), requests);
    }

    /// <summary>The API and the live hub. Only an empty hub has the set-up, and the other rows are the client's files.</summary>
    private static bool IsTimed(string row) =>
        row.Split(' ') is not [var method, var path]
        || (
            Described[StoredAddresses.Plain(path)]?[method.ToLowerInvariant()] is not null
            && !path.StartsWith("/api/setup", StringComparison.Ordinal)
        );

    private static Task<long> SizeAsync(HubDatabase database) =>
        database.Product == "sqlite"
            ? database.First<long>($"select page_count * page_size from pragma_page_count(), pragma_page_size()")
            : database.First<long>($"select pg_database_size(current_database())");

    private async Task<List<Timed>> AskAsync(Dictionary<string, string[]> addresses, Reader[] readers)
    {
        var requests = new List<Timed>();
        foreach (var (route, subjects) in addresses)
        {
            var isConsole = route.StartsWith("GET /api/admin/", StringComparison.Ordinal);
            foreach (var (nth, address) in subjects.Index())
            {
                foreach (var reader in readers.Where(it => it.IsOperator == isConsole))
                {
                    requests.Add(await TimeAsync(route, nth + 1, address, reader));
                }
            }
        }

        return requests;
    }

    /// <summary>The median of the requests that follow a first one.</summary>
    private async Task<Timed> TimeAsync(string route, int subject, string address, Reader reader)
    {
        var pauses = 0;
        // The first request may compile its route or wake a grain.
        var (first, tries) = (await OnceAsync(), new List<Timed>());
        while (tries.Count < (first.CpuMs < SlowMs ? Repeats : 1))
        {
            tries.Add(await OnceAsync());
        }

        return tries.OrderBy(static it => it.CpuMs).ElementAt(tries.Count / 2);

        async Task<Timed> OnceAsync()
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, address)
            {
                Headers = { { "Cookie", reader.Cookie }, { "X-Hub-Client", "1" } },
            };
            var before = clock.Milliseconds();
            using var answer = await http.SendAsync(request, cancellation);
            var bytes = await answer.Content.ReadAsByteArrayAsync(cancellation);
            if (answer.StatusCode == HttpStatusCode.TooManyRequests && ++pauses <= MaxPauses)
            {
                await Task.Delay(TimeSpan.FromSeconds(2), cancellation);
                return await OnceAsync();
            }

            return new Timed(
                route,
                subject,
                reader.Role,
                (int)answer.StatusCode,
                Math.Round(clock.Milliseconds() - before, 1),
                Math.Round(bytes.Length / 1_000.0, 1),
                answer
                    is { StatusCode: HttpStatusCode.OK, Content.Headers.ContentType.MediaType: not "application/json" }
                    || answer.Content.Headers.ContentDisposition is not null
            );
        }
    }
}
