using Platform.Http;

namespace Web.Tests.Matrix;

/// <summary>Every GET route and live snapshot, on the scene of its row in the matrix, where it has an object to answer with.</summary>
[Trait("Category", "Slow")]
[Trait("Routes", "Each")]
public sealed class SceneSightingTests
{
    private static readonly (string Column, SeenBy Is)[] Readers =
    [
        ("officer", SeenBy.BranchOfficers),
        ("officer-above", SeenBy.OfficersAbove),
        ("officer-elsewhere", SeenBy.Everybody),
        ("finance", SeenBy.Finance),
        ("member", SeenBy.Participants),
        ("non-registered", SeenBy.Participants),
        ("off-roster", SeenBy.Everybody),
    ];

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task No_scene_shows_more_than_its_route_declares(bool scripted)
    {
        var waits = StoredAddresses.NotAsked;
        Operation[] operations =
        [
            .. Operation
                .All()
                .Where(it =>
                    it.Reads
                        ? !waits.IsMatch(it.Path) && !it.NeedsEmptyHub
                        : it.Row is "Join" || it.Row.StartsWith("Watch", StringComparison.Ordinal)
                )
                .Where(it => it.Words is not ["admin", ..] && Script.Scripted.Contains(it.Row) == scripted),
        ];
        await using var hub = await ScriptedHub.StartAsync(empty: false);
        var sightings = new Sightings(hub.Server);

        foreach (var operation in operations)
        {
            var scene = await (scripted ? hub.SetAsync(operation) : hub.AddAsync(operation));
            await sightings.HideEverybodyAsync();
            foreach (var (column, standing) in Readers)
            {
                await sightings.CheckAsync(
                    DeclaredRoute.RowOf(operation.Row),
                    new Onlooker(column, Callers.PersonOf(column)!.Id, standing),
                    async () => await scene.SendAsync(column) is { Reach: Reach.Done } verdict ? verdict.Bytes : null
                );
            }
        }

        Assert.True(sightings.Faults is [], string.Join('\n', sightings.Faults));
        Assert.True(sightings.Named > (scripted ? 0 : 50), $"Only {sightings.Named} answers named anybody.");
    }
}
