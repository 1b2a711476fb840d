using System.Text.RegularExpressions;

namespace Bench.Releases;

/// <summary>A running hub that was made by importing the story's roster, with everybody signed in.</summary>
internal sealed partial class Cast(ServerProcess server) : IAsyncDisposable
{
    /// <summary>In the order of the roster.</summary>
    public List<Player> People { get; } = [];

    public static async Task<Cast> StartAsync(Installation hub)
    {
        var (exit, codes) = await hub.ImportAsync(Story.Roster());
        var server =
            exit == 0 ? await hub.StartAsync() : throw new InvalidOperationException($"hub import ended with {exit}.");
        var cast = new Cast(server);
        try
        {
            foreach (var (nth, line) in codes.Where(static it => Code().IsMatch(it)).Index())
            {
                cast.People.Add(
                    await Player.SignInAsync(server.Url, Story.NumberOf(nth), Code().Matches(line)[^1].Value)
                );
            }

            return cast;
        }
        catch
        {
            await cast.DisposeAsync();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        try
        {
            await Task.WhenAll(People.Select(static it => it.DisposeAsync().AsTask()));
        }
        finally
        {
            await using (server)
            {
                await server.StopAsync();
            }
        }
    }

    [GeneratedRegex("[0-9A-Z]{4}(-[0-9A-Z]{4}){3}")]
    private static partial Regex Code();
}
