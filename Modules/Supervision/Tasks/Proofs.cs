using System.Text.Json.Serialization;

namespace Modules.Supervision;

/// <summary>What proves a measure or a goal. The names are stored; never rename one.</summary>
internal enum ProofKind
{
    /// <summary>Hub holds no fact for it: somebody writes an account, and somebody else accepts it.</summary>
    Account,
    Ratio,

    /// <summary>Valid gatherings of one kind.</summary>
    Gatherings,

    /// <summary>Confirmed 成果.</summary>
    Results,
    Bulletins,
    Visits,
}

/// <param name="Subject">The id of the ratio, or the kind of gathering.</param>
/// <param name="Target">Tenths of a percent for a ratio, otherwise how many.</param>
internal sealed record ProofPlan(ProofKind Kind, [Optional] string? Subject, [Optional] int? Target);

/// <param name="Origin"><see cref="From"/> as it is stored.</param>
internal sealed record Proof(ProofKind Kind, string Subject, [property: JsonIgnore] int Origin, int Target)
{
    public const int NoOrigin = -1;

    /// <summary>Where a ratio stood when the proof was named. Progress counts from there. Absent where there was nothing to divide by, or no way to go.</summary>
    public int? From => Origin == NoOrigin ? null : Origin;

    /// <summary>
    /// How far a value has come towards the target, in thousandths. Only reaching it gives the whole.
    /// </summary>
    public int Share(long value) =>
        Kind == ProofKind.Account ? 0
        : value >= Target ? TaskProgress.Whole
        : (int)(Math.Max(0, value - (From ?? 0)) * TaskProgress.Whole / (Target - (From ?? 0)));
}

/// <summary>A proof with what the facts say now: a ratio, or a count.</summary>
internal sealed record Evidence(Proof Proof, Counted? Ratio, long Count)
{
    public int Share => Proof.Share(Proof.Kind == ProofKind.Ratio ? Ratio?.Tenths ?? 0 : Count);
}

/// <summary>Whose facts count, and from which day to which.</summary>
/// <param name="Year">The year whose ratios count, or the running one until it has come.</param>
/// <param name="Member">Where it is set, only this person's visits count.</param>
internal sealed record ProofScope(
    string Node,
    string Path,
    DateOnly From,
    DateOnly Until,
    int Year,
    string? Member = null
);

