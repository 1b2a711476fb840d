namespace Modules.Services;

internal sealed class ProjectAuditSource : IFeature, IAuditSource
{
    public Sql Listed(string member) =>
        $"""
            a.action = 'project.look'
            and a.detail in (select project from project_place where member = {member} and at <= a.at)
            """;
}
