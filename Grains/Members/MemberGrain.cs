using Platform.Organisation;
using Platform.Storage.Journal;

namespace Grains.Members;

/// <summary>
/// Grants the study points of one member. It handles one call at a time, so the caps on points are exact, and it
/// notifies the member's devices after the commit. If a commit fails, a gathering's award stays in the table
/// <c>award_due</c>, and the gathering sends it again when its job next calls it.
/// </summary>
internal sealed class MemberGrain(ILedgerStore store, IJournal journal, TimeProvider clock, HubCalendar calendar)
    : Grain,
        IMemberGrain
{
    private Ledger? _ledger;

    private string Id => this.GetPrimaryKeyString();

    public async Task Visit()
    {
        var now = clock.Now();
        var visit = $"{PointRules.Visit}/{calendar.DateOf(now):yyyy-MM-dd}";
        var award = new Award(Id, PointRules.Visit, visit, now);
        if (await (await GetLedger()).FindDuplicates(award) is [])
        {
            await CommitAwards([award], [new ParticipationWrite(Id, "login", visit, now)]);
        }

        // Free the memory: thousands of members connect at once, and most of them earn nothing more for a while.
        DeactivateOnIdle();
    }

    public Task<PointsPush[]> Award(Award[] awards) => CommitAwards(awards, []);

    public async Task<PointsPush[]> Replay(long seq)
    {
        var ledger = await GetLedger();
        var pushes = new List<PointsPush>();
        foreach (var entry in await store.After(Id, seq, MemberLimits.MaxReplay, CancellationToken.None))
        {
            if (await ledger.BuildPush(entry) is { } push)
            {
                pushes.Add(push);
            }
        }

        return [.. pushes];
    }

    private async Task<PointsPush[]> CommitAwards(Award[] awards, ParticipationWrite[] participation)
    {
        // Commit.Fenced means that another activation wrote to the ledger meanwhile. Reload it and try once more.
        for (var attempt = 0; attempt < 2; attempt++)
        {
            var ledger =
                attempt == 0 ? await GetLedger() : await CreateLedger(await store.Head(Id, CancellationToken.None));
            var (writes, pushes) = await ledger.Enter(awards);
            var outcome = await journal.AppendAsync(writes with { Participation = participation });
            if (outcome == Commit.Done)
            {
                ledger.Committed();
                Push(pushes);
                return pushes;
            }

            _ledger = null;
            if (outcome != Commit.Fenced)
            {
                break;
            }
        }

        return [];
    }

    private async Task<Ledger> GetLedger()
    {
        if (_ledger is not null)
        {
            return _ledger;
        }

        var today = await store.Open(Id, calendar.DateOf(clock.Now()));
        var ledger = await CreateLedger(today.Head);
        ledger.CacheToday(today);
        return ledger;
    }

    private async Task<Ledger> CreateLedger(long head) =>
        _ledger = new Ledger(Id, head, await store.Rules(CancellationToken.None), store, calendar);

    private void Push(PointsPush[] pushes)
    {
        if (pushes.Length > 0)
        {
            GrainFactory.Notify(Id, new MemberPush(Contents: [.. pushes]));
        }
    }
}
