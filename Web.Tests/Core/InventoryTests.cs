using Microsoft.Extensions.DependencyInjection;
using Orleans.Metadata;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage.Migrations;
using Web.Tests.Matrix;
using Web.Tests.Support;

namespace Web.Tests.Core;

/// <summary>
/// Hub finds these things by reflection or by their path, so a move could lose one without a compiler error. The routes
/// themselves are pinned in <c>openapi.json</c>.
/// </summary>
public sealed class InventoryTests(HubServer hub) : IClassFixture<HubServer>
{
    private static readonly string Pinned = Path.Combine(Repository.Root(), "Web.Tests", "Core", "inventory.txt");

    /// <summary>HUB_WRITE_GOLDEN=1 rewrites the file. Read the diff before you commit it.</summary>
    [Fact]
    public async Task A_running_hub_has_everything_in_the_inventory()
    {
        using var member = await hub.CallAsync(Tenant.Member);
        var refusals = (await member.GetAsync("/api/rules")).Json.EnumerateArray();
        string[] found =
        [
            .. Lines("data", hub.Services.GetRequiredService<MyDataQueries>().Parts.Select(static it => it.Key)),
            .. Lines("filtered", FilteredRoutes()),
            .. Lines("grain", GrainTypes()),
            .. Lines("job", hub.Services.GetServices<IJob>().Select(static it => it.Info.Id)),
            .. Lines("migration", MigrationFiles()),
            .. Lines("provider-check", hub.Services.GetServices<IProbeable>().Select(static it => it.GetType().Name)),
            .. Lines("refusal", refusals.Select(static it => $"{it.GetProperty("rule")}")),
            .. Lines("setting", Settings()),
        ];
        if (Environment.GetEnvironmentVariable("HUB_WRITE_GOLDEN") == "1")
        {
            await File.WriteAllLinesAsync(Pinned, found);
        }

        var pinned = await File.ReadAllLinesAsync(Pinned);
        string[] differences =
        [
            .. pinned.Except(found).Select(static it => $"lost: {it}"),
            .. found.Except(pinned).Select(static it => $"new: {it}"),
        ];
        Assert.True(differences is [], string.Join('\n', differences));
        Assert.Equal(pinned, found);
    }

    private static IEnumerable<string> Lines(string kind, IEnumerable<string> names) =>
        names.Order(StringComparer.Ordinal).Select(name => $"{kind} {name}");

    private static IEnumerable<string> MigrationFiles() =>
        typeof(Migration).Assembly.GetManifestResourceNames().Select(static it => it.Split("Migrations.")[1]);

    /// <summary>The routes in whose answers the privacy filter finds names or private texts.</summary>
    private IEnumerable<string> FilteredRoutes() =>
        from route in DeclaredRoute.Of(hub)
        let content = route.Answers.Aggregate(PersonalContent.None, static (all, it) => all | PersonShape.ContentOf(it))
        where content != PersonalContent.None
        select $"{route.Row}: {content}";

    private IEnumerable<string> Settings() =>
        hub.Services.GetServices<Section>().SelectMany(static it => it.Settings).Select(static it => it.Key);

    /// <summary>Stored state is found by the grain's type, which follows the name of its class.</summary>
    private IEnumerable<string> GrainTypes() =>
        from grain in hub.Services.GetRequiredService<IClusterManifestProvider>().LocalGrainManifest.Grains
        let className = grain.Value.Properties[WellKnownGrainTypeProperties.FullTypeName]
        where !className.StartsWith("Orleans.", StringComparison.Ordinal)
        select $"{grain.Key}";
}
