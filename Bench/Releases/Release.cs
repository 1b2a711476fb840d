using System.Formats.Tar;
using System.IO.Compression;
using System.Text.Json;
using System.Text.Json.Nodes;
using Npgsql;

namespace Bench.Releases;

/// <summary>What a release answered about its data.</summary>
/// <param name="Reader">The registration number of who asked.</param>
/// <param name="Answer">Of a file, its SHA-256.</param>
internal sealed record Reading(string Reader, string Path, JsonNode Answer);

/// <param name="At">When the data set was finished.</param>
internal sealed record Readings(DateTimeOffset At, Reading[] All);

/// <summary>A recorded release: for each database a data set that its own program wrote.</summary>
/// <param name="Name">Its schema and its commit, such as <c>0021-d581292</c>.</param>
internal sealed record Release(string Name)
{
    public const string DumpFile = "dump.sql",
        ReadingsFile = "readings.json";

    public static string Shelf => Path.Combine(Repository.Root(), "release", "recorded");

    /// <summary>The documented API of the last release.</summary>
    public static string ApiFile => OfLast("api.txt");

    /// <summary>The headings and words of the last release's exports.</summary>
    public static string ExportsFile => OfLast("exports.txt");

    /// <summary>What has been changed on purpose since the last release.</summary>
    public static string BreaksFile => OfLast("breaks.txt");

    /// <summary>The oldest first.</summary>
    public static Release[] All =>
        [
            .. Directory
                .GetDirectories(Shelf)
                .Order(StringComparer.Ordinal)
                .Select(static it => new Release(Path.GetFileName(it))),
        ];

    public string Folder => Path.Combine(Shelf, Name);

    public string DataFile(bool postgres) => Path.Combine(Folder, postgres ? "postgres.tar.gz" : "sqlite.tar.gz");

    public async Task PackAsync(string folder, bool postgres)
    {
        await using var packed = new GZipStream(File.Create(DataFile(postgres)), CompressionLevel.SmallestSize);
        await TarFile.CreateFromDirectoryAsync(folder, packed, includeBaseDirectory: false);
    }

    /// <summary>
    /// Lays the data set out as the release left it: in a data folder and, if one is given, an empty PostgreSQL
    /// database.
    /// </summary>
    public async Task<Readings> UnpackAsync(string folder, string? postgres)
    {
        await using (
            var packed = new GZipStream(File.OpenRead(DataFile(postgres is not null)), CompressionMode.Decompress)
        )
        {
            await TarFile.ExtractToDirectoryAsync(
                packed,
                Directory.CreateDirectory(folder).FullName,
                overwriteFiles: false
            );
        }

        if (postgres is not null)
        {
            await using var source = NpgsqlDataSource.Create(postgres);
            await using var load = source.CreateCommand(await File.ReadAllTextAsync(Path.Combine(folder, DumpFile)));
            load.CommandTimeout = 0;
            await load.ExecuteNonQueryAsync();
        }

        return JsonSerializer.Deserialize<Readings>(await File.ReadAllTextAsync(Path.Combine(folder, ReadingsFile)))!;
    }

    private static string OfLast(string file) => Path.Combine(Repository.Root(), "release", "last", file);
}
