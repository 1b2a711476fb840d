namespace Modules.Services;

internal sealed class StintAuditSource : IFeature, IAuditSource
{
    public Sql Listed(string member) =>
        $"""
            a.action = 'volunteering.stints.look'
            and a.subject in (select host from stint where member = {member} and at <= a.at)
            """;
}
