using System.Text.RegularExpressions;
using Bench.Releases;
using Storage;

namespace Web.Tests.Releases;

/// <summary>What users stored with a release opens whole.</summary>
[Trait("Database", "Both"), Trait("Category", "Slow")]
public sealed partial class StoredDataTests
{
    private static readonly TimeSpan OverAYear = TimeSpan.FromDays(400);

    [Theory]
    [MemberData(nameof(ContractTests.Releases), MemberType = typeof(ContractTests))]
    public async Task The_migrations_keep_every_column_and_every_value_of_a_release(string release)
    {
        await using var data = await ReleasedData.OfAsync(release);
        var before = await data.ColumnsAsync();

        await (await HubDatabase.OpenAsync(data.Storage)).DisposeAsync();

        var lost = Lost(before, await data.ColumnsAsync()).Where(it => release != ReleasedData.First || !ChangedBySecondRelease().IsMatch(it)).ToList();
        Assert.True(lost.Count == 0, string.Join('\n', lost));
    }

    [Fact]
    public async Task A_dropped_column_and_a_deleted_row_are_noticed()
    {
        await using var data = await ReleasedData.OfAsync(Release.All[^1].Name);
        var before = await data.ColumnsAsync();

        await data.ExecuteAsync($"alter table catch_up drop column text");
        Assert.Equal(["catch_up.text"], Lost(before, await data.ColumnsAsync()));

        await data.ExecuteAsync($"delete from reaction where gathering = {Story.MeetingOf("flash")}");
        Assert.Contains("reaction.emoji", Lost(before, await data.ColumnsAsync()));
    }

    [Theory]
    [MemberData(nameof(ContractTests.Releases), MemberType = typeof(ContractTests))]
    public async Task All_that_a_release_stored_reads_back_also_after_the_daily_job_a_year_later(string release)
    {
        await using var data = await ReleasedData.OfAsync(release);
        await data.StartAsync();
        AssertNone(await data.DifferencesAsync());

        await data.ExpireAsync(OverAYear);

        var later = await data.DifferencesAsync();
        // The first release had no retention rules, so none touches its data.
        Assert.Equal(release != ReleasedData.First, later.Exists(ExpiredByItsOwnRules().IsMatch));
        AssertNone(later.FindAll(static it => !ExpiredByItsOwnRules().IsMatch(it)));

        void AssertNone(List<string> differences)
        {
            differences.RemoveAll(it => Corrected().IsMatch($"{release} {it}"));
            Assert.True(differences.Count == 0, string.Join('\n', differences.Distinct()));
        }
    }

    private static IEnumerable<string> Lost(Dictionary<string, string[]> before, Dictionary<string, string[]> after) =>
        from column in before
        let kept = after.GetValueOrDefault(column.Key)?.CountBy(static it => it).ToDictionary()
        where kept is null || column.Value.CountBy(static it => it).Any(it => kept.GetValueOrDefault(it.Key) < it.Value)
        select column.Key;

    /// <summary>Traces of who voted in secret, a renamed kind and column, and the wording of a rule. The changelog names them.</summary>
    [GeneratedRegex(@"^((ballot|ballot_count|virtual_ballot)\..*|virtual_election\.tally|gathering\.type|filing\.transfer|point_rule\.zh)$")]
    private static partial Regex ChangedBySecondRelease();

    /// <summary>The 生活会 of a whole branch has its right name, and the days for an objection end with the last of them.</summary>
    [GeneratedRegex("""^0021.*\.type was "democraticLife" and is "organisationalLife"$|^0096.*\.disputeUntil was \d+ and is \d+99999$""")]
    private static partial Regex Corrected();

    /// <summary>Media and the times of coming after a year, and the log of a 生活会 after 30 days.</summary>
    [GeneratedRegex(@"^/api/media/|Life0*/log:|/roster \.lines\[\]\.firstInAt ")]
    private static partial Regex ExpiredByItsOwnRules();
}
