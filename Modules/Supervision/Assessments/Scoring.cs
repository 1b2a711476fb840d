namespace Modules.Supervision;

/// <summary>Scores organisations from the figures that other features count. Branches submit nothing.</summary>
internal sealed class Scoring(HubDatabase database, FigureShares figures) : IFeature
{
    /// <summary>The scores of some nodes at or below a path. Each figure is read once for all of them.</summary>
    /// <param name="exact">Counts a very large subtree from its facts too, as is needed to confirm a score.</param>
    public async Task<(DateTimeOffset AsOf, Dictionary<string, Score> Scores)> Get(
        (string Id, string Path)[] wanted,
        string path,
        Scheme scheme,
        string sector,
        Period period,
        bool exact = false,
        CancellationToken cancellation = default
    )
    {
        string[] nodes = [.. wanted.Select(static it => it.Id)];
        var known = nodes is []
            ? []
            : scheme
                .Criteria.SelectMany(static it => it.Figures)
                .Distinct()
                .Select(figures.Find)
                .OfType<Definition>()
                .ToDictionary(static it => it.Id);
        // A committee is assessed by its branches, not by what it does itself.
        var shares = await figures.Read(
            known.Values,
            path,
            period,
            exact ? null : [.. wanted.Select(static it => it.Path)],
            ofBranches: true,
            cancellation
        );
        var judged = (
            await database.Query<(
                string Node,
                string Criterion,
                long Version,
                int Score,
                string Fact,
                string Name,
                long At
            )>(
                $"""
                select j.node, j.criterion, j.version, j.score, j.fact, m.name, j.at from assessment_judgement j
                    join member m on m.id = j.judged_by
                where j.node in {nodes} and j.period = {period.Id} and j.sector = {sector}
                """,
                cancellation
            )
        ).ToDictionary(
            static it => (it.Node, it.Criterion),
            it => new Judgement(it.Version, it.Score, it.Fact, sector == Schemes.Territorial ? it.Name : null, it.At)
        );
        return (
            shares.AsOf,
            nodes.ToDictionary(
                static node => node,
                node => new Score(
                    Array.ConvertAll(scheme.Criteria, it => new CriterionScore(
                        it.Name,
                        it.Weight,
                        Array.ConvertAll(it.Figures, id =>
                            Counted.Sum(id, known.TryGetValue(id, out var figure) ? shares.Below(figure, node) : [])
                        ),
                        judged.GetValueOrDefault((node, it.Name))
                    ))
                )
            )
        );
    }
}
