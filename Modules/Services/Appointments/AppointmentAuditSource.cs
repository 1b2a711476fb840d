namespace Modules.Services;

internal sealed class AppointmentAuditSource : IFeature, IAuditSource
{
    public Sql Listed(string member) =>
        $"""
            a.action = 'rota.look'
            and a.detail in (select duty from appointment where member = {member} and at <= a.at)
            """;
}
