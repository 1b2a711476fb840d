namespace Modules.Supervision;

/// <summary>The deadlines of an audit's findings.</summary>
internal sealed class FindingDeadlines(HubDatabase database) : IFeature, IWorklistDeadlines
{
    public async Task Recount(WorkingDays calendar)
    {
        Sql failed =
            $"coalesce((select max(s.at) from finding_step s where s.finding = finding.id and s.step = 'Fail'), at)";
        (StoredDeadline Deadline, int Days)[] all =
        [
            (new($"finding", $"due_at", $"since", $"state = 'Planning'"), FindingRules.PlanDays),
            (new($"finding", $"due_at", $"since", $"state in ('Agreeing', 'Deciding')"), FindingRules.AnswerDays),
            (new($"finding", $"due_at", $"since - 1", $"state = 'Reauditing'"), FindingRules.ReauditDays),
            (new($"finding", $"disputable_until", failed, $"closed_at is null"), FindingRules.DisputeDays),
        ];
        foreach (var (deadline, days) in all)
        {
            await deadline.Recount(database, calendar, days);
        }
    }
}
