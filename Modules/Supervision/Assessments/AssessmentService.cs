using System.Text.Json;

namespace Modules.Supervision;

/// <summary>Scores a criterion that cannot be measured, and names the fact behind the score.</summary>
/// <param name="Version">Of the judgement that the officer has seen; 0 for none.</param>
/// <param name="Sector">The office on the sector line whose criterion it is.</param>
internal sealed record JudgeCriterion(
    string? RequestId,
    string? Period,
    string? Criterion,
    long Version,
    int? Score,
    [Text(500, Lines = true)] string? Fact,
    [Optional] string? Sector
);

/// <summary>Confirms the last half-year, with all its rises, for every organisation that the node assesses.</summary>
internal sealed record ConfirmAssessments(string? RequestId, string? Period);

/// <summary>Decides against the audit that a lower score proposes.</summary>
internal sealed record DeclineAudit(string? RequestId);

/// <summary>What the level above decides about scores. Nothing here lowers stars, and no clock calls it.</summary>
internal sealed class AssessmentService(
    CommandRunner commands,
    HubDatabase database,
    Oversight oversight,
    Schemes schemes,
    AssessmentQueries queries
) : IFeature
{
    private const int MaxScore = 100;

    public Task<Refusal?> Judge(Actor actor, string id, JudgeCriterion request) =>
        commands.Run(actor.Member, request.RequestId, $"judge {id} {request.Period} {request.Version}", async now =>
        {
            var (sector, period) = (
                request.Sector ?? Schemes.Territorial,
                Period.Parse(request.Period) ?? schemes.Running
            );
            var scheme = await schemes.Find(sector, period);
            if (await oversight.Node(id) is not { } node || scheme is null)
            {
                return CommonRefusals.NotFound;
            }

            Sql key = $"node = {id} and period = {period.Id} and sector = {sector} and criterion = {request.Criterion}";
            Sql confirmed =
                $"select count(*) from assessment where node = {id} and period = {period.Id} and {sector} = ''";
            var fact = Texts.Required(() => request.Fact);
            var refusal = await AuthorizeJudge(actor, node, sector, scheme)
                ?? (
                    period.Id != request.Period || !queries.IsOpen(period) ? AssessmentRefusals.Period
                    : !scheme.Criteria.Any(it => it.Name == request.Criterion && it.Figures.Length == 0)
                        ? CommonRefusals.Invalid
                    : request.Score is not (>= 0 and <= MaxScore) ? AssessmentRefusals.JudgementScore
                    : fact is null ? AssessmentRefusals.Text
                    : await database.First<long>(confirmed) > 0 ? AssessmentRefusals.Confirmed
                    : await database.First<long>($"select version from assessment_judgement where {key}")
                    != request.Version
                        ? AssessmentRefusals.Second
                    : null
                );
            return refusal is not null
                ? refusal
                : Oversight
                    .Notify([id], actor.Member)
                    .Audit(AssessmentActions.Judge, id, period.Id)
                    .Must(
                        $"""
                        insert into assessment_judgement (node, period, sector, criterion, version, score, fact,
                            judged_by, at)
                        select {id}, {period.Id}, {sector}, {request.Criterion}, {request.Version + 1},
                            {request.Score!.Value}, {fact}, {actor.Member}, {now} where ({confirmed}) = 0
                        on conflict (node, period, sector, criterion) do update
                        set version = excluded.version, score = excluded.score, fact = excluded.fact,
                            judged_by = excluded.judged_by, at = excluded.at
                        where assessment_judgement.version = {request.Version}
                        """
                    );
        });

    public Task<Refusal?> Confirm(Actor actor, string id, ConfirmAssessments request) =>
        commands.Run(actor.Member, request.RequestId, $"confirm {id} {request.Period}", async now =>
        {
            var period = schemes.Running.Previous;
            var node = await oversight.Open(actor, id);
            if (
                (
                    node is null
                        ? CommonRefusals.NotFound
                        : Rights.AuthorizePersonnel(actor, node.Path)
                            ?? (request.Period == period.Id ? null : AssessmentRefusals.Period)
                ) is
                { } refusal
            )
            {
                return refusal;
            }

            AssessedRow[] rows = [.. (await queries.Rows(id, period)).Where(it => it.Id != id && it.Body is null)];
            if (rows.Length == 0)
            {
                return AssessmentRefusals.Confirmed;
            }

            var changes = Oversight
                .Notify([.. rows.Select(static it => it.Id)], actor.Member)
                .Audit(AssessmentActions.Confirm, id, $"{period.Id} {rows.Length}");
            foreach (var (row, it) in rows.Zip((await queries.Assess(node!, rows, period, exact: true)).All))
            {
                changes
                    .May(Settled(row.Id))
                    .Must(Confirmed(row.Id, period, it.Score, it.Earned < it.Stars, actor.Member, now));
                if (it.Rises)
                {
                    changes
                        .Must(Starred(row.Id, row.StarVersion + 1, it.Earned!.Value, period, null, actor.Member, now))
                        .NotifyPage(row.Id, "organisation", row.Id);
                }
            }

            return changes;
        });

    public Task<Refusal?> Decline(Actor actor, string id, DeclineAudit request) =>
        commands.Run(actor.Member, request.RequestId, $"decline-audit {id}", async _ => await oversight.Open(actor, id)
                is not { } node
                ? CommonRefusals.NotFound
            : Rights.AuthorizeSuperior(actor, node.Path) is { } refusal ? refusal
            : Oversight.Notify([id], actor.Member).May(Settled(id)).Audit(AssessmentActions.Decline, id));

    public static Sql Confirmed(
        string node,
        Period period,
        Score score,
        bool proposesAudit,
        string actorId,
        DateTimeOffset at
    ) =>
        $"""
            insert into assessment (node, period, tenths, body, proposes_audit, confirmed_by, confirmed_at)
            values ({node}, {period.Id}, {(long?)score.Tenths}, {JsonSerializer.Serialize(score)}, {proposesAudit},
                {actorId}, {at}) on conflict do nothing
            """;

    /// <summary>Changes no row where somebody else was first, or a star was already taken in that half-year.</summary>
    public static Sql Starred(
        string node,
        long version,
        int stars,
        Period period,
        string? finding,
        string actorId,
        DateTimeOffset at
    ) =>
        $"""
            insert into star (node, version, stars, period, finding, set_by, at)
                values ({node}, {version}, {stars}, {period.Id}, {finding}, {actorId}, {at}) on conflict do nothing
            """;

    /// <summary>No earlier score proposes an audit any more.</summary>
    internal static Sql Settled(string node) =>
        $"update assessment set proposes_audit = 0 where node = {node} and proposes_audit = 1";

    private async Task<Refusal?> AuthorizeJudge(Actor actor, NodeRow node, string sector, Scheme scheme) =>
        (
            sector != Schemes.Territorial
                ? OfficerScope.NodesOf(actor).Contains(sector)
                && (await queries.Named(sector, scheme)).Any(it => it.Id == node.Id)
                    ? null
                    : CommonRefusals.NotFound
                : Oversight.Reads(actor, node.Path) && Oversight.IsOrganisation(node)
                    ? Rights.AuthorizeSuperior(actor, node.Path)
                    : CommonRefusals.NotFound
        ) ?? (actor.Offices.Any(it => it.Node == node.Id) ? AssessmentRefusals.JudgementOwn : null);
}

/// <summary>The audit trail's names for what is done here. They are stored: never rename one.</summary>
internal static class AssessmentActions
{
    public const string Confirm = "assessment.confirm";
    public const string Criteria = "assessment.criteria";
    public const string Decline = "assessment.decline";
    public const string Judge = "assessment.judge";
    public const string StarTaken = "assessment.star-taken";
    public const string Reopen = "assessment.reopen";
    public const string StarReturned = "assessment.star-returned";
}
