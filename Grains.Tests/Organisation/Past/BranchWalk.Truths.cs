using Modules.Supervision;
using Platform.Organisation;
using Platform.Storage;

namespace Grains.Tests.Organisation;

/// <summary>What has to hold after any step.</summary>
internal sealed partial class BranchWalk
{
    private readonly List<(DateTimeOffset At, IReadOnlyList<(string Member, string Place)> People)> _past = [];

    public async Task<List<string>> Faults()
    {
        await Dues.Get<DutyUpdater>().Settle(_branches[0].Id);
        return [.. await LedgerCheck.FaultsAsync(hub.Database), .. await FaultsOfToday(), .. await FaultsOfThePast()];
    }

    private Task<IReadOnlyList<string>> FaultsOfToday() =>
        hub.Database.Query<string>(
            $"""
            with own as ({Nodes}), people as (select * from member
                where id in ({RosterAsItWas.EverOn($"select id from own")})),
                listed as (select * from people where node <> 'x-outside')
            select 'listed twice: ' || joined_on from listed where joined_on is not null group by joined_on having count(*) > 1
            union all select 'brought back: ' || m.joined_on from listed m join people gone on gone.joined_on = m.joined_on
                join roster_change c on c.member = gone.id where c.kind in ('End', 'Merge') and c.state = 'Done'
            union all select 'has no running home: ' || m.id from people m where 1 <> (select count(*) from membership s
                join node n on n.id = s.node where s.member = m.id and s.node = m.node and s.until is null and n.dissolved_at is null)
            union all select 'founded again: ' || name from node where id in (select id from own) and kind = 'Branch'
                group by name having count(*) > 1
            union all select 'meets although it has ended: ' || n.name from gathering g join node n on n.id = g.node
                where g.state = 'Open' and n.dissolved_at is not null
            union all select 'counts although it is void: ' || g.id from gathering g join held h on h.gathering = g.id where g.voided = 1
            union all select 'points of a void meeting: ' || g.id from gathering g join ledger l on l.source like g.id || '%'
                where g.voided = 1 and l.member in (select id from listed) and not exists (
                    select 1 from award_due d where d.member = l.member and d.source = l.source)
                group by g.id, l.member having sum(l.points) <> 0
            union all select 'points below nothing: ' || member from ledger group by member having sum(points) < 0
            union all select 'receipts differ from paid months: ' || m.joined_on from people m where
                (select coalesce(sum(fen), 0) from dues_receipt where member = m.id and voided_at is null)
                <> (select coalesce(sum(paid), 0) from dues_month where member = m.id)
            union all select 'owes an ended branch: ' || d.member from dues_month d join node n on n.id = d.node
                where d.receipt is null and n.dissolved_at is not null
            """
        );

    /// <summary>An earlier day reads as it was then, except for the people about whom something has been put right since.</summary>
    private async Task<IEnumerable<string>> FaultsOfThePast()
    {
        Sql place = $"select m.id, m.node || ' ' || m.category from";
        _past.Add(
            (
                hub.Clock.GetUtcNow(),
                await hub.Database.Query<(string, string)>($"{place} member m where m.node in ({Nodes})")
            )
        );
        var (at, was) = Any(_past);
        var corrected = await hub.Database.Query<string>(
            $"""
            select member from roster_change where changed_at > {at}
                and (state = 'Undone' or kind in ('Remove', 'Merge') or (kind = 'Place' and reason <> ''))
            """
        );
        var reads = await hub.Database.Query<(string Member, string Place)>(
            $"{place} ({RosterAsItWas.OnRoster(Nodes, at)}) m where m.assumed = 0"
        );
        return was.Except(reads)
            .Concat(reads.Except(was))
            .Where(it => !corrected.Contains(it.Member))
            .Select(it => $"{at:O} reads otherwise: {it}");
    }
}
