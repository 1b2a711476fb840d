using System.Xml.Linq;

namespace Grains.Tests.Core;

/// <summary>
/// The areas, and whose tables each project may read. SQL is text, so the compiler cannot check that, but the same project
/// references decide.
/// </summary>
internal static class Areas
{
    private static readonly Dictionary<string, SourceFile> Projects = SourceFile
        .Matching("*.csproj", "Platform", "Grains", "Modules", "Web")
        .ToDictionary(static it => Path.GetFileName(it.Name));

    public static readonly string[] All =
    [
        .. ReachableFrom(Projects["Modules.All.csproj"]).Where(static it => it != "All").Distinct(),
    ];

    public static bool MayRead(SourceFile file, string owner) =>
        ReachableFrom(Projects[$"{file.Project.Replace('/', '.')}.csproj"]).Contains(owner);

    private static IEnumerable<string> ReachableFrom(SourceFile project) =>
        XDocument
            .Parse(project.Text)
            .Descendants("ProjectReference")
            .SelectMany(static it => ReachableFrom(Projects[Path.GetFileName(it.Attribute("Include")!.Value)]))
            .Prepend(project.Project == "Grains" ? "Gatherings" : project.Area);
}
