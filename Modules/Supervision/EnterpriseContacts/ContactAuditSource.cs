namespace Modules.Supervision;

internal sealed class ContactAuditSource : IFeature, IAuditSource
{
    public Sql ActorName => $"select name from enterprise_contact where id = a.actor";
}
