using Bench.Faults;
using Platform.Storage;

namespace Bench.Width;

/// <summary>Asks <c>TimedSceneTests</c> in Web.Tests to time rows of the authorization matrix on a hub that is stopped.</summary>
/// <param name="Answer">The file for the timed requests.</param>
internal sealed record SceneOrder(string Data, string? Postgres, string[] Rows, string Answer)
{
    /// <summary>Names the file with the order.</summary>
    public const string Variable = "HUB_WIDTH_ORDER";

    /// <summary>Every route and hub method, as the matrix names it.</summary>
    public static IEnumerable<string> AllRows() =>
        File.ReadLines(Path.Combine(Repository.Root(), "Web.Tests", "Matrix", "authorization-matrix.txt"))
            .Where(static it => it is [not '#', ..])
            .Skip(1)
            .Select(static it => it.Split('|')[0].Trim());

    public static async Task<Timed[]> RunAsync(
        StorageOptions past,
        string? server,
        string[] rows,
        CancellationToken cancellation
    )
    {
        var (file, answer) = (Path.Combine(past.Data, "order.json"), Path.Combine(past.Data, "timed.json"));
        await Report.WriteAsync(new SceneOrder(past.Data, past.Postgres, rows, answer), file, cancellation);
        Dictionary<string, string?> settings = new()
        {
            [Variable] = file,
            ["HUB_TEST_DATABASE"] = server is null ? null : "postgres",
            ["HUB_TEST_POSTGRES"] = server,
            // Otherwise the compiler's work in the background would count for the requests.
            ["DOTNET_TieredCompilation"] = "0",
        };
        var said = new List<string>();
        return
            await Suites.BuildAsync("Web.Tests", cancellation)
            && await Suites.TestAsync(
                "Web.Tests",
                "FullyQualifiedName~TimedSceneTests",
                settings,
                said.Add,
                cancellation
            )
            ? Report.Read<Timed[]>(answer)
            : throw new InvalidOperationException($"The scenes were not timed.\n{string.Join('\n', said)}");
    }
}
