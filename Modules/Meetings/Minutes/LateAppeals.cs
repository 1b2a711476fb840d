using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>An appeal that nobody has decided within three working days goes to the level above.</summary>
public sealed class LateAppeals(
    HubDatabase database,
    OfficeService offices,
    WorkingDays workingDays,
    IThreadSource threads
) : IFeature, IJob
{
    public const int Days = 3;

    public static readonly Actor Hub = new("hub", "", Category.Guest, Relation.Unknown, "", "", []);

    public JobInfo Info { get; } = new("late-appeals", "上报超时未办的申诉", "Escalate overdue appeals");

    public DateTimeOffset DueAt(DateTimeOffset appealed) => workingDays.EndOf(appealed, Days);

    public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        var waiting = await database.Query<(string Gathering, long Seq, string Member, DateTimeOffset At, string Path)>(
            $"""
            select a.gathering, a.seq, a.member, a.at, coalesce(g.node_path, n.path)
            from appeal a left join gathering g on g.id = a.gathering
                left join node n on n.id = ({threads.TopicNode($"a.gathering")})
            where a.restored is null and a.escalated = 0 and a.at < {now.AddDays(-Days)}
                and coalesce(g.node_path, n.path) like '/%/%/'
            """,
            cancellation
        );
        await JobTurn.Each(waiting.Where(it => DueAt(it.At) <= now), async appeal =>
        {
            RoomCommand[] escalate = [new EscalateAppeal(Hub, appeal.Seq)];
            await (
                RoomId.IsTopic(appeal.Gathering)
                    ? grains.GetGrain<IReflectionsGrain>(appeal.Gathering).Submit(node: "", escalate)
                    : grains.GetGrain<IGatheringGrain>(appeal.Gathering).Submit(node: "", escalate)
            );
            var line = NodePaths.Upwards(appeal.Path);
            foreach (
                var officer in KeeperLine.Nearest(
                    line,
                    true,
                    await offices.Keepers([.. line], now, cancellation),
                    appeal.Member
                )
            )
            {
                grains.Notify(officer, new Notice(NoticeKinds.Moderation, appeal.Gathering));
            }
        });
    }
}
