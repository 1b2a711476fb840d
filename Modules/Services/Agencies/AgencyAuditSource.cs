namespace Modules.Services;

internal sealed class AgencyAuditSource : IFeature, IAuditSource
{
    public Sql ActorName => $"select name from agency_contact where id = a.actor";

    public Sql ActorNameShownToSubject => ActorName;
}
