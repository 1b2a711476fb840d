using System.Linq.Expressions;
using System.Text.Json.Serialization;
using Platform.Storage.Queries;

namespace Modules.Supervision;

/// <summary>Sets a target. By who keeps the files of the node or of one above it.</summary>
internal sealed record SetTarget(
    string? RequestId,
    string? Id,
    string? Measure,
    [property: JsonRequired] int Goal,
    [property: JsonRequired] DateOnly Until,
    [Text(200)] string? Source
);

/// <summary>Drops a running target, with the reason. By who may set one.</summary>
internal sealed record DropTarget(string? RequestId, string? Id, [Text(200)] string? Why);

/// <summary>Makes the node a demonstration unit. By an officer above it.</summary>
/// <param name="Title">What it is an example of.</param>
/// <param name="Reason">On what it was awarded: criteria and evidence.</param>
/// <param name="Programme">The number of the approved programme. Needed where the title comes from outside the node's own enterprise.</param>
internal sealed record AwardUnit(
    string? RequestId,
    string? Id,
    [Text(60)] string? Title,
    [Text(200)] string? Reason,
    [property: JsonRequired] DateOnly Until,
    [Optional, Text(DemonstrationRules.MaxProgramme)] string? Programme
);

/// <summary>Reviews a demonstration unit: it is kept until another day. By an officer above it.</summary>
internal sealed record ReviewUnit(
    string? RequestId,
    string? Id,
    [Text(200)] string? Review,
    [property: JsonRequired] DateOnly Until
);

/// <summary>Revokes it, with the reason. By an officer above it.</summary>
internal sealed record RevokeUnit(string? RequestId, string? Id, [Text(200)] string? Why);

/// <summary>The targets of a node. <c>measures</c>: ids of the definitions for which one can be set; <c>maySet</c>: by the reader.</summary>
internal sealed record CoverageTargets(
    string Node,
    long AsOf,
    bool MaySet,
    string[] Measures,
    TargetProgress[] Targets
);

/// <summary>A unit that others are to look at (S0-15): awarded from above for a time, reviewed, revoked. Times are Unix milliseconds.</summary>
/// <param name="Until">When it ends by itself, unless it is reviewed before.</param>
[method: ExplicitConstructor]
internal sealed record Demonstration(
    string Id,
    string Node,
    string NodeName,
    string Title,
    string Reason,
    long Since,
    long Until,
    long? ReviewedAt,
    string? Review,
    string Programme
);

/// <summary>Demonstration units of a subtree: the latest with name, all of them counted. <c>mayAward</c>: the reader may make this node one.</summary>
internal sealed record DemonstrationList(
    string Node,
    long AsOf,
    bool MayAward,
    long Total,
    Demonstration? Own,
    IReadOnlyList<Demonstration> Units,
    IReadOnlyList<DemonstrationCount> ByChild
);

/// <summary>How many run below a node right below.</summary>
[method: ExplicitConstructor]
internal sealed record DemonstrationCount(string Id, long Count);

