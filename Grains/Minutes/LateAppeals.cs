using Grains.Clock;
using Grains.Gateways;
using Grains.Gatherings;
using Grains.Offices;
using Grains.Rules;
using Grains.Time;
using Storage;

namespace Grains.Minutes;

/// <summary>An appeal that nobody has decided within three working days goes to the level above.</summary>
public sealed class LateAppeals(HubDatabase database, OfficeService offices, WorkingDays workingDays) : IFeature, IDueSource
{
    private const int Days = 3;

    private static readonly Actor Hub = new("hub", "", Category.Guest, Relation.Unknown, "", "", []);


    public DateTimeOffset DueAt(DateTimeOffset appealed) => workingDays.EndOf(appealed, Days);

    public async Task Wake(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        var waiting = await database.Query<(string Gathering, long Seq, string Member, DateTimeOffset At, string Path)>($"""
            select a.gathering, a.seq, a.member, a.at, g.node_path from appeal a join gathering g on g.id = a.gathering
            where a.restored is null and a.escalated = 0 and a.at < {now.AddDays(-Days)} and g.node_path like '/%/%/'
            """, cancellation);
        foreach (var appeal in waiting.Where(it => DueAt(it.At) <= now))
        {
            await grains.GetGrain<IGatheringGrain>(appeal.Gathering).Submit(node: "", [new EscalateAppeal(Hub, appeal.Seq)]);
            var line = KeeperLine.Of(appeal.Path);
            foreach (var officer in KeeperLine.Nearest(line, true, await offices.Keepers([.. line], now, cancellation), appeal.Member))
            {
                grains.Tell(officer, new Notice(NoticeKinds.Moderation, appeal.Gathering));
            }
        }
    }
}
