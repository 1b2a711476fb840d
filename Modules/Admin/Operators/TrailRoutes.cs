using Platform.Storage.Audit;

namespace Modules.Admin;

/// <summary>审计, for the operator with that duty.</summary>
[Tags("Admin")]
internal sealed class TrailRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        var audit = api.MapAdmin(Duty.Audit);
        audit.MapLazyGet(
            "/audit",
            static async (
                AuditTrail trail,
                AuditExport export,
                CancellationToken cancellation,
                long? before = null,
                bool operators = false
            ) =>
                Answers.Ok(
                    new TrailView(await trail.Before(before, operators, cancellation), await export.Sinks(cancellation))
                )
        );
        audit.MapLazyPost("/audit/verify", static async (HubDatabase database, CancellationToken cancellation) =>
            Answers.Ok(await new AuditVerifier(database).RunAsync(cancellation: cancellation))
        );
    }
}

/// <summary>A page of the audit, newest first, and how far its copies are.</summary>
internal sealed record TrailView(TrailEntry[] Entries, AuditSink[] Sinks);
