using System.Text.RegularExpressions;

namespace Web.Tests.Admin;

/// <summary>The names that a PromQL expression relies on.</summary>
/// <param name="Caption">Its alert's summary or its legend, which can name labels too.</param>
internal sealed partial record PromQuery(string Expression, string Caption)
{
    /// <summary>Prometheus adds these itself.</summary>
    private static readonly string[] OfScrape = ["job", "instance"];
    private static readonly string[] Keywords = ["and", "or", "unless", "offset", "bool"];

    /// <summary>Each metric, with the labels that it is selected, grouped or captioned by.</summary>
    public IEnumerable<(string Metric, string[] Labels)> Needs()
    {
        var plain = Quoted().Replace(Expression, "");
        var shared = Names(Grouping(), plain).Concat(Names(Placeholder(), Caption)).ToList();
        return from found in Selector().Matches(Grouping().Replace(plain, ""))
            let metric = found.Groups["metric"].Value
            where !Keywords.Contains(metric) && metric != "up"
            select (metric, Words(found.Groups["labels"].Value).Concat(shared).Except(OfScrape).ToArray());
    }

    private static IEnumerable<string> Names(Regex lists, string text) =>
        lists.Matches(text).SelectMany(static it => Words(it.Groups[1].Value));

    private static IEnumerable<string> Words(string text) => Word().Matches(text).Select(static it => it.Value);

    // Values and ranges.
    [GeneratedRegex(@"""[^""]*""|\[[^\]]*\]")]
    private static partial Regex Quoted();

    [GeneratedRegex(@"\b(?:by|without|on|ignoring)\s*\(([^)]*)\)")]
    private static partial Regex Grouping();

    [GeneratedRegex(@"\{\{\s*(?:\$labels\.)?(\w+)\s*\}\}")]
    private static partial Regex Placeholder();

    // A name that is no function.
    [GeneratedRegex(@"\b(?<metric>[a-z_]\w*)\b(?!\s*\()(?:\{(?<labels>[^}]*)\})?")]
    private static partial Regex Selector();

    [GeneratedRegex(@"\w+")]
    private static partial Regex Word();
}
