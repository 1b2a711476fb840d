using Platform.Storage;

namespace Modules.Services;

public sealed class AgencyAuditSource : IFeature, IAuditSource
{
    public Sql ActorName => $"select name from agency_contact where id = a.actor";

    public Sql ViewerName => ActorName;
}
