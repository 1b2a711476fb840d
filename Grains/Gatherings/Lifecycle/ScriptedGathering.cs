using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>
/// Stores a gathering whose events happen at times that the caller gives, to create the past meetings of a demo. It
/// applies the rules of a real <see cref="Room"/> but bypasses the grain, so the gathering's grain must not be active
/// meanwhile.
/// </summary>
public sealed class ScriptedGathering
{
    private readonly IJournal _journal;
    private readonly Room _room;

    private ScriptedGathering(IJournal journal, Room room) => (_journal, _room) = (journal, room);

    public static async Task<ScriptedGathering> PlanAsync(
        IGatheringStore store,
        IJournal journal,
        GatheringInfo info,
        TimeSpan length,
        Proceedings? plan = null
    )
    {
        var terms = new GatheringTerms(GatheringState.Planned, null, info.OpensAt + length, null, 0)
        {
            Proceedings = plan ?? Proceedings.None,
        };
        await store.Create(info, terms, Guid.NewGuid().ToString("N")[..8], default);
        return new ScriptedGathering(journal, new Room((await store.TakeFence(info.Id, default))!, new RoomOptions()));
    }

    /// <summary>Opens the gathering at its planned time, and returns its roster.</summary>
    public async Task<IReadOnlyList<RosterLine>> OpenAsync(IGatheringStore store)
    {
        var roster = await store.FreezeRoster(_room.Info, default);
        _room.Attendance.Load(roster);
        await WriteAsync(_room.Info.OpensAt, _room.Lifecycle.Open);
        return roster;
    }

    /// <summary>Runs the commands as of the given time, and returns the last sequence number of the log.</summary>
    public async Task<long> SubmitAsync(DateTimeOffset at, params IEnumerable<RoomCommand> commands)
    {
        await WriteAsync(at, work =>
        {
            foreach (var command in commands)
            {
                if (_room.Decide(command, work).Refusal is { } refusal)
                {
                    throw new InvalidOperationException($"The room refuses {command}: {refusal.Rule}.");
                }
            }
        });
        return _room.Log.Head;
    }

    /// <summary>Stores the summaries of agenda items for the minutes.</summary>
    public Task WriteGistsAsync(DateTimeOffset at, ItemGist[] gists) =>
        WriteAsync(at, work => Array.ForEach(gists, work.Add));

    public Task SignAsync(DateTimeOffset at, Actor actor) =>
        WriteAsync(at, work => _room.Lifecycle.SignMinutes(work, _room.Lifecycle.Minutes!.SignedAs(actor, at)));

    private async Task WriteAsync(DateTimeOffset at, Action<UnitOfWork> decide)
    {
        var work = _room.Begin(at);
        decide(work);
        if (!work.IsEmpty && await _journal.AppendAsync(work.ToWrites()) is not Commit.Done and var outcome)
        {
            throw new InvalidOperationException($"The gathering could not be written: {outcome}.");
        }
    }
}
