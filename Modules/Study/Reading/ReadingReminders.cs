namespace Modules.Study;

/// <param name="Minute">The minute of the day, from 0 to 1439. Absent: no reminder.</param>
internal sealed record SetReminder([Optional] int? Minute);

/// <summary>Reminds a member to read, once a day at the time they chose. Nobody else can set it.</summary>
[PartOf(OptionalPart.Study)]
internal sealed class ReadingReminders(
    CommandRunner commands,
    HubDatabase database,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, IJob
{
    internal const string Place = "reading";

    public JobInfo Info { get; } = new("reading-reminders", "发送学习提醒", "Send reading reminders");

    public async Task<Refusal?> Set(string member, SetReminder request)
    {
        var changes = new Changes()
            .May($"delete from reading_reminder where member = {member}")
            .May(InboxLines.Silence($"member = {member} and place = {Place}"));
        return await commands.Run(
            request.Minute switch
            {
                null => changes,
                < 0 or >= (int)TimeSpan.MinutesPerDay => CommonRefusals.Invalid,
                { } minute => changes.Must(
                    $"insert into reading_reminder (member, minute, next_at) values ({member}, {minute}, {Next(minute, clock.Now())})"
                ),
            },
            member
        );
    }

    public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        var due = await database.Query<int>(
            $"select distinct minute from reading_reminder where next_at <= {now}",
            cancellation
        );
        await JobTurn.Each(due, async minute =>
        {
            // The line is dated at the chosen time, so after an outage it lapses instead of ringing late.
            var next = Next(minute, now);
            var at = next.AddDays(-1);
            var line = $"{Place}/{at.ToUnixTimeMilliseconds()}";
            Sql members = $"""
                select r.member from reading_reminder r join member m on m.id = r.member
                where r.minute = {minute} and r.next_at <= {now} and m.node <> {OutsideTree.NoBranch}
                """;
            await commands.Run(
                new Changes()
                    .May(InboxLines.Add(members, line, Urgency.Chosen, Place, at))
                    .May($"update reading_reminder set next_at = {next} where minute = {minute} and next_at <= {now}")
            );
        });
    }

    private DateTimeOffset Next(int minute, DateTimeOffset after)
    {
        var today = calendar.At(calendar.DateOf(after), TimeOnly.MinValue.AddMinutes(minute));
        return today > after ? today : today.AddDays(1);
    }
}
