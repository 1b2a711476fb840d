using Grains.Gatherings;

namespace Modules.Elections;

internal sealed class RunningEvaluations(HubDatabase database) : IFeature, IRunningEvaluations
{
    public async Task<bool> IsEvaluating(string path) =>
        await database.First<string>(
            $"""
            select id from evaluation where node in {path.Split('/', StringSplitOptions.RemoveEmptyEntries)}
                and stage in ({EvaluationStage.Rating}, {EvaluationStage.Grading}) and abandoned = 0 limit 1
            """
        )
            is not null;
}
