namespace Modules.Supervision;

/// <summary>A branch's list of members who were not seen.</summary>
internal sealed class UnseenLists(DutyUpdater books, UnseenQueries queries, UnseenService service, TimeProvider clock)
    : IWebFeature
{
    public async Task<UnseenView> Read(Acting acting, NodeRow node)
    {
        await books.Settle(node.Id);
        var (lines, absent) = (
            await queries.GetAll(node.Id, clock.Now()),
            await queries.Absent([node.Id], clock.Now())
        );
        var leaves = await queries.Leaves(node.Id, clock.Now());
        return new UnseenView(
            node.Name,
            [.. lines],
            [.. absent],
            await service.Policy(node.Id),
            Rights.LeadsDesk(acting, node.Id)
        )
        {
            Leaves = [.. leaves],
        };
    }
}
