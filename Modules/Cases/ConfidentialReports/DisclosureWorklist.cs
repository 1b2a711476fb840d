namespace Modules.Cases;

/// <summary>What 工作台 says to a 纪检委员 before they unlock: how many matters wait, and not what they are.</summary>
internal sealed class DisclosureWorklist(HubDatabase database, DisclosureRounds rounds, HubCalendar calendar)
    : IFeature,
        IWorklistSource
{
    public async Task<IEnumerable<WorkItem>> GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var desks = DesksOf(officer);
        if (desks is [])
        {
            return [];
        }

        var reports = await Reports(officer, now, cancellation);
        // Without a key, reports about the organisations below pass this desk by.
        var keyless = await database.Query<(string Node, DateTimeOffset Since)>(
            $"""
            select o.node, o.since from office o
            where o.member = {officer.Member} and o.node in {desks} and {DeskFinder.Inspects}
                and {DeskFinder.Runs(now)}
                and not exists (select 1 from disclosure_reader r where r.member = o.member)
                and exists (select 1 from node n where n.parent = o.node and n.dissolved_at is null)
            """,
            cancellation
        );
        return
        [
            .. reports.Select(it => new WorkItem(
                WorkItemKind.Sealed,
                it.Node,
                null,
                null,
                it.Due is { } due ? Start(due.AddDays(1)) : null
            )),
            .. keyless.Select(static it => new WorkItem(WorkItemKind.Passphrase, it.Node, null, it.Since, null)),
        ];
    }

    /// <summary>
    /// How many have something that nobody has opened. The notice is worked out each time: a line of the inbox would
    /// keep the hour, and a push would show it to a provider.
    /// </summary>
    public async Task<int> Unread(Actor officer, DateTimeOffset now, CancellationToken cancellation) =>
        DesksOf(officer) is [] ? 0 : (await Reports(officer, now, cancellation)).Count(static it => it.Unread);

    private static string[] DesksOf(Actor officer) =>
        [.. officer.TrustedOffices.Where(static it => Rights.Inspects(it.Role)).Select(static it => it.Node)];

    private async Task<IReadOnlyList<Row>> Reports(Actor officer, DateTimeOffset now, CancellationToken cancellation)
    {
        await rounds.CatchUp();
        // Who has changed branch may be barred now, and only unlocking can tell. The desk above hears of what is late or has lost its readers.
        return await database.Query<Row>(
            $"""
            select k.node, d.unread, d.due from disclosure_key k join disclosure d on d.id = k.disclosure
            where k.member = {officer.Member} and k.node in {DesksOf(officer)} and d.arrived = 1
                and {BranchOfGroup.IdOf($"k.home")} = {officer.Branch.Id}
                and (d.unread = 1 or d.due is not null or d.destroy_on is null)
                and (k.node = d.desk or d.due < {calendar.DateOf(now)} or not exists (
                    select 1 from disclosure_key h join office o on o.member = h.member and o.node = h.node
                        join member m on m.id = h.member
                            and {BranchOfGroup.IdOf($"m.node")} = {BranchOfGroup.IdOf($"h.home")}
                    where h.disclosure = d.id and h.node = d.desk and {DeskFinder.Inspects}
                    and {DeskFinder.Runs(now)} and not {LeaverRows.IsPaused($"o.member")}))
            """,
            cancellation
        );
    }

    private DateTimeOffset Start(DateOnly day) => calendar.At(day, TimeOnly.MinValue);

    [method: ExplicitConstructor]
    private sealed record Row(string Node, bool Unread, DateOnly? Due);
}
