using Microsoft.Extensions.Options;
using Storage;

namespace Grains.Cases;

/// <summary>
/// Tells one officer of a consultation that has waited for longer than the limit: who has it in hand, or else the first of the
/// desk. All others read of it in the morning, with whatever else waits for them.
/// </summary>
public sealed class LateConsultations(
    HubDatabase database,
    ConsultationQueries consultations,
    IOptions<ConsultationOptions> options
) : IFeature, IDueSource
{
    private static readonly TimeSpan Every = TimeSpan.FromMinutes(1);

    /// <summary>What became late while the hub was down is told later, unless it would have lapsed.</summary>
    private static readonly TimeSpan Back = TimeSpan.FromDays(3);
    private DateTimeOffset? _until;

    public async Task Wake(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        if (now - _until < Every)
        {
            return;
        }

        var limit = options.Value.FirstReplyLimit;
        foreach (var it in await consultations.Waiting((_until ?? now - Back) - limit, now - limit, cancellation))
        {
            var officers = (await consultations.Parties(it, now, cancellation)).Officers.ToList();
            if ((officers.Find(officer => officer.Member == it.Officer) ?? officers.FirstOrDefault()) is not { } charge)
            {
                continue;
            }

            var at = it.WaitingSince!.Value + limit;
            var line = $"{it.Id}/{at.ToUnixTimeMilliseconds()}";
            Sql members =
                $"select {charge.Member} as member from consultation where id = {it.Id} and waiting_since = {it.WaitingSince}";
            await database.Execute(InboxLines.Add(members, line, Urgency.Soon, it.Id, at), cancellation);
        }

        _until = now;
    }
}
