namespace Platform.Organisation;

/// <summary>工会, 共青团, 妇联. The names are stored; never rename one.</summary>
public enum MassKind
{
    Union,
    Youth,
    Women,
}

/// <summary>Records a founding. Without <paramref name="FoundedOn"/> it withdraws one that was entered by mistake.</summary>
public sealed record SetMassOrganisation(string? RequestId, MassKind? Kind, [Optional] DateOnly? FoundedOn);

[method: ExplicitConstructor]
public sealed record MassOrganisation(MassKind Kind, DateOnly FoundedOn);

/// <summary>The unions, youth leagues and women's federations of enterprises, which can come before a branch.</summary>
public sealed class MassOrganisations(
    CommandRunner commands,
    HubDatabase database,
    EnterpriseRegistry registry,
    HubCalendar calendar
) : IFeature
{
    private static readonly DateOnly Earliest = new(1921, 1, 1);

    public Task<Refusal?> Set(Actor actor, string id, SetMassOrganisation request) =>
        commands.Run(actor.Member, request.RequestId, $"mass {id} {request.Kind} {request.FoundedOn:O}", async now =>
        {
            if (
                await registry.One(id) is not { } enterprise
                || Rights.AuthorizePersonnel(actor, enterprise.NodePath) is not null
            )
            {
                return CommonRefusals.NotFound;
            }

            var changes = new Changes()
                .Audit(EnterpriseActions.Mass, id, $"{request.Kind} {request.FoundedOn:O}")
                .NotifyPage(enterprise.Node, "coverage", id);
            return enterprise.State != EnterpriseState.Active ? EnterpriseRefusals.Ended
                : request.Kind is not { } kind
                || !Enum.IsDefined(kind)
                || request.FoundedOn < Earliest
                || request.FoundedOn > calendar.DateOf(now)
                    ? EnterpriseRefusals.MassFounded
                : request.FoundedOn is not { } day
                    ? changes.May($"delete from mass_organisation where enterprise = {id} and kind = {kind}")
                : (await GetAll(id)).Any(it => it.Kind == kind) ? EnterpriseRefusals.MassEntered
                : changes.Must(Founded(id, kind, day, actor.Member, now));
        });

    public Task<IReadOnlyList<MassOrganisation>> GetAll(string enterprise, CancellationToken cancellation = default) =>
        database.Query<MassOrganisation>(
            $"select kind, founded_on from mass_organisation where enterprise = {enterprise} order by founded_on, kind",
            cancellation
        );

    public static Sql Founded(string enterprise, MassKind kind, DateOnly day, string actorId, DateTimeOffset at) =>
        $"insert into mass_organisation (enterprise, kind, founded_on, entered_by, at) values ({enterprise}, {kind}, {day}, {actorId}, {at})";
}
