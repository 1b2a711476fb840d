using Grains.Statistics;
using Grains.Time;
using Storage;

namespace Grains.Assessments;

/// <summary>Scores organisations from the figures that other features count. Branches submit nothing.</summary>
public sealed class Scoring(HubDatabase database, IEnumerable<IFigures> figures) : IFeature
{
    /// <summary>The scores of some nodes at or below a path. Each figure is read once for all of them.</summary>
    public async Task<Dictionary<string, Score>> Of(string[] nodes, string path, Scheme scheme, string sector, Period period, CancellationToken cancellation = default)
    {
        if (nodes.Length == 0)
        {
            return [];
        }

        // A committee is assessed by its branches, not by what it does itself.
        var others = (await database.Query<string>($"""
            select id from node where path >= {path} and path < {Paths.End(path)} and kind not in ('Branch', 'JointBranch', 'Group')
            """, cancellation)).ToHashSet();
        var wanted = nodes.ToHashSet();
        var shares = new Dictionary<string, ILookup<string, NodeShare>>();
        foreach (var id in scheme.Criteria.SelectMany(static it => it.Figures).Distinct())
        {
            shares[id] = (await Shares(id, path, period, cancellation)).Where(it => !others.Contains(it.Node))
                .SelectMany(it => it.Path.Split('/').Where(wanted.Contains).Select(node => (node, it))).ToLookup(static pair => pair.node, static pair => pair.it);
        }

        var judged = (await database.Query<(string Node, string Criterion, long Version, int Score, string Fact, string Name, long At)>($"""
            select j.node, j.criterion, j.version, j.score, j.fact, m.name, j.at from assessment_judgement j join member m on m.id = j.judged_by
            where j.node in {nodes} and j.period = {period.Id} and j.sector = {sector}
            """, cancellation)).ToDictionary(
                static it => (it.Node, it.Criterion), it => new Judgement(it.Version, it.Score, it.Fact, sector == Schemes.Territorial ? it.Name : null, it.At));
        return wanted.ToDictionary(static node => node, node => new Score(Array.ConvertAll(scheme.Criteria, it => new CriterionScore(
            it.Name, it.Weight, Array.ConvertAll(it.Figures, id => Counted.Sum(id, [.. shares[id][node]])), judged.GetValueOrDefault((node, it.Name))))));
    }

    /// <summary>None for a figure that no feature counts any more.</summary>
    public async Task<IReadOnlyList<NodeShare>> Shares(string id, string path, Period period, CancellationToken cancellation = default) =>
        figures.SelectMany(feature => feature.Defines.Where(it => it.Id == id).Select(definition => (feature, definition))).FirstOrDefault() is ({ } found, { } figure)
            ? await found.Shares(figure, path, period, cancellation) : [];
}
