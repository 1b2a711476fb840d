using Grains.Registry;
using Grains.Study;
using Grains.Supervision;
using Storage;

namespace Grains.Core;

/// <summary>Counts again the deadlines that only stand on desks. A clock that acts on a deadline recounts it itself.</summary>
public sealed class DeskDeadlines(HubDatabase database, ContactPolicies contacts, WorkingDays days) : IFeature, IDueSource
{
    public Task Wake(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation) => Task.CompletedTask;

    public async Task RecountDeadlines()
    {
        Sql failed = $"coalesce((select max(s.at) from finding_step s where s.finding = finding.id and s.step = 'Fail'), at)";
        (StoredDeadline Deadline, int Days)[] all =
        [
            (new($"finding", $"due_at", $"since", $"state = 'Planning'"), FindingRules.PlanDays),
            (new($"finding", $"due_at", $"since", $"state in ('Agreeing', 'Deciding')"), FindingRules.AnswerDays),
            (new($"finding", $"due_at", $"since - 1", $"state = 'Reauditing'"), FindingRules.ReauditDays),
            (new($"finding", $"disputable_until", failed, $"closed_at is null"), FindingRules.DisputeDays),
            (new($"correction", $"due_at", $"filed_at", $"state = 'Open'"), CorrectionService.FigureDays),
            (new($"result", $"due_at", $"at", $"state = 'Waiting'"), ResultService.ConfirmDays),
            (new($"file_objection", $"due_at", $"at", $"answered_at is null"), SecretaryFileService.AnswerDays),
            (new($"selection_dispute", $"due_at", $"at", $"answered_at is null") { Key = $"application || part" }, Candidates.DisputeDays),
            // Only until the first edit is it known when an article was sent in.
            (new($"study_item", $"due_at", $"edited_at", $"stage = 'Review' and revision = 1"), StudyRules.AnswerDays),
        ];
        foreach (var (deadline, count) in all)
        {
            await deadline.Recount(database, days, count);
        }

        await new StoredDeadline($"contract_filing", $"due_at", $"at", $"state = 'Open'")
            .Recount(database, days, async at => (await contacts.At(at)).AnswerDays);
    }
}
