using Platform.Organisation;

namespace Platform.Notifications;

/// <summary>Officers' morning digest, and alarms about the channels.</summary>
public sealed class OfficerNoticeTarget : IFeature, INoticeTarget
{
    public IEnumerable<NoticeCondition> Conditions =>
        [new(MorningDigest.Place, static _ => OfficeConditions.HoldsPost), new("webhook", static _ => WebhookIsPaused)];

    public string? Link(string place, string line, Urgency urgency) =>
        place switch
        {
            MorningDigest.Place => MorningDigest.Path,
            Alarm.Place => Alarm.Path,
            _ => null,
        };

    private static Sql WebhookIsPaused => $"exists (select 1 from webhook w where w.paused_at is not null)";
}
