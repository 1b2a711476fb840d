using System.CommandLine;
using System.Diagnostics;
using System.Text.Json;
using Npgsql;
using Storage.Migrations;

namespace Bench.Releases;

/// <summary>
/// <c>./hub release record</c>: keeps this commit's contract and data, to which the tests hold every later one.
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
        var hub = new Option<string>("--hub")
        {
            Description = "Silo.dll of a release whose contract is recorded and whose data or outcomes are not",
            DefaultValueFactory = static _ => Repository.Hub,
        };
        var command = new Command("record", "keep this commit's contract and a data set in release/recorded")
        {
            name,
            hub,
        };
        command.SetAction((parsed, _) => RecordAsync(parsed.GetValue(name), parsed.GetRequiredValue(hub)));
        return command;
    }

    private static async Task<int> RecordAsync(string? name, string hub)
    {
        if (name is null && await RunAsync("git", "status", "--porcelain", "--untracked-files=no") != "")
        {
            await Console.Error.WriteLineAsync("hub: a release is a commit; commit your changes first");
            return 2;
        }

        var release = new Release(
            name ?? $"{Migration.All[^1].Version:0000}-{await RunAsync("git", "rev-parse", "--short", "HEAD")}"
        );
        if (File.Exists(release.OutcomesFile))
        {
            await Console.Error.WriteLineAsync($"hub: {release.Name} is recorded already, and a record never changes");
            return 2;
        }

        if (hub == Repository.Hub && !File.Exists(release.ContractFile))
        {
            Directory.CreateDirectory(release.Folder);
            await File.WriteAllLinesAsync(release.ContractFile, CurrentContract.Read(Repository.Root()).Lines());
        }

        if (hub == Repository.Hub && !File.Exists(release.HeadingsFile))
        {
            // The tests have a sample request for every route, and a clock that can be set.
            await RunAsync(
                "dotnet",
                "test",
                "Web.Tests",
                "--configuration=Release",
                "--filter=ExportContractTests.Every_export_is_read",
                $"--environment={ExportsVariable}={release.HeadingsFile}"
            );
        }

        if (!File.Exists(release.DataFile(postgres: true)))
        {
            await using var server = await PostgresServer.StartAsync();
            await WriteDataAsync(release, hub, postgres: null);
            await WriteDataAsync(release, hub, await server.CreateDatabaseAsync());
        }

        using var installation = new Installation(hub, postgres: null);
        var outcomes = await Replay.RunAsync(release, installation, records: true);
        await File.WriteAllLinesAsync(release.OutcomesFile, outcomes.Lines());
        await Console.Error.WriteLineAsync(
            $"hub: recorded {release.Folder}; give it its section in CHANGELOG.md and commit both"
        );
        return 0;
    }

    private static async Task WriteDataAsync(Release release, string program, string? postgres)
    {
        using var hub = new Installation(program, postgres);
        Reading[] readings;
        await using (var cast = await Cast.StartAsync(hub))
        {
            readings = await new Story(cast.People, release.ReadContract(), new Outcomes()).PlayAsync();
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
