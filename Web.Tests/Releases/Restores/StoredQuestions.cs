using System.Text.RegularExpressions;
using Dapper;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Storage;
using Web.Tests.Support;

namespace Web.Tests.Releases;

/// <summary>Every GET route of a hub, with ids from its database. No list names the routes, so none can be forgotten.</summary>
internal static partial class StoredQuestions
{
    private const int IdsPerRoute = 4;

    /// <summary>The addresses by route.</summary>
    public static async Task<Dictionary<string, string[]>> OfAsync(HubServer hub, string branch)
    {
        var queries = Lines("ids.txt")
            .Select(static it => it.Split(' ', 2))
            .ToDictionary(static it => it[0], static it => it[1]);
        var questions = new Dictionary<string, string[]>();
        using var lease = await hub.Services.GetRequiredService<HubDatabase>().ReadAsync(default);
        foreach (var route in RoutesOf(hub))
        {
            var head = route[..(route.LastIndexOf('}') + 1)];
            Assert.True(head == "" || queries.ContainsKey(head), $"Add {head} to Releases/Restores/ids.txt.");
            var rows = await lease.Connection.QueryAsync(
                $"{queries.GetValueOrDefault(head, "select 1")} limit {IdsPerRoute}",
                new { branch }
            );
            questions[route] =
            [
                .. rows.Cast<IDictionary<string, object>>()
                    .Select(row => Fill(route, new(row.Values)) + queries.GetValueOrDefault($"{route}?"))
                    .Distinct(),
            ];
        }

        return questions;
    }

    public static Regex Patterns(string file) => new(string.Join('|', Lines(file)));

    private static IEnumerable<string> Lines(string file) =>
        File.ReadLines(Path.Combine(Repository.Root(), "Web.Tests", "Releases", "Restores", file))
            .Where(static it => it is not ("" or ['#', ..]));

    private static IEnumerable<string> RoutesOf(HubServer hub)
    {
        var notAsked = Patterns("not-asked.txt");
        return hub
            .Services.GetRequiredService<EndpointDataSource>()
            .Endpoints.OfType<RouteEndpoint>()
            .Where(static it => it.Metadata.GetMetadata<IHttpMethodMetadata>()?.HttpMethods.Contains("GET") == true)
            .Select(static it => Parameter().Replace($"/{it.RoutePattern.RawText!.Trim('/')}", "{$1}"))
            .Where(it => it.StartsWith("/api/", StringComparison.Ordinal) && !notAsked.IsMatch(it))
            .Order(StringComparer.Ordinal);
    }

    private static string Fill(string route, Queue<object> values) =>
        Parameter().Replace(route, _ => Uri.EscapeDataString($"{values.Dequeue()}"));

    [GeneratedRegex(@"\{(\w+)[^}]*\}")]
    private static partial Regex Parameter();
}
