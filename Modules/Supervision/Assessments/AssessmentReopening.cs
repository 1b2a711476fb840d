using System.Globalization;

namespace Modules.Supervision;

/// <summary>Takes back the confirmation of one organisation's last half-year, with the stars that it gave.</summary>
internal sealed record ReopenAssessment(
    string? RequestId,
    string? Period,
    [Text(DecisionRecord.MaxReasonLength, Lines = true)] string? Reason
);

/// <summary>The score follows the facts again, and waits to be judged and confirmed anew.</summary>
internal sealed class AssessmentReopening(
    CommandRunner commands,
    HubDatabase database,
    Oversight oversight,
    Schemes schemes
) : IFeature
{
    public Task<Refusal?> Reopen(Actor actor, string id, ReopenAssessment request) =>
        commands.Run(actor.Member, request.RequestId, $"reopen-assessment {id} {request.Period}", async now =>
        {
            if (await oversight.Open(actor, id) is not { } node)
            {
                return CommonRefusals.NotFound;
            }

            var period = schemes.Running.Previous;
            if (
                (Validate(actor, node) ?? (request.Period == period.Id ? null : AssessmentRefusals.ReopenPeriod)) is
                { } refusal
            )
            {
                return refusal;
            }

            Sql key = $"node = {id} and period = {period.Id}";
            if (
                await database.First<(long? Tenths, DateTimeOffset At)?>(
                    $"select tenths, confirmed_at from assessment where {key}"
                )
                is not var (tenths, at)
            )
            {
                return AmendmentRefusals.Nothing;
            }

            var note = new DecisionRecord(AmendmentKind.Assessment, Subject(id, period), node.Name)
            {
                Was = (tenths / 10m)?.ToString("0.0", CultureInfo.InvariantCulture) ?? "",
                Node = id,
                Page = id,
            };
            return await IsModelSince(id, at, now)
                ? AssessmentRefusals.ModelSince
                : Oversight
                    .Notify([id], actor.Member)
                    .Must($"delete from assessment where {key} and confirmed_at = {at}")
                    .Audit(AssessmentActions.Reopen, id, period.Id)
                    .Then(await TakeBackRise(actor, id, period, at, now))
                    .Then(note.By(actor, request.Reason, now));
        });

    internal static string Subject(string node, Period period) => $"{node}/{period.Id}";

    internal static Refusal? Validate(Actor actor, NodeRow node) =>
        Rights.AuthorizeSuperior(actor, node.Path)
        ?? (actor.Offices.Any(it => it.Node == node.Id) ? AssessmentRefusals.JudgementOwn : null);

    private async Task<bool> IsModelSince(string node, DateTimeOffset confirmed, DateTimeOffset now) =>
        await database.First<long>(
            $"""
            select count(*) from demonstration where node = {node} and since >= {confirmed} and until > {now}
                and ended_at is null
            """
        ) > 0;

    private async Task<Changes> TakeBackRise(
        Actor actor,
        string node,
        Period period,
        DateTimeOffset confirmed,
        DateTimeOffset now
    )
    {
        var stars = (await database.Query<StarRow>(StarRow.Get(node))).ToList();
        var rise = stars.FindLastIndex(it => it.Finding is null && it.Period == period.Id && it.At == confirmed);
        var before = rise > 0 ? stars[rise - 1].Stars : 0;
        return rise < 0 || stars[rise].Stars <= before ? new Changes()
            : stars[^1].Stars != stars[rise].Stars ? AssessmentRefusals.StarsSince
            : new Changes()
                .Must(AssessmentService.Starred(node, stars[^1].Version + 1, before, period, null, actor.Member, now))
                .NotifyPage(node, "organisation", node);
    }
}
