namespace Modules.Supervision;

/// <summary>Reminders of a task book's measures.</summary>
[PartOf(OptionalPart.Assessment)]
internal sealed class TaskNoticeTarget : IFeature, INoticeTarget
{
    internal const string Kind = "measure";

    public IEnumerable<NoticeCondition> Conditions => [new(Kind, static _ => MeasureIsOpen)];

    private static Sql MeasureIsOpen =>
        $"""
            {OfficeConditions.HoldsPost} and exists (select 1 from task_reminder r
                join task_measure m on m.id = r.measure
                where r.member = i.member and m.state = 'Open' and m.deadline = r.deadline and r.at = i.at)
            """;
}
