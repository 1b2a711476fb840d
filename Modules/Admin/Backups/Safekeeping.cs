namespace Modules.Admin;

/// <summary>What the hub's data needs from the top secretary.</summary>
/// <param name="KeyIsSaved">Until it is, backups are not encrypted with the key.</param>
/// <param name="ClockDoubt">Present while deletions wait, after a long stop or a jump of the clock.</param>
/// <param name="Held">Amounts that are far above the usual, and are deleted only after a confirmation.</param>
internal sealed record SafekeepingView(bool KeyIsSaved, Bilingual? ClockDoubt, IReadOnlyList<HeldDeletion> Held);

/// <summary>
/// Brings the backup key and waiting deletions to the top secretary. Operators can see to both, but a new hub has none.
/// </summary>
internal sealed class Safekeeping(
    HubDatabase database,
    BackupKeys keys,
    DailyBackups backups,
    ClockGuard guard,
    HeldDeletions deletions
) : IFeature, IWorklistSource
{
    public async Task<SafekeepingView> Read(DateTimeOffset now, CancellationToken cancellation) =>
        new(
            await keys.IsSaved(cancellation),
            await guard.DescribeDoubt(now, cancellation),
            await deletions.Read(cancellation)
        );

    /// <summary>The key opens every private text in a backup, so an account that an officer may have in hand does not get it.</summary>
    public async Task<Refusal?> AuthorizeForKey(Actor actor) =>
        Rights.AuthorizePolicy(actor)
        ?? (await IdentityLock.IsOn(database, actor.Member) ? AccountRefusals.Unconfirmed : null);

    public async Task<IEnumerable<WorkItem>> GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        if (Rights.AuthorizePolicy(officer) is not null)
        {
            return [];
        }

        var view = await Read(now, cancellation);
        var items = new List<WorkItem>();
        if (!view.KeyIsSaved && !backups.IsDemo)
        {
            items.Add(new WorkItem(WorkItemKind.BackupKey, "key", Title: null, Since: null, Due: null));
        }

        if (view.ClockDoubt is not null || view.Held.Count > 0)
        {
            items.Add(new WorkItem(WorkItemKind.Deletions, "deletions", Title: null, Since: null, Due: null));
        }

        return items;
    }
}
