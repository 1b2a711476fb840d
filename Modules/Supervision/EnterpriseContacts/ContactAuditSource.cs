using Platform.Storage;

namespace Modules.Supervision;

public sealed class ContactAuditSource : IFeature, IAuditSource
{
    public Sql ActorName => $"select name from enterprise_contact where id = a.actor";
}
