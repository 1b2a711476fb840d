using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>
/// An hour before a planned gathering opens, everybody who is invited and has not asked to be excused gets a reminder
/// in the inbox. When it opens, the summons replaces the reminder. If it was planned at shorter notice, they get it at once.
/// </summary>
internal sealed class MeetingReminders(HubDatabase database) : IFeature, IJob
{
    public static readonly TimeSpan Ahead = TimeSpan.FromHours(1);

    /// <summary>
    /// Spares the database what it holds: after a restart the same lines are written once more, and stay as they are.
    /// </summary>
    private readonly HashSet<(string Id, DateTimeOffset OpensAt)> _told = [];

    public JobInfo Info { get; } = new("meeting-reminders", "发送会前提醒", "Send meeting reminders");

    public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        var near = await database.Query<GatheringData>(
            $"select * from gathering where state = {GatheringState.Planned} and opens_at > {now} and opens_at <= {now + Ahead}",
            cancellation
        );
        _told.IntersectWith(near.Select(static row => (row.Id, row.OpensAt)));
        await JobTurn.Each(
            near.Where(row => !_told.Contains((row.Id, row.OpensAt))).Select(static row => row.Info),
            async info =>
            {
                var at = info.OpensAt - Ahead is var due && due > info.SummonedAt ? due : info.SummonedAt;
                var line = $"{info.Id}/{at.ToUnixTimeMilliseconds()}";
                Sql members = $"""
                    select distinct w.member from ({Rosters.Invited(info)}) w
                    where not exists (select 1 from excuse e where e.gathering = {info.Id} and e.member = w.member
                        and e.reason <> '')
                        and not exists (select 1 from inbox i where i.member = w.member and i.place = {info.Id}
                            and i.urgency = {Urgency.Meeting} and i.at > {at})
                    """;
                await database.Execute(InboxLines.Add(members, line, Urgency.Meeting, info.Id, at), cancellation);
                _told.Add((info.Id, info.OpensAt));
            }
        );
    }
}
