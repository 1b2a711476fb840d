using Platform.Core;
using Platform.Storage;
using Silo.Commands;
using Web.Tests.Support;

namespace Web.Tests.Hosting;

/// <summary><c>check</c> lists the background jobs that fail.</summary>
public sealed class JobCheckTests : IDisposable
{
    private static readonly DateTimeOffset Now = new(2026, 11, 18, 2, 0, 0, TimeSpan.Zero);
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Check_names_each_failing_job_until_it_works_and_none_of_a_node_that_has_left()
    {
        await using var database = await HubDatabase.OpenAsync(DataOptions.Storage(_folder.Path, null));
        var store = new JobStore(database);
        JobRecord Job(string id, JobState state = JobState.Ok) => new(id, state, null, null, null, 0, null);
        await store.Write("gone", [Job("settings").Failed(Now.AddHours(-2), "00000000")], Now.AddHours(-1), default);
        await store.Write("node-1", [Job("settings", JobState.Stuck)], Now, default);
        await store.Write("", [Job("messages"), Job("month-close").Failed(Now.AddHours(-1), "5f3a09c1")], Now, default);

        Assert.Equal(
            [
                "warn  jobs         month-close has been failing since 2026-11-18 01:00:00Z",
                "→ search the log for fault 5f3a09c1",
                "warn  jobs         settings (node-1) is taking too long",
                "→ check the database and outside services, and restart the hub if it stays stuck",
            ],
            await JobLinesAsync()
        );

        await store.Write("node-1", [Job("settings")], Now, default);
        await store.Write("", [Job("month-close")], Now, default);

        Assert.Equal(["ok    jobs         none was failing at 2026-11-18 02:00:00Z"], await JobLinesAsync());
    }

    private async Task<IEnumerable<string>> JobLinesAsync() =>
        (await CheckTests.CheckAsync(CheckTests.Usual(_folder.Path)))
            .Lines.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
            .SkipWhile(static line => !line.Contains("  jobs  ", StringComparison.Ordinal))
            .SkipLast(1);
}
