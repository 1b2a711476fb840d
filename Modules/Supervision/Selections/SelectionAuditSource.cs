namespace Modules.Supervision;

internal sealed class SelectionAuditSource : IFeature, IAuditSource
{
    public Sql SubjectName => $"select title from selection where id = a.subject";

    public Sql Listed(string member) =>
        $"""
            exists (select 1 from selection_application c
                where c.member = {member} and c.selection = a.subject and c.at <= a.at)
            """;
}
