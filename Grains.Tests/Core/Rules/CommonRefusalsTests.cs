using System.Text.RegularExpressions;
using Modules;
using Modules.Dues;

namespace Grains.Tests.Core;

public sealed class CommonRefusalsTests
{
    [Fact]
    public void Every_rule_has_an_id_of_its_own_and_a_sentence_in_both_languages()
    {
        Assert.Distinct(HubModules.Refusals.Select(static refusal => refusal.Rule));
        Assert.All(HubModules.Refusals, rule =>
        {
            Assert.Matches("^[a-z-]+\\.[a-z-]+$", rule.Rule);
            Assert.EndsWith("。", rule.Zh, StringComparison.Ordinal);
            Assert.EndsWith(".", rule.En, StringComparison.Ordinal);
        });
    }

    [Fact]
    public void Every_refusal_in_the_source_is_listed()
    {
        var declared = SourceFile
            .InFeatures()
            .SelectMany(static file => Regex.Matches(file.Text, @"Refusal \w+ =\s*new\(\s*""([^""]+)"))
            .Select(static match => match.Groups[1].Value);
        Assert.Contains(DuesRefusals.Channel, HubModules.Refusals);
        Assert.Equal(
            declared.Order(StringComparer.Ordinal),
            HubModules.Refusals.Select(static refusal => refusal.Rule)
        );
    }
}
