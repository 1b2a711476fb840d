using System.Text.RegularExpressions;

namespace Grains.Tests.Core;

/// <summary>Who belonged where, and as what, is asked of <c>RosterAsItWas</c> and worked out nowhere else.</summary>
public sealed partial class PastReaderTests
{
    /// <summary>These ask for how long Hub has seen a membership, or whether one ended by a transfer or during a vote.</summary>
    private static readonly string[] ReadEntries =
    [
        "GapLists",
        "MonthFacts",
        "RosterChangeQueries",
        "VirtualQueries",
        "VoteStore",
    ];

    [Fact]
    public void No_feature_works_out_past_people_by_itself() =>
        Assert.Equal(
            string.Join(' ', ReadEntries),
            string.Join(
                ' ',
                SourceFile
                    .InFeatures()
                    .Where(static it =>
                        !it.Name.StartsWith("Platform/Organisation/Past/", StringComparison.Ordinal)
                        && ReadsThePast().IsMatch(it.Text)
                    )
                    .Select(static it => Path.GetFileNameWithoutExtension(it.Name))
                    .Order(StringComparer.Ordinal)
            )
        );

    [Theory]
    [InlineData("from membership s join node n on n.id = s.node\n where s.since <= {at}", true)]
    [InlineData("coalesce(c.from_category, m.category)", true)]
    [InlineData("from membership s where s.until is null", false)]
    public void The_check_finds_both_ways_into_the_past(string text, bool reads) =>
        Assert.Equal(reads, ReadsThePast().IsMatch(text));

    [GeneratedRegex(
        @"\bmembership (\w+)\b[^;]*\b\1\.(since|until) [<>]|coalesce\([^,]*\.from_(node|category|relation)"
    )]
    private static partial Regex ReadsThePast();
}
