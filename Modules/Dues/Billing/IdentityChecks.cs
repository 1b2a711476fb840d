namespace Modules.Dues;

/// <summary>
/// Accounts that wait to be confirmed after a reset. They stand on the worklist of dues. But a lock also closes earlier
/// consultations and cases, so they get a line of their own while dues are off.
/// </summary>
internal sealed class IdentityChecks(HubDatabase database, BooksDirectory directory, PartSwitches parts)
    : IFeature,
        IWorklistSource
{
    /// <summary>Those that the officer may decide.</summary>
    public async Task<DuesRequest[]> For(Actor officer, CancellationToken cancellation)
    {
        var (rights, found) = (await directory.RightsOf(officer), new List<DuesRequest>());
        foreach (var node in rights.Desks)
        {
            found.AddRange(
                await database.Query<DuesRequest>(IdentityLock.Checks(node.Id, node.Path, []), cancellation)
            );
        }

        return [.. found.Where(it => DuesRequests.MayDecide(rights, it)).DistinctBy(static it => it.Id)];
    }

    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        (await parts.Read(cancellation)).IsOn(OptionalPart.Dues)
            ? []
            : (await For(officer, cancellation)).Select(static it => new WorkItem(
                WorkItemKind.Identity,
                it.Id,
                null,
                it.At,
                null
            )
            {
                Name = new WorkItemName(it.Name ?? "", it.Member),
            });
}
