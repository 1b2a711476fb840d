using Microsoft.Extensions.Options;

namespace Modules.Cases;

/// <summary>
/// Tells one officer of a consultation that has waited for longer than the limit: who has it in hand, or else the first of the
/// desk. All others read of it in the morning, with whatever else waits for them.
/// </summary>
internal sealed class LateConsultations(
    HubDatabase database,
    ConsultationQueries consultations,
    IOptions<ConsultationOptions> options
) : IFeature, IJob
{
    /// <summary>What became late while the hub was down is told later, unless it would have lapsed.</summary>
    private static readonly TimeSpan Back = TimeSpan.FromDays(3);
    private DateTimeOffset? _until;

    public JobInfo Info { get; } =
        new("consultation-reminders", "提醒答复超时咨询", "Remind officers of unanswered consultations")
        {
            Every = TimeSpan.FromMinutes(1),
        };

    public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        var limit = options.Value.FirstReplyLimit;
        var due = await consultations.Waiting((_until ?? now - Back) - limit, now - limit, cancellation);
        var isComplete = await JobTurn.Each(due, async it =>
        {
            var officers = (await consultations.Parties(it, now, cancellation)).Officers.ToList();
            if ((officers.Find(officer => officer.Member == it.Officer) ?? officers.FirstOrDefault()) is not { } charge)
            {
                return;
            }

            var at = it.WaitingSince!.Value + limit;
            var line = $"{it.Id}/{at.ToUnixTimeMilliseconds()}";
            Sql members =
                $"select {charge.Member} as member from consultation where id = {it.Id} and waiting_since = {it.WaitingSince}";
            await database.Execute(InboxLines.Add(members, line, Urgency.Soon, it.Id, at), cancellation);
        });

        _until = isComplete ? now : _until;
    }
}
