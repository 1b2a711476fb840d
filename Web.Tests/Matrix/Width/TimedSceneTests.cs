using Bench;
using Bench.Noon;
using Bench.Width;
using Microsoft.Extensions.DependencyInjection;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

/// <summary>
/// The part of <c>./hub bench width</c> that needs the matrix's scenes: writes, hub methods, and reads of what a past does not
/// hold. The scenes are set in a small organisation of their own, beside the past.
/// </summary>
public sealed class TimedSceneTests
{
    /// <summary>What takes longer is tried again, because a job may have run beside it.</summary>
    private const double DoubtedMs = 6;
    private const int MaxTries = 3;

    /// <summary>Without an order from the benchmark, three rows are timed beside an empty past.</summary>
    [Fact]
    [Trait("Category", "Slow")]
    public async Task Each_row_is_timed_in_every_role_that_gets_through()
    {
        if (Environment.GetEnvironmentVariable(SceneOrder.Variable) is { } file)
        {
            var order = Report.Read<SceneOrder>(file);
            var timed = await TimeAsync(new() { Data = order.Data, Postgres = order.Postgres }, order.Rows);
            await Report.WriteAsync(timed, order.Answer, default);
            return;
        }

        string[] rows = ["POST /api/gatherings", "POST /api/org/nodes/{id}/dissolve", "Post"];
        var past = new StorageOptions
        {
            Data = Directory.CreateTempSubdirectory("hub-test-").FullName,
            Postgres = await TestDatabase.CreateAsync(),
        };
        var requests = await TimeAsync(past, rows);
        Directory.Delete(past.Data, recursive: true);
        Assert.Equal(
            rows.SelectMany(static row => RolesOf(row).Select(role => (row, role, (string?)null))),
            requests.Select(static it => (it.Route, it.Role, it.Obstacle))
        );
        Assert.All(requests, static it => Assert.True(it is { Status: < 400, CpuMs: > 0 }, $"{it}"));
    }

    private static IEnumerable<string> RolesOf(string row) =>
        Operation.Table.Columns.Where(it => AuthorizationMatrix.GetsThrough(Operation.Table.ForPost(row, it)));

    private static async Task<List<Timed>> TimeAsync(StorageOptions past, string[] rows)
    {
        await using var hub = await ScriptedHub.StartAsync(empty: false, past);
        var database = hub.Server.Services.GetRequiredService<HubDatabase>();
        using var postgres = past.Postgres is null
            ? null
            : await DatabaseCosts.WatchAsync(database, past.Postgres, counts: false);
        var (clock, requests) = (new ProcessorClock(Environment.ProcessId, postgres?.Process), new List<Timed>());
        foreach (var operation in rows.Select(Operation.Of).Where(static it => !it.NeedsEmptyHub))
        {
            foreach (var role in RolesOf(operation.Row))
            {
                // A route's first call compiles it, and so is nearly always doubted.
                List<Timed> tries = [await OnceAsync(hub, clock, operation, role)];
                while (tries.Count < MaxTries && tries.TrueForAll(static it => it.CpuMs > DoubtedMs))
                {
                    tries.Add(await OnceAsync(hub, clock, operation, role));
                }

                requests.Add(tries.MinBy(static it => (it.Obstacle is not null, it.CpuMs))!);
            }
        }

        return requests;
    }

    private static async Task<Timed> OnceAsync(ScriptedHub hub, ProcessorClock clock, Operation operation, string role)
    {
        var timed = new Timed(operation.Row, 0, role, 0, 0, 0, IsDownload: false);
        try
        {
            var (scene, caller) = await hub.LetThroughAsync(operation, role);
            var (sending, before) = (scene.Prepare(operation, scene.Setting.GivenTo(caller)), 0.0);
            sending.Sends = () => before = clock.Milliseconds();
            var verdict = await sending.SendAsync(caller);
            return timed with
            {
                Status = verdict.Status,
                CpuMs = Math.Round(clock.Milliseconds() - before, 1),
                Kb = Math.Round(verdict.Bytes.Length / 1_000.0, 1),
                IsDownload = operation.Reads && verdict.Bytes is not [(byte)'{' or (byte)'[', ..],
                Obstacle = verdict.Reach == Reach.Done ? null : $"{verdict}",
            };
        }
        catch (Exception fault) when (fault is not OutOfMemoryException)
        {
            return timed with { Obstacle = $"The scene cannot be set. {fault.Message}" };
        }
    }
}
