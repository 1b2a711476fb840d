namespace Modules.Supervision;

/// <summary>Measures that are due soon or overdue.</summary>
[PartOf(OptionalPart.Assessment)]
internal sealed class TaskNoticeSource(TaskReminders tasks) : IFeature, INoticeSource
{
    public Sql Sign(NoticeRequest request) =>
        Sql.AnyRow($"task_reminder where member = {request.Member} and at > {request.Since}");

    public async Task<IEnumerable<NoticeView>> Read(NoticeRequest request, CancellationToken cancellation)
    {
        var reminders = await tasks.GetAll(request.Member, request.Since, cancellation);
        return reminders.Select(static reminder => new NoticeView(
            reminder.Kind == TaskReminder.Soon ? NoticeKind.TaskSoon
                : reminder.Kind == TaskReminder.Overdue ? NoticeKind.TaskOverdue
                : NoticeKind.TaskAbove,
            $"{reminder.Book}/{reminder.Measure}/{reminder.At.ToUnixTimeMilliseconds()}",
            "",
            reminder.NodeName,
            reminder.At
        )
        {
            Title = reminder.Title,
        });
    }
}
