using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Bench.Noon;
using Bench.Past;
using Spectre.Console;
using Storage;

namespace Bench.Width;

/// <param name="Subject">Which of the route's objects was asked for, from 1.</param>
/// <param name="CpuMs">Of the hub and its database: the median of three requests that follow a first one.</param>
/// <param name="Kb">Before compression.</param>
internal sealed record Timed(
    string Route,
    int Subject,
    string Role,
    int Status,
    double CpuMs,
    double Kb,
    bool IsDownload
);

/// <param name="Unanswered">Routes for which this hub has no object, or that refuse every role.</param>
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

    public static async Task<WidthFigures> MeasureAsync(
        int years,
        string? server,
        string dll,
        Regex only,
        CancellationToken cancellation
    )
    {
        await using var past = await PastHub.CopyAsync(years, server, cancellation);
        await using var database = await HubDatabase.OpenAsync(past.Storage, cancellation);
        var (readers, branch) = await Readers.SignInAsync(database);
        var addresses = await StoredAddresses.OfAsync(
            database,
            Routes().Where(it => only.IsMatch(it)),
            branch,
            2,
            Largest
        );
        using var postgres = server is null ? null : await DatabaseCosts.WatchAsync(database, server, counts: false);
        await using var hub = await ServerProcess.StartAsync(dll, PastHub.RunArguments(past.Storage));
        await PastHub.SettleAsync(hub, () => postgres?.Cpu() ?? 0, cancellation);
        using var http = new HttpClient(new SocketsHttpHandler { UseCookies = false, AllowAutoRedirect = false })
        {
            BaseAddress = new Uri(hub.Url),
            Timeout = TimeSpan.FromMinutes(5),
        };
        var run = new WidthRun(http, new ProcessorClock(hub.Id, postgres?.Process), cancellation);
        AnsiConsole.WriteLine($"asking {addresses.Count} routes of a hub of {years} years on {database.Product}");
        var requests = await run.AskAsync(addresses, readers);
        return new WidthFigures(
            database.Product,
            years,
            await SizeAsync(database) / 1_000_000,
            requests,
            [.. addresses.Keys.Except(requests.Where(static it => it.Status == 200).Select(static it => it.Route))]
        );
    }

    private static IEnumerable<string> Routes() =>
        from path in JsonNode.Parse(
            File.ReadAllText(Path.Combine(Repository.Root(), "Web", "ClientApp", "openapi.json"))
        )!["paths"]!.AsObject()
        where path.Value!["get"] is not null
        select path.Key;

    private static Task<long> SizeAsync(HubDatabase database) =>
        database.Product == "sqlite"
            ? database.First<long>($"select page_count * page_size from pragma_page_count(), pragma_page_size()")
            : database.First<long>($"select pg_database_size(current_database())");

    private async Task<List<Timed>> AskAsync(Dictionary<string, string[]> addresses, Reader[] readers)
    {
        var requests = new List<Timed>();
        foreach (var (route, subjects) in addresses)
        {
            var isConsole = route.StartsWith("/api/admin/", StringComparison.Ordinal);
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

    private async Task<Timed> TimeAsync(string route, int subject, string address, Reader reader)
    {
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
