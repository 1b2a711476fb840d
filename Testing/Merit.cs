using Modules.Supervision;
using Platform.Core;
using Platform.Storage;

namespace Testing;

/// <summary>What an organisation needs before it can be made a demonstration unit.</summary>
public static class Merit
{
    /// <summary>
    /// Gives it a confirmed half-year, long ago, with these scores in its criteria. Null stands for one that was not
    /// measured.
    /// </summary>
    public static Task ConfirmAsync(
        HubDatabase database,
        string node,
        string actorId,
        string period = "2020-H1",
        params int?[] scores
    ) =>
        database.Execute(
            AssessmentService.Confirmed(
                node,
                Period.Parse(period)!.Value,
                ScoreOf(scores.Length > 0 ? scores : [60, 60, 60, 60, 60, 60]),
                proposesAudit: false,
                actorId,
                DateTimeOffset.UnixEpoch
            )
        );

    /// <summary>The default criteria with these scores.</summary>
    public static Score ScoreOf(params int?[] scores) =>
        new([
            .. Scheme.Default.Criteria.Zip(scores, static (it, score) =>
                it.Figures.Length > 0
                    ? new CriterionScore(
                        it.Name,
                        it.Weight,
                        [new Counted(it.Figures[0], score ?? 0, score is null ? 0 : 100)],
                        null
                    )
                    : new CriterionScore(
                        it.Name,
                        it.Weight,
                        [],
                        score is null ? null : new Judgement(1, score.Value, "有据", null, 0)
                    )
            ),
        ]);
}
