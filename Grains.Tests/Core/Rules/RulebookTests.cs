using Grains.Core;

namespace Grains.Tests.Core;

public sealed class RulebookTests
{
    [Fact]
    public void Every_rule_has_an_id_of_its_own_and_a_sentence_in_both_languages()
    {
        Assert.Distinct(Rulebook.All.Select(static refusal => refusal.Rule));
        Assert.All(Rulebook.All, rule =>
        {
            Assert.Matches("^[a-z-]+\\.[a-z-]+$", rule.Rule);
            Assert.EndsWith("。", rule.Zh, StringComparison.Ordinal);
            Assert.EndsWith(".", rule.En, StringComparison.Ordinal);
        });
    }
}
