using System.Text.Json;
using Orleans.Storage;

namespace Modules.Study;

/// <summary>What a member has read since their last pause.</summary>
/// <param name="Totals">
/// The totals that are not facts yet. They are absolute, so storing them twice changes nothing.
/// </param>
/// <param name="Latest">
/// The last minutes, so that another web node's report of the same time is not counted again.
/// </param>
internal sealed record ReadingProgress(ReadingTotal[] Totals, ReadingStretch[] Latest)
{
    public ReadingProgress()
        : this([], []) { }
}

internal sealed record ReadingTotal(DateOnly Day, string Item, TimeSpan Read, TimeSpan Heard);

/// <summary>
/// The Orleans storage provider for reading progress. It has a table of its own, in which a job finds the readers who have
/// stopped.
/// </summary>
public sealed class ReadingStorage(CommandRunner commands, ReadingRows stored, TimeProvider clock) : IGrainStorage
{
    public const string Name = "reading";

    public async Task ReadStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
    {
        var json = await stored.ProgressOf(grainId.Key.ToString());
        (grainState.State, grainState.RecordExists) = json is null
            ? (Activator.CreateInstance<T>(), false)
            : (JsonSerializer.Deserialize<T>(json)!, true);
    }

    public async Task WriteStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
    {
        await Commit(
            new Changes().Row(
                ReadingRows.Progress,
                grainId.Key.ToString(),
                clock.Now(),
                JsonSerializer.Serialize(grainState.State)
            )
        );
        grainState.RecordExists = true;
    }

    public async Task ClearStateAsync<T>(string stateName, GrainId grainId, IGrainState<T> grainState)
    {
        await Commit(new Changes().Row(ReadingRows.NoProgress, grainId.Key.ToString()));
        (grainState.State, grainState.RecordExists) = (Activator.CreateInstance<T>(), false);
    }

    private async Task Commit(Changes changes)
    {
        if (await commands.Run(changes) is { } refusal)
        {
            throw new OrleansException($"Reading progress was not stored: {refusal.Rule}");
        }
    }
}

/// <summary>
/// Turns the progress of members who have stopped reading into facts. It works from stored state, so it survives a
/// restart.
/// </summary>
internal sealed class ReadingPauses(HubDatabase database) : IFeature, IJob
{
    /// <summary>After this long without a report, every web node has sent what it had.</summary>
    public static readonly TimeSpan Pause = ReadingHeartbeats.ReportEvery * 2;
    private const int ReadersPerRound = 200;

    public JobInfo Info { get; } = new("reading-progress", "记录阅读进度", "Record reading progress");

    public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        var paused = await database.Query<string>(
            $"select member from reading_progress where at <= {now - Pause} order by at limit {ReadersPerRound}",
            cancellation
        );
        await JobTurn.All(paused, member => grains.GetCachedGrain<IReadingGrain>(member).Finish());
    }
}
