namespace Modules.Cases;

/// <summary>
/// Ends pauses, sends late cases up and closes silent ones. What is due stands in the rows, so a hub that was off catches up when it
/// starts, and the version of a case lets each clock act once.
/// </summary>
internal sealed class CaseClock(
    CommandRunner commands,
    HubDatabase database,
    CaseStore store,
    CaseRecount recount,
    TimeProvider clock
) : IFeature, IJob
{
    /// <summary>Cases in one commit: on SQLite a message waits for it.</summary>
    private const int Some = 200;

    /// <summary>Cases that are looked for at once.</summary>
    private const int Many = 20_000;

    public JobInfo Info { get; } =
        new("case-deadlines", "处理到期事项", "Act on case deadlines") { Patience = TimeSpan.FromHours(1) };

    public Task RecountDeadlines() => recount.Run();

    public Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation) => CatchUp();

    /// <summary>
    /// Does everything that is due. What cannot be committed is still due at the next turn.
    /// </summary>
    public async Task CatchUp()
    {
        while (await Next()) { }
    }

    /// <summary>While some cases are committed, the next are read and decided.</summary>
    private async Task<bool> Next()
    {
        var due = await database.Query<string>(
            $"select c.id from case_file c where c.wakes_at <= {clock.Now()} and {CaseKinds.IsOn} order by c.wakes_at limit {Many}"
        );
        var committed = Task.FromResult(true);
        var isComplete = true;

        // In the order of their ids, the cases of one commit share more pages of every table.
        foreach (var some in due.Order(StringComparer.Ordinal).Chunk(Some))
        {
            Changes? changes = null;
            await JobTurn.Try(async () => changes = await Decide(some));
            isComplete &= await committed;
            committed = Commit(some, changes);
        }

        return await committed && isComplete && due.Count > 0;
    }

    /// <summary>Where a batch fails, its cases are tried one by one, so that a bad one holds up no other.</summary>
    private async Task<bool> Commit(string[] ids, Changes? changes)
    {
        if (changes is not null && await commands.Run(changes) is var refusal && refusal?.FaultId is null)
        {
            return refusal is null;
        }

        await JobTurn.Each(ids, async id => await commands.Run(await Decide([id])));
        return false;
    }

    private async Task<Changes> Decide(string[] ids)
    {
        var (files, own) = (await store.Read(CaseCaller.Hub, ids, clock.Now(), threads: true, default), new Changes());
        foreach (var file in files)
        {
            while (file.Tick() is { } step)
            {
                own = own.Then(await store[file.Row.Kind].After(step, file));
            }
        }

        return CaseNews.Commit(files).Then(own);
    }
}
