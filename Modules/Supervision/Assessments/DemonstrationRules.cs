using System.Text.Json;

namespace Modules.Supervision;

/// <summary>What an organisation needs to become, or stay, a demonstration unit.</summary>
internal sealed class DemonstrationRules(HubDatabase database) : IFeature
{
    private const int MinTenths = 600;
    internal const int MaxProgramme = 60;

    /// <summary>网络风气 is not one of the six, and a branch without flags has no score in it.</summary>
    public static bool Merits(Score score) =>
        score.Criteria.All(static it =>
            it.Tenths >= MinTenths || (it.Figures is [var only] && only.Definition == AssessmentFigures.FlagsInTime.Id)
        );

    public async Task<Refusal?> ValidateMerit(string node) =>
        await database.First<string>($"select body from assessment where node = {node} order by period desc limit 1")
            is not { } body
        || !Merits(JsonSerializer.Deserialize<Score>(body)!)
            ? CoverageRefusals.DemonstrationCriteria
        : await database.First<long>(
            $"select count(*) from finding where node = {node} and closed_at is null and major = 1"
        ) > 0
            ? CoverageRefusals.DemonstrationFinding
        : null;

    /// <summary>
    /// A title stays within an enterprise if it comes from the enterprise's own organisation, or from one below that.
    /// </summary>
    internal async Task<Refusal?> AuthorizeProgramme(Actor actor, NodeRow node, string programme)
    {
        string[] line =
        [
            .. actor
                .Offices.Where(it => Rights.AuthorizeSuperior(actor with { Offices = [it] }, node.Path) is null)
                .SelectMany(static it => NodePaths.Upwards(it.Path)),
        ];
        return
            PlainText.CodePoints(programme) > MaxProgramme
            || (
                programme.Length == 0
                && await database.First<long>(
                    $"select count(*) from enterprise where node in {line} and state = 'Active' and cover = 'Own'"
                ) == 0
            )
            ? CoverageRefusals.DemonstrationProgramme
            : null;
    }
}
