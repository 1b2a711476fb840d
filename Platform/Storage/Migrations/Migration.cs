using System.Globalization;
using System.Reflection;

namespace Platform.Storage.Migrations;

/// <summary>One numbered step of the schema: what only one product needs comes first, then what both share.</summary>
public sealed record Migration(int Version, string Name, string Shared, string? Sqlite, string? Postgres)
{
    private const string Folder = "Storage.Migrations.";

    /// <summary>Every step this hub knows, ascending and without gaps.</summary>
    public static IReadOnlyList<Migration> All { get; } = Load();

    /// <summary>For a copy, which holds no running ballots and takes nothing from its source.</summary>
    public static IReadOnlyList<Migration> Unguarded => [.. All.Select(static step => step with { Guard = null })];

    /// <summary>
    /// A query on any released schema before this step. Each row names something running that the step would destroy.
    /// </summary>
    public string? Guard { get; init; }

    public IEnumerable<string> Scripts(string product) =>
        new[] { product == "sqlite" ? Sqlite : Postgres, Shared }.OfType<string>();

    // Resources are named Storage.Migrations.NNNN_name[.product|.guard].sql.
    private static List<Migration> Load()
    {
        var assembly = Assembly.GetExecutingAssembly();
        var scripts = assembly
            .GetManifestResourceNames()
            .Where(name => name.StartsWith(Folder, StringComparison.Ordinal))
            .ToDictionary(name => name[Folder.Length..^".sql".Length], name => Read(assembly, name));
        return
        [
            .. scripts
                .Keys.Where(name => !name.Contains('.', StringComparison.Ordinal))
                .Order(StringComparer.Ordinal)
                .Select(name => new Migration(
                    int.Parse(name.AsSpan(0, 4), CultureInfo.InvariantCulture),
                    name,
                    scripts[name],
                    scripts.GetValueOrDefault(name + ".sqlite"),
                    scripts.GetValueOrDefault(name + ".postgres")
                )
                {
                    Guard = scripts.GetValueOrDefault(name + ".guard"),
                }),
        ];
    }

    private static string Read(Assembly assembly, string name)
    {
        using var reader = new StreamReader(assembly.GetManifestResourceStream(name)!);
        return reader.ReadToEnd();
    }
}
