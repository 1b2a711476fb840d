using System.CommandLine;
using System.Diagnostics;
using System.Text.Json;
using Npgsql;
using Platform.Storage.Migrations;

namespace Bench.Releases;

/// <summary>
/// <c>./hub release record</c>: keeps this commit's data, which every later one has to open, and its documented API and exports.
/// </summary>
internal static class RecordCommand
{
    /// <summary>Names the file to which the test of the exports writes their headings and words.</summary>
    public const string ExportsVariable = "HUB_RECORD_EXPORTS";

    public static Command Create()
    {
        var name = new Argument<string?>("NAME")
        {
            Description = "default: the schema and the commit",
            Arity = ArgumentArity.ZeroOrOne,
        };
        var command = new Command("record", "keep this commit's data, documented API and exports in release/") { name };
        command.SetAction((parsed, _) => RecordAsync(parsed.GetValue(name)));
        return command;
    }

    private static async Task<int> RecordAsync(string? name)
    {
        if (name is null && await RunAsync("git", "status", "--porcelain", "--untracked-files=no") != "")
        {
            await Console.Error.WriteLineAsync("hub: a release is a commit; commit your changes first");
            return 2;
        }

        var release = new Release(
            name ?? $"{Migration.All[^1].Version:0000}-{await RunAsync("git", "rev-parse", "--short", "HEAD")}"
        );
        if (File.Exists(release.DataFile(postgres: true)))
        {
            await Console.Error.WriteLineAsync($"hub: {release.Name} is recorded already, and a record never changes");
            return 2;
        }

        Directory.CreateDirectory(release.Folder);
        await File.WriteAllLinesAsync(Release.ApiFile, CurrentContract.Read(Repository.Root()).Lines());
        await File.WriteAllTextAsync(Release.BreaksFile, "");
        // The tests have a sample request for every route, and a clock that can be set.
        await RunAsync(
            "dotnet",
            "test",
            "Web.Tests",
            "--configuration=Release",
            "--filter=ExportContractTests.Every_export_is_read",
            $"--environment={ExportsVariable}={Release.ExportsFile}"
        );

        await using var server = await PostgresServer.StartAsync();
        await WriteDataAsync(release, postgres: null);
        await WriteDataAsync(release, await server.CreateDatabaseAsync());
        await Console.Error.WriteLineAsync(
            $"hub: recorded {release.Folder}; give it its section in CHANGELOG.md and commit both"
        );
        return 0;
    }

    private static async Task WriteDataAsync(Release release, string? postgres)
    {
        using var hub = new Installation(postgres);
        Reading[] readings;
        await using (var cast = await Cast.StartAsync(hub))
        {
            readings = await new Story(cast.People).PlayAsync();
        }

        await File.WriteAllTextAsync(
            Path.Combine(hub.Data, Release.ReadingsFile),
            JsonSerializer.Serialize(new Readings(TimeProvider.System.GetUtcNow(), readings))
        );
        if (postgres is not null)
        {
            await File.WriteAllLinesAsync(
                Path.Combine(hub.Data, Release.DumpFile),
                await DumpAsync(new NpgsqlConnectionStringBuilder(postgres))
            );
        }

        await release.PackAsync(hub.Data, postgres is not null);
    }

    // Without psql's own commands and the time-outs, of which each version of PostgreSQL knows others.
    private static async Task<IEnumerable<string>> DumpAsync(NpgsqlConnectionStringBuilder of) =>
        (
            await RunAsync(
                "pg_dump",
                "--no-owner",
                "--no-privileges",
                "--rows-per-insert=200",
                "-h",
                of.Host!,
                "-U",
                of.Username!,
                of.Database!
            )
        )
            .Split('\n')
            .Where(static line => !line.StartsWith('\\') && !line.EndsWith("_timeout = 0;", StringComparison.Ordinal));

    private static async Task<string> RunAsync(string program, params string[] arguments)
    {
        using var process = Process.Start(
            new ProcessStartInfo(program, arguments)
            {
                RedirectStandardOutput = true,
                WorkingDirectory = Repository.Root(),
            }
        )!;
        var output = await process.StandardOutput.ReadToEndAsync();
        await process.WaitForExitAsync();
        return process.ExitCode == 0
            ? output.Trim()
            : throw new InvalidOperationException($"{program} ended with {process.ExitCode}.\n{output}");
    }
}
