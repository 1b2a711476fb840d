using Modules;

namespace Grains.Tests.Core;

/// <summary>Project references hold the direction between the areas. These are the rules that the compiler cannot check.</summary>
public sealed class ArchitectureTests
{
    /// <summary>Hub looks for no services, routes or settings in these.</summary>
    private static readonly string[] Unlisted = ["Modules.All", "Platform.Sockets", "Platform.Storage"];

    private static readonly string[] AcrossAreas =
    [
        "Attacks",
        "Browser",
        "Faults",
        "Hosting",
        "Live",
        "Matrix",
        "Releases",
        "Support",
    ];

    [Fact]
    public void Every_library_is_in_the_list_of_modules() =>
        Assert.Equal(
            SourceFile
                .Matching("*.csproj", "Platform", "Grains", "Modules")
                .Select(static it => Path.GetFileNameWithoutExtension(it.Name))
                .Except(Unlisted)
                .Order(),
            HubModules.Assemblies.Select(static it => it.GetName().Name).Order()
        );

    [Fact]
    public void Grains_shows_the_four_live_things_at_its_top() =>
        Assert.Equal(["Branches", "Gatherings", "Members", "VirtualBranches"], TopFolders("Grains"));

    [Fact]
    public void The_tests_have_a_folder_for_each_area() =>
        Assert.Equal(
            Areas.All.Concat(AcrossAreas).Order(),
            TopFolders("Grains.Tests").Union(TopFolders("Web.Tests")).Order()
        );

    [Fact]
    public void A_tests_namespace_is_its_area() =>
        Assert.Empty(
            from file in SourceFile.In("Grains.Tests", "Web.Tests")
            where
                Areas.All.Contains(file.Area)
                && !file.Text.Contains($"namespace {file.Project}.{file.Area};", StringComparison.Ordinal)
            select file.Name
        );

    [Fact]
    public void A_librarys_namespace_is_its_project() =>
        Assert.Empty(
            from file in SourceFile.In("Platform", "Modules")
            let name = file.Project == "Modules/All" ? "Modules" : file.Project.Replace('/', '.')
            where !file.Text.Contains($"namespace {name}", StringComparison.Ordinal)
            select file.Name
        );

    private static IEnumerable<string> TopFolders(string project) =>
        SourceFile
            .In(project)
            .Select(static it => it.Name.Split('/'))
            .Where(static it => it.Length > 2)
            .Select(static it => it[1])
            .Distinct()
            .Order();
}
