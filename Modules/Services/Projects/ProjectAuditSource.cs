using Platform.Storage;

namespace Modules.Services;

public sealed class ProjectAuditSource : IFeature, IAuditSource
{
    public Sql Listed(string member) =>
        $"""
            a.action = 'project.look'
            and a.detail in (select project from project_place where member = {member} and at <= a.at)
            """;
}
