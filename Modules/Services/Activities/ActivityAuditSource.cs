namespace Modules.Services;

internal sealed class ActivityAuditSource : IFeature, IAuditSource
{
    public Sql Listed(string member) =>
        $"""
            a.action = 'activity.look'
            and a.detail in (select activity from activity_place where member = {member} and at <= a.at)
            """;
}