/// <summary>
/// Targets of coverage and demonstration units. That there is one running target a measure and one award a node the
/// database holds by indexes. Figures come from the counts, which are at most a beat old.
/// </summary>
[PartOf(OptionalPart.Enterprises)]
internal sealed class CoverageService(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    StatisticsService statistics,
    IGrainFactory grains,
    DemonstrationRules demonstrations,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, IJob
{
    private const int MaxGoal = 1_000;
    private const int MaxTargetYears = 5;

    /// <summary>A demonstration unit is reviewed at least that often.</summary>
    private const int MaxUnitYears = 3;

    /// <summary>Targets that are measured at one turn of the clock; the others wait for the next.</summary>
    private const int MeasuredAtOnce = 200;

    public JobInfo Info { get; } =
        new("coverage-targets", "统计覆盖目标进度", "Measure coverage targets") { Patience = TimeSpan.FromHours(1) };

    public Task<Refusal?> Set(Actor actor, string node, SetTarget request) =>
        Run(actor, node, request.RequestId, request.Id, nameof(SetTarget), CoverageActions.Target, async (place, now) =>
        {
            var (today, source) = (calendar.DateOf(now), Texts.Required(() => request.Source));
            var taken = await database.First<string>(
                $"""
                select id from coverage_target where id = {request.Id} or (node = {node} and measure = {request.Measure}
                    and next_at is not null)
                order by case when id = {request.Id} then 0 else 1 end limit 1
                """
            );
            var refusal =
                taken == request.Id ? CommonRefusals.Conflict
                : CoverageMeasures.All.All(it => it.Id != request.Measure) ? CoverageRefusals.Measure
                : request.Goal is < 1 or > MaxGoal ? CoverageRefusals.Goal
                : request.Until <= today || request.Until > today.AddYears(MaxTargetYears) ? CoverageRefusals.Period
                : source is null ? CoverageRefusals.Text
                : taken is not null ? CoverageRefusals.Running
                : null;
            if (refusal is not null)
            {
                return refusal;
            }

            await grains.GetGrain<ICountsGrain>(ICountsGrain.Key).CatchUp();
            return
                (await Ratios(place)).Ratios.FirstOrDefault(ratio => ratio.Definition.Id == request.Measure)
                    is { } figures
                ? new Changes()
                    .Must(
                        Begun(
                            new CoverageTarget(
                                request.Id!,
                                node,
                                request.Measure!,
                                request.Goal,
                                today,
                                request.Until,
                                source!,
                                actor.Member,
                                now,
                                figures.Numerator,
                                figures.Denominator,
                                Midnight(today.AddDays(1))
                            )
                        )
                    )
                    .Must(Measured(new CoverageSample(request.Id!, today, now, figures.Numerator, figures.Denominator)))
                : CoverageRefusals.Empty;
        });

    public Task<Refusal?> Drop(Actor actor, string node, DropTarget request) =>
        Run(actor, node, request.RequestId, request.Id, nameof(DropTarget), CoverageActions.Drop, async (_, now) =>
        {
            var why = Texts.Required(() => request.Why);
            var runs = await database.First<long?>(
                $"select case when next_at is null then 0 else 1 end from coverage_target where id = {request.Id} and node = {node}"
            );
            return runs is null ? CommonRefusals.NotFound
                : runs == 0 ? CoverageRefusals.Over
                : why is null ? CoverageRefusals.Text
                : new Changes().Must(
                    $"""
                    update coverage_target set next_at = null, dropped_by = {actor.Member}, dropped_at = {now}, why = {why}
                    where id = {request.Id} and next_at is not null
                    """
                );
        });

    public Task<Refusal?> Award(Actor actor, string node, AwardUnit request) =>
        Run(
            actor,
            node,
            request.RequestId,
            request.Id,
            nameof(AwardUnit),
            DemonstrationActions.Award,
            async (place, now) =>
            {
                var (title, reason, programme) = (
                    Texts.Required(() => request.Title),
                    Texts.Required(() => request.Reason),
                    PlainText.Clean(request.Programme)
                );
                var taken = await database.First<string>(
                    $"""
                    select id from demonstration where id = {request.Id} or (node = {node} and ended_at is null
                        and until > {now})
                    order by case when id = {request.Id} then 0 else 1 end limit 1
                    """
                );
                var refusal =
                    taken == request.Id ? CommonRefusals.Conflict
                    : title is null ? CoverageRefusals.DemonstrationTitle
                    : reason is null ? CoverageRefusals.Text
                    : ValidateUntil(request.Until, now)
                        ?? (taken is not null ? CoverageRefusals.DemonstrationHeld : null)
                        ?? await demonstrations.ValidateMerit(node)
                        ?? await demonstrations.AuthorizeProgramme(actor, place, programme);
                return refusal is not null
                    ? refusal
                    : new Changes()
                        // An award whose time is over makes room for the next.
                        .May(
                            $"update demonstration set ended_at = until, version = version + 1 where node = {node} and ended_at is null and until <= {now}"
                        )
                        .Must(
                            Awarded(
                                request.Id!,
                                node,
                                title!,
                                reason!,
                                now,
                                Midnight(request.Until.AddDays(1)),
                                actor.Member,
                                programme
                            )
                        );
            }
        );

    public Task<Refusal?> Review(Actor actor, string node, ReviewUnit request) =>
        Run(
            actor,
            node,
            request.RequestId,
            request.Id,
            nameof(ReviewUnit),
            DemonstrationActions.Review,
            async (_, now) =>
                (
                    await ValidateRunning(node, request.Id, () => request.Review, now)
                    ?? ValidateUntil(request.Until, now)
                    ?? await demonstrations.ValidateMerit(node)
                )
                    is { } refusal
                    ? refusal
                    : new Changes().Must(
                        $"""
                        update demonstration set until = {Midnight(
                            request.Until.AddDays(1)
                        )}, reviewed_by = {actor.Member},
                            reviewed_at = {now},
                            review = {PlainText.Clean(request.Review)}, version = version + 1
                        where id = {request.Id} and ended_at is null and until > {now}
                        """
                    )
        );

    public Task<Refusal?> Revoke(Actor actor, string node, RevokeUnit request) =>
        Run(
            actor,
            node,
            request.RequestId,
            request.Id,
            nameof(RevokeUnit),
            DemonstrationActions.Revoke,
            async (_, now) =>
                await ValidateRunning(node, request.Id, () => request.Why, now) is { } refusal
                    ? refusal
                    : new Changes().Must(
                        $"""
                        update demonstration set ended_by = {actor.Member}, ended_at = {now},
                            why = {PlainText.Clean(request.Why)}, version = version + 1
                        where id = {request.Id} and ended_at is null and until > {now}
                        """
                    )
        );

    public Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation) => MeasureDue(now);

    internal async Task MeasureDue(DateTimeOffset now)
    {
        var due = await database.Query<CoverageTarget>(
            $"{Columns} where next_at <= {now} order by node, id limit {MeasuredAtOnce}"
        );
        if (due.Count > 0)
        {
            await grains.GetGrain<ICountsGrain>(ICountsGrain.Key).CatchUp();
        }

        await JobTurn.Each(due.GroupBy(static target => target.Node), async targets =>
        {
            var place = await organisation.Node(targets.Key, default);
            var ratios = place is null ? [] : (await Ratios(place)).Ratios;
            var changes = new Changes().NotifyPage(targets.Key, "coverage", targets.Key);
            foreach (var target in targets)
            {
                // A node that is gone, or a period that is over, is measured no more.
                var today = calendar.DateOf(now);
                DateTimeOffset? next = today > target.Until || place is null ? null : Midnight(today.AddDays(1));
                changes.Must(
                    $"update coverage_target set next_at = {next} where id = {target.Id} and next_at = {target.NextAt}"
                );
                if (ratios.FirstOrDefault(ratio => ratio.Definition.Id == target.Measure) is { } figures)
                {
                    // The figures are of the day that has ended; who was down for days takes up again today.
                    var day = today.AddDays(-1) < target.Until ? today.AddDays(-1) : target.Until;
                    changes.Must(
                        Measured(new CoverageSample(target.Id, day, now, figures.Numerator, figures.Denominator))
                    );
                }
            }

            await commands.Run(changes);
        });
    }

    /// <summary>Targets of the node, those that run first; null where the node is gone by now.</summary>
    public async Task<CoverageTargets?> Targets(Actor actor, NodeRow node, CancellationToken cancellation)
    {
        var (asOf, ratios) = await Ratios(node);
        if (asOf is not { } at)
        {
            return null;
        }

        var targets = await database.Query<CoverageTarget>(
            $"""
            {Columns} where node = {node.Id} order by case when next_at is not null then 0 else 1 end, set_at desc,
                id limit {Paging.Default}
            """,
            cancellation
        );
        var days = (await Samples([.. targets.Select(static it => it.Id)], cancellation)).ToLookup(static day =>
            day.Target
        );
        return new CoverageTargets(
            node.Id,
            at.ToUnixTimeMilliseconds(),
            Rights.AuthorizePersonnel(actor, node.Path) is null,
            [
                .. CoverageMeasures
                    .All.Select(static it => it.Id)
                    .Where(id => ratios.Any(ratio => ratio.Definition.Id == id)),
            ],
            [
                .. targets.Select(it =>
                    CoverageMeasures.Progress(
                        it,
                        [.. days[it.Id]],
                        ratios.FirstOrDefault(ratio => ratio.Definition.Id == it.Measure),
                        at,
                        calendar.DateOf(clock.Now())
                    )
                ),
            ]
        );
    }

    /// <summary>What was measured of these targets, day by day.</summary>
    internal async Task<IReadOnlyList<CoverageSample>> Samples(
        string[] targets,
        CancellationToken cancellation = default
    ) =>
        targets.Length == 0
            ? []
            : await database.Query<CoverageSample>(
                $"select target, day, at, numerator, denominator from coverage_sample where target in {targets} order by target, day",
                cancellation
            );

    /// <summary>Demonstration units of the subtree that run, the latest first.</summary>
    public async Task<DemonstrationList> Demonstrations(
        Actor actor,
        NodeRow node,
        CancellationToken cancellation = default
    )
    {
        var now = clock.Now();
        Sql running = $"n.dissolved_at is null and d.ended_at is null and d.until > {now}";
        Sql below =
            $"from demonstration d join node n on n.id = d.node where n.path >= {node.Path} and n.path < {Paths.End(node.Path)} and {running}";
        var units = await database.Query<Demonstration>(
            $"""
            select d.id, d.node, n.name as node_name, d.title, d.reason, d.since, d.until, d.reviewed_at, d.review,
                d.programme
            {below} order by d.since desc, d.id limit {Paging.Max}
            """,
            cancellation
        );
        var children = await database.Query<DemonstrationCount>(
            $"""
            select c.id, count(*) as count
            from node c
                join node n on n.path >= c.path and n.path < substr(c.path, 1, length(c.path) - 1) || '0'
                join demonstration d on d.node = n.id
            where c.parent = {node.Id} and c.dissolved_at is null and {running}
            group by c.id order by c.id
            """,
            cancellation
        );
        return new DemonstrationList(
            node.Id,
            now.ToUnixTimeMilliseconds(),
            Rights.AuthorizeSuperior(actor, node.Path) is null,
            await database.First<long>($"select count(*) {below}", cancellation),
            units.FirstOrDefault(it => it.Node == node.Id),
            units,
            children
        );
    }

    /// <summary>A target from its start, as a demo tenant has it.</summary>
    public static Sql Begun(CoverageTarget it) =>
        $"""
            insert into coverage_target (id, node, measure, goal, since, until, source, set_by, set_at, base_numerator,
                base_denominator, next_at)
            values ({it.Id}, {it.Node}, {it.Measure}, {it.Goal}, {it.Since}, {it.Until}, {it.Source}, {it.SetBy},
                {it.SetAt},
                {it.BaseNumerator}, {it.BaseDenominator}, {it.NextAt})
            """;

    public static Sql Measured(CoverageSample it) =>
        $"""
            insert into coverage_sample (target, day, at, numerator, denominator)
                values ({it.Target}, {it.Day}, {it.At}, {it.Numerator}, {it.Denominator})
            on conflict (target, day) do update set at = excluded.at, numerator = excluded.numerator,
                denominator = excluded.denominator
            """;

    public static Sql Awarded(
        string id,
        string node,
        string title,
        string reason,
        DateTimeOffset since,
        DateTimeOffset until,
        string actorId,
        string programme = ""
    ) =>
        $"""
            insert into demonstration (id, node, title, reason, since, until, version, awarded_by, programme)
            values ({id}, {node}, {title}, {reason}, {since}, {until}, 1, {actorId}, {programme})
            """;

    private static Sql Columns =>
        $"""
            select id, node, measure, goal, since, until, source, set_by, set_at, base_numerator, base_denominator,
                next_at, dropped_at, why from coverage_target
            """;

    /// <summary>What all commands have in common: <paramref name="id"/> is that of the target or the unit.</summary>
    private Task<Refusal?> Run(
        Actor actor,
        string node,
        string? request,
        string? id,
        string command,
        string action,
        Func<NodeRow, DateTimeOffset, Task<Changes>> decide
    ) => commands.Run(actor.Member, request, $"{node}/{id}/{command}", async now =>
        {
            if (!RequestId.IsValid(id))
            {
                return CommonRefusals.Invalid;
            }

            var place = await organisation.Node(node, default);
            return Validate(actor, place, action) is { } refusal
                ? refusal
                : (await decide(place!, now)).Audit(action, node, id!).Answer(id!).NotifyPage(node, "coverage", node);
        });

    // To a stranger the node is not there.
    private static Refusal? Validate(Actor actor, NodeRow? node, string action) =>
        node?.Path.StartsWith("/b-", StringComparison.Ordinal) != true ? CommonRefusals.NotFound
        : (
            action is CoverageActions.Target or CoverageActions.Drop
                ? Rights.AuthorizePersonnel(actor, node.Path)
                : Rights.AuthorizeSuperior(actor, node.Path)
        )
            is not { } refusal
            ? null
        : Rights.Belongs(actor, node.Path) || Rights.IsOfficerOf(actor, node.Path) ? refusal
        : CommonRefusals.NotFound;

    private async Task<Refusal?> ValidateRunning(
        string node,
        string? id,
        Expression<Func<string?>> text,
        DateTimeOffset now
    ) =>
        await database.First<long?>(
            $"select coalesce(ended_at, until) from demonstration where id = {id} and node = {node}"
        )
            is not { } end
            ? CommonRefusals.NotFound
        : end <= now.Ms() ? CoverageRefusals.DemonstrationOver
        : Texts.Required(text) is null ? CoverageRefusals.Text
        : null;

    private Refusal? ValidateUntil(DateOnly until, DateTimeOffset now)
    {
        var today = calendar.DateOf(now);
        return until <= today || until > today.AddYears(MaxUnitYears) ? CoverageRefusals.DemonstrationPeriod : null;
    }

    /// <summary>
    /// The node's ratios that have something to divide by, and how old they are at most; null where it is not counted.
    /// </summary>
    private async Task<(DateTimeOffset? AsOf, Ratio[] Ratios)> Ratios(NodeRow node)
    {
        if (await grains.GetGrain<ICountsGrain>(ICountsGrain.Key).Read(node.Id, Line.Territorial) is not { } counts)
        {
            return (null, []);
        }

        var ratios = Composition
            .From(counts.Cells, counts.Kinds)
            .Ratios()
            .Concat((await statistics.Enterprises(node.Path, default))?.Ratios() ?? []);
        return (counts.Position.AsOf, [.. ratios.Where(static ratio => ratio.Denominator > 0)]);
    }

    private DateTimeOffset Midnight(DateOnly day) =>
        new DateTimeOffset(day.ToDateTime(TimeOnly.MinValue), calendar.Offset).ToUniversalTime();
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
internal static class CoverageActions
{
    public const string Drop = "coverage.drop";
    public const string Policy = "coverage.policy";
    public const string Target = "coverage.target";
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
internal static class DemonstrationActions
{
    public const string Award = "demonstration.award";
    public const string Review = "demonstration.review";
    public const string Revoke = "demonstration.revoke";
}
