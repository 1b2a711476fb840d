using System.Text.Json;
using Platform.Storage.Queries;

namespace Modules.Supervision;

[method: ExplicitConstructor]
internal sealed record NamedNode(string Id, string Name);

/// <summary>The versions of the criteria, the latest first.</summary>
/// <param name="Figures">What a criterion can be measured by.</param>
/// <param name="Named">On the sector line: whom the latest version names, of the organisations in <paramref name="Attached"/>.</param>
internal sealed record SchemesView(
    Scheme[] Versions,
    string Running,
    bool MayChange,
    Definition[] Figures,
    string[] Named,
    IReadOnlyList<NamedNode> Attached
);

/// <summary>
/// The criteria as a policy: one for the territorial line, and one for each office on the sector line that wants its
/// own.
/// </summary>
internal sealed class Schemes(
    CommandRunner commands,
    HubDatabase database,
    Oversight oversight,
    IEnumerable<IFigures> figures,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    /// <summary>Stands where the others have the node of their office.</summary>
    public const string Territorial = "";
    private const int MaxAttached = 2_000;

    public Period Running => Period.From(Cycle.HalfYear, calendar.DateOf(clock.Now()));

    /// <summary>Null where an office on the sector line had no criteria then.</summary>
    public async Task<Scheme?> Find(string sector, Period period) =>
        (await Versions(sector)).FirstOrDefault(it => string.CompareOrdinal(it.Since, period.Id) <= 0);

    public async Task<SchemesView?> Read(Actor actor, string sector)
    {
        var office = sector == Territorial ? null : await oversight.Open(actor, sector);
        if (sector == Territorial ? !actor.Offices.Any(it => Oversight.Reads(actor, it.Path)) : office is null)
        {
            return null;
        }

        var versions = await Versions(sector);
        return new SchemesView(
            versions,
            Running.Id,
            Validate(actor, office) is null,
            [.. figures.OrderBy(static feature => feature.Position).SelectMany(static it => it.Defines)],
            [
                .. await database.Query<string>(
                    $"select node from assessment_named where sector = {sector} and version = {versions.FirstOrDefault()?.Version ?? 0}"
                ),
            ],
            office is null
                ? []
                : await database.Query<NamedNode>(
                    $"select n.id, n.name {Attached(sector)} order by n.name, n.id limit {MaxAttached}"
                )
        );
    }

    public Task<Refusal?> Set(Actor actor, string sector, SetScheme request) =>
        commands.Run(actor.Member, request.RequestId, $"scheme {sector} {request.Version}", async now =>
        {
            var office = sector == Territorial ? null : await oversight.Open(actor, sector);
            if (
                (sector != Territorial && office is null ? CommonRefusals.NotFound : Validate(actor, office)) is
                { } forbidden
            )
            {
                return forbidden;
            }

            var (criteria, source) = (SchemeRules.Clean(request.Criteria), Texts.Required(() => request.Source));
            string[] named = office is null ? [] : [.. (request.Nodes ?? []).Distinct()];
            var refusal = SchemeRules.Validate(
                criteria,
                office is null ? SchemeRules.MaxTerritorial : SchemeRules.MaxSector,
                id => figures.Any(it => it.Defines.Any(known => known.Id == id))
            )
                ?? (office is null ? SchemeRules.ValidateStars(request.Stars) : await ValidateNamed(sector, named))
                ?? (source is null ? AssessmentRefusals.Text : null)
                ?? (
                    request.Version != ((await Versions(sector)).FirstOrDefault()?.Version ?? 0)
                        ? AssessmentRefusals.Second
                        : null
                );
            if (refusal is not null)
            {
                return refusal;
            }

            var scheme = new Scheme(
                request.Version + 1,
                (office is not null && request.Version == 0 ? Running : Running.Next).Id,
                source!,
                criteria,
                office is null ? request.Stars! : []
            );
            return new Changes()
                .Must(
                    $"""
                    insert into assessment_scheme (sector, version, since, body, source, set_by, at)
                    values ({sector}, {scheme.Version}, {scheme.Since}, {JsonSerializer.Serialize(scheme)},
                        {source}, {actor.Member}, {now}) on conflict do nothing
                    """
                )
                .Insert($"assessment_named (node, sector, version)", named, node =>
                    $"{node}, {sector}, {scheme.Version}"
                )
                .Audit(AssessmentActions.Criteria, office?.Id ?? "assessment-policy", $"version {scheme.Version}");
        });

    /// <summary>The organisations <c>n</c> below an office on the sector line, as the end of a statement.</summary>
    internal static Sql Attached(string sector) =>
        $"""
            from node n where {Oversight.IsAssessed} and n.id <> {sector} and n.id in (
                with recursive line (id) as (
                    select id from node where id = {sector}
                    union
                    select c.id from line join node c on c.sector_parent = line.id
                        or (c.parent = line.id and c.sector_parent is null) where c.dissolved_at is null)
                select id from line)
            """;

    private static Refusal? Validate(Actor actor, NodeRow? office) =>
        office is null ? Rights.AuthorizePolicy(actor)
        : OfficerScope.NodesOf(actor).Contains(office.Id) ? null
        : RightRefusals.PersonnelOnly;

    private async Task<Refusal?> ValidateNamed(string sector, string[] named) =>
        named.Length > Paging.Max
        || named.Any(static it => it is null || it.Contains('\0', StringComparison.Ordinal))
        || await database.First<long>($"select count(*) {Attached(sector)} and n.id in {named}") < named.Length
            ? AssessmentRefusals.SchemeNamed
            : null;

    private async Task<Scheme[]> Versions(string sector) =>
        [
            .. (
                await database.Query<string>(
                    $"select body from assessment_scheme where sector = {sector} order by version desc"
                )
            ).Select(static it => JsonSerializer.Deserialize<Scheme>(it)!),
            .. sector == Territorial ? [Scheme.Default] : Array.Empty<Scheme>(),
        ];
}
