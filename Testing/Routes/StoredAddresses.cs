using System.Text.RegularExpressions;
using Dapper;
using Platform.Storage;

namespace Testing;

/// <summary>Fills the parameters of GET routes with ids from a hub's database.</summary>
public static partial class StoredAddresses
{
    /// <summary>The addresses by route, without the routes of <c>not-asked.txt</c>.</summary>
    /// <param name="preferred">Queries that take the place of those in <c>ids.txt</c>.</param>
    public static async Task<Dictionary<string, string[]>> OfAsync(
        HubDatabase database,
        IEnumerable<string> routes,
        string branch,
        int idsPerRoute,
        IReadOnlyDictionary<string, string>? preferred = null
    )
    {
        var queries = Lines("Testing/Routes/ids.txt")
            .Select(static it => it.Split(' ', 2))
            .ToDictionary(static it => it[0], it => preferred?.GetValueOrDefault(it[0]) ?? it[1]);
        var addresses = new Dictionary<string, string[]>();
        using var lease = await database.ReadAsync(default);
        foreach (var route in routes.Where(static it => !NotAsked.IsMatch(it)).Order(StringComparer.Ordinal))
        {
            var head = route[..(route.LastIndexOf('}') + 1)];
            var query =
                head == ""
                    ? "select 1"
                    : queries.GetValueOrDefault(head)
                        ?? throw new InvalidOperationException($"Add {head} to Testing/Routes/ids.txt.");
            var rows = await lease.Connection.QueryAsync($"{query} limit {idsPerRoute}", new { branch });
            addresses[route] =
            [
                .. rows.Cast<IDictionary<string, object>>()
                    .Select(row => Fill(route, new(row.Values)) + queries.GetValueOrDefault($"{route}?"))
                    .Distinct(),
            ];
        }

        return addresses;
    }

    public static Regex NotAsked => field ??= Patterns("Testing/Routes/not-asked.txt");

    /// <summary>Matches what any line of a file in the repository matches.</summary>
    public static Regex Patterns(string file) => new(string.Join('|', Lines(file)));

    /// <summary>The route without the constraints of its parameters.</summary>
    public static string Plain(string route) => Parameter().Replace(route, "{$1}");

    private static IEnumerable<string> Lines(string file) =>
        File.ReadLines(Path.Combine(Repository.Root(), file)).Where(static it => it is not ("" or ['#', ..]));

    private static string Fill(string route, Queue<object> values) =>
        Parameter().Replace(route, _ => Uri.EscapeDataString($"{values.Dequeue()}"));

    [GeneratedRegex(@"\{(\w+)[^}]*\}")]
    private static partial Regex Parameter();
}
