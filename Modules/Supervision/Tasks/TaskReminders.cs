using Platform.Storage.Queries;

namespace Modules.Supervision;

/// <summary>A reminder that a person got.</summary>
[method: ExplicitConstructor]
internal sealed record TaskNotice(
    string Book,
    string Measure,
    string Title,
    string NodeName,
    TaskReminder Kind,
    DateTimeOffset At
);

/// <summary>
/// Each measure names when its next reminder is due, so the clock reads only those. Phones hear of them with the
/// morning's digest.
/// </summary>
[PartOf(OptionalPart.Assessment)]
internal sealed class TaskReminders(
    CommandRunner commands,
    HubDatabase database,
    TaskQueries tasks,
    PostHolders holders,
    WorkingDays workingDays,
    HubCalendar calendar
) : IFeature, IJob
{
    private const int AboveDays = 10;

    public JobInfo Info { get; } = new("task-reminders", "提醒任务期限", "Send task reminders");

    /// <summary>When the reminder that follows this one is due; null after the last.</summary>
    public DateTimeOffset? After(TaskReminder last, DateOnly deadline) =>
        last switch
        {
            TaskReminder.None => calendar.At(deadline.AddDays(-TaskQueries.SoonDays), TimeOnly.MinValue),
            TaskReminder.Soon => calendar.At(deadline.AddDays(1), TimeOnly.MinValue),
            TaskReminder.Overdue => workingDays.EndOf(calendar.At(deadline, TimeOnly.MinValue), AboveDays),
            _ => null,
        };

    public Task<IReadOnlyList<TaskNotice>> GetAll(
        string member,
        DateTimeOffset since,
        CancellationToken cancellation = default
    ) =>
        database.Query<TaskNotice>(
            $"""
            select m.book, r.measure, m.title, n.name as node_name, r.kind, r.at from task_reminder r
                join task_measure m on m.id = r.measure join node n on n.id = m.node
            where r.member = {member} and r.at > {since} order by r.at desc, r.measure limit {Paging.Default}
            """,
            cancellation
        );

    public async Task RecountDeadlines()
    {
        Sql overdue = $"reminded = {TaskReminder.Overdue} and remind_at is not null";
        foreach (
            var deadline in await database.Query<DateOnly>(
                $"select distinct deadline from task_measure where {overdue}"
            )
        )
        {
            var next = After(TaskReminder.Overdue, deadline);
            await database.Execute(
                $"update task_measure set remind_at = {next} where {overdue} and deadline = {deadline} and remind_at < {next}"
            );
        }
    }

    public Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation) => SendDue(now);

    internal async Task SendDue(DateTimeOffset now)
    {
        Sql first = $"select id from task_measure where remind_at <= {now} order by remind_at limit {Paging.Max}";
        var due = await tasks.Measures($"m.id in ({first})");
        if (due.Length > 0)
        {
            var held = await holders.Get(due.SelectMany(static it => new[] { it.Path, it.BookPath }));
            await JobTurn.All(due.Zip(await tasks.Evidence(due)), it =>
                commands.Run(Remind(it.First, it.Second.Share == TaskProgress.Whole, held, now))
            );
        }
    }

    private Changes Remind(Measure it, bool proven, Holders held, DateTimeOffset now)
    {
        var kind = it.Reminded == TaskReminder.None && tasks.DueOf(it) <= now ? TaskReminder.Overdue : it.Reminded + 1;
        // What was proven by its deadline stays done, whatever a ratio does afterwards.
        var closes = proven && kind != TaskReminder.Soon;
        var changes = Oversight
            .Notify([it.BookNode, it.Node])
            .Must(
                $"""
                update task_measure set reminded = {kind}, remind_at = {(closes ? null : After(kind, it.Deadline))},
                    state = {(closes ? MeasureState.Done : it.State)}
                where id = {it.Id} and version = {it.Version} and remind_at = {it.RemindAt}
                """
            );
        var told = proven
            ? []
            : kind switch
            {
                TaskReminder.Soon => held.At(it.Path, it.Role),
                TaskReminder.Overdue => held.At(it.Path, it.Role).Concat(held.At(it.BookPath, it.BookRole)),
                _ => held.Above(it.BookPath),
            };
        foreach (var member in told.Distinct())
        {
            changes
                .May(new Notification(member, Urgency.Digest, now, TaskNoticeTarget.Kind).Line)
                .Push(member, Oversight.Notice, it.Node)
                .May(
                    $"insert into task_reminder (member, measure, kind, deadline, at) values ({member}, {it.Id}, {kind}, {it.Deadline}, {now}) on conflict do nothing"
                );
        }

        return changes;
    }
}