/// <summary>Reads the facts that prove measures and goals.</summary>
internal sealed class Proofs(
    HubDatabase database,
    IEnumerable<IFigures> figures,
    FigureShares shares,
    StatisticsService statistics,
    IGrainFactory grains,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    private const int MaxCount = 999;

    public static readonly (GatheringType Kind, string Duty)[] Gatherings =
    [
        (GatheringType.BranchMeeting, DutyIds.BranchMeeting),
        (GatheringType.BranchCommittee, DutyIds.CommitteeMeeting),
        (GatheringType.GroupMeeting, DutyIds.GroupMeeting),
        (GatheringType.Lesson, DutyIds.Lesson),
        (GatheringType.ThemeDay, DutyIds.ThemeDay),
        (GatheringType.OrganisationalLife, DutyIds.Life),
    ];

    public IEnumerable<Definition> Ratios =>
        figures
            .OrderBy(static feature => feature.Position)
            .SelectMany(static it => it.Defines)
            .Concat(CoverageMeasures.All)
            .DistinctBy(static it => it.Id);

    /// <summary>Null where the plan names nothing that can be read.</summary>
    public Proof? Parse(ProofPlan? plan) =>
        plan switch
        {
            { Kind: ProofKind.Account } => new Proof(plan.Kind, "", 0, 1),
            { Kind: ProofKind.Ratio, Target: >= 1 and <= TaskProgress.Whole }
                when Ratios.Any(it => it.Id == plan.Subject) => new Proof(
                plan.Kind,
                plan.Subject!,
                Proof.NoOrigin,
                plan.Target.Value
            ),
            { Kind: ProofKind.Gatherings, Target: >= 1 and <= MaxCount }
                when Gatherings
                    .Select(static it => it.Kind.ToString())
                    .FirstOrDefault(it => it.Equals(plan.Subject, StringComparison.OrdinalIgnoreCase))
                    is { } kind => new Proof(plan.Kind, kind, 0, plan.Target.Value),
            { Kind: ProofKind.Results or ProofKind.Bulletins or ProofKind.Visits, Target: >= 1 and <= MaxCount } =>
                new Proof(plan.Kind, "", 0, plan.Target.Value),
            _ => null,
        };

    /// <summary>The proofs with their origins: a ratio that has not moved yet counts as 0.</summary>
    public async Task<Proof[]> Begin(IEnumerable<(Proof Proof, ProofScope Scope)> requested) =>
        Array.ConvertAll(await Read(requested), static it =>
            it.Ratio?.Tenths is { } now && now < it.Proof.Target ? it.Proof with { Origin = now } : it.Proof
        );

    /// <summary>The evidence of each, in their order. A ratio that several share is read once.</summary>
    public async Task<Evidence[]> Read(
        IEnumerable<(Proof Proof, ProofScope Scope)> requested,
        CancellationToken cancellation = default
    )
    {
        var (ratios, all) = (new Dictionary<(string, string, int), Counted>(), new List<Evidence>());
        foreach (var (proof, scope) in requested)
        {
            var key = (proof.Subject, scope.Node, scope.Year);
            all.Add(
                proof.Kind switch
                {
                    ProofKind.Account => new Evidence(proof, null, 0),
                    ProofKind.Ratio => new Evidence(
                        proof,
                        ratios.GetValueOrDefault(key)
                            ?? (ratios[key] = await Ratio(proof.Subject, scope, cancellation)),
                        0
                    ),
                    _ => new Evidence(proof, null, await database.First<long>(Count(proof, scope), cancellation)),
                }
            );
        }

        return [.. all];
    }

    private async Task<Counted> Ratio(string id, ProofScope scope, CancellationToken cancellation)
    {
        if (shares.Find(id) is { } figure)
        {
            var year = Period.From(
                Cycle.Year,
                new DateOnly(Math.Min(scope.Year, calendar.DateOf(clock.Now()).Year), 1, 1)
            );
            return Counted.Sum(
                id,
                (await shares.Read([figure], scope.Path, year, [], cancellation: cancellation)).All(figure)
            );
        }

        var counts = await grains.GetGrain<ICountsGrain>(ICountsGrain.Key).Read(scope.Node, Line.Territorial);
        var ratio = (
            counts is null
                ? null
                : Composition.From(counts.Cells, counts.Kinds).Ratios().FirstOrDefault(it => it.Id == id)
        ) ?? (await statistics.Enterprises(scope.Path, cancellation))?.Ratios().FirstOrDefault(it => it.Id == id);
        return new Counted(id, ratio?.Numerator ?? 0, ratio?.Denominator ?? 0);
    }

    private Sql Count(Proof proof, ProofScope scope)
    {
        var (from, until) = (calendar.At(scope.From, TimeOnly.MinValue), calendar.At(scope.Until, TimeOnly.MaxValue));
        Sql below = $"n.path >= {scope.Path} and n.path < {Paths.End(scope.Path)}";
        Sql results =
            $"select count(*) from node n join result r on r.node = n.id where {below} and r.state = 'Confirmed' and r.day >= {scope.From} and r.day <= {scope.Until}";
        Sql bulletins = $"""
            select count(*) from bulletin where node = {scope.Node} and withdrawn_at is null
                and published_at >= {from} and published_at <= {until}
            """;
        Sql ownVisits =
            $"select count(*) from enterprise_visit where member = {scope.Member} and day >= {scope.From} and day <= {scope.Until}";
        Sql visits = $"""
            select count(*) from node n join enterprise e on e.node = n.id
                join enterprise_visit v on v.enterprise = e.id
            where {below} and v.day >= {scope.From} and v.day <= {scope.Until}
            """;
        // A lesson within a theme day counts too, as it does for the duties.
        var duty = $"% {Gatherings.FirstOrDefault(it => it.Kind.ToString() == proof.Subject).Duty} %";
        Sql gatherings = $"""
            select count(*) from held where node = {scope.Node} and opened_at >= {from} and opened_at <= {until}
                and signed = 1
                and ((kind = {proof.Subject} and valid = 1) or ' ' || duties || ' ' like {duty})
            """;
        return proof.Kind switch
        {
            ProofKind.Results => results,
            ProofKind.Bulletins => bulletins,
            ProofKind.Visits => scope.Member is null ? visits : ownVisits,
            _ => gatherings,
        };
    }
}
