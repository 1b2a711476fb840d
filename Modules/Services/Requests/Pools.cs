namespace Modules.Services;

/// <summary>So many people have asked for the same service that its agency might come and explain it once. It has no names.</summary>
[method: ExplicitConstructor]
internal sealed record Pool(string Service, string ServiceName, string AgencyName, string Node, int People);

/// <summary>
/// Counts equal requests under the committee whose directory lists the service, and proposes a gathering to it.
/// </summary>
[PartOf(OptionalPart.Services)]
internal sealed class Pools(CommandRunner commands, HubDatabase database, HubCalendar calendar, TimeProvider clock)
    : IFeature,
        IWorklistSource
{
    /// <summary>Different people within <see cref="Days"/> calendar days, today included.</summary>
    public const int From = 5;
    private const int Days = 30;

    /// <summary>Counting ends here, however many requests there are. The client says 99+.</summary>
    private const int Max = 100;

    public Task<IReadOnlyList<Pool>> GetAll(Actor officer, CancellationToken cancellation = default) =>
        database.Query<Pool>(
            $"""
            select service, service_name, agency_name, node, people from (
                select s.id as service, s.name as service_name, a.name as agency_name, a.node, a.position,
                {People($"coalesce(s.pooled_at, 0)")} as people
                from agency a join agency_service s on s.agency = a.id
                where a.node in {AgencyDirectory.KeptBy(officer)} and a.kind <> {AgencyKind.Unit}
                and a.removed_at is null and s.removed_at is null) counted
            where people >= {From} order by position, service
            """,
            cancellation
        );

    /// <summary>The gathering is called, or is not wanted. It takes five new people to propose it again.</summary>
    public Task<Refusal?> Settle(Actor actor, string service, string? request) =>
        commands.Run(actor.Member, request, $"pool {service}", async now =>
            (await GetAll(actor)).FirstOrDefault(it => it.Service == service) is not { } pool
                ? CommonRefusals.NotFound
                : new Changes()
                    .Must($"update agency_service set pooled_at = {now} where id = {service}")
                    .Audit(AgencyActions.Pool, pool.Node, service)
                    .NotifyWorklist(pool.Node)
        );

    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        AgencyDirectory.KeptBy(officer) is []
            ? []
            : (await GetAll(officer, cancellation)).Select(static it => new WorkItem(
                WorkItemKind.Pool,
                it.Service,
                it.AgencyName,
                null,
                null
            )
            {
                Quiet = true,
            });

    /// <summary>
    /// How many different people have lately asked for the service <c>s</c>, after a moment, and not withdrawn.
    /// </summary>
    internal Sql People(Sql after) =>
        $"""
            (select count(*) from (
                select distinct coalesce(r.visitor, c.filer) from service_request r join case_file c on c.id = r.file
                where r.service = s.id
                and r.filed_at >= {calendar.At(calendar.DateOf(clock.Now()).AddDays(1 - Days), TimeOnly.MinValue)}
                    and r.filed_at > {after} and coalesce(c.ending, '') <> 'Withdrawn' limit {Max}) people)
            """;
}
