using Bench.Releases;

namespace Web.Tests.Releases;

/// <summary>A program that follows the manual of the last release keeps working.</summary>
public sealed class ContractTests
{
    private static readonly Contract Today = CurrentContract.Read(Repository.Root());
    private static readonly Contract Released = Contract.Parse(File.ReadLines(Release.ApiFile));

    public static TheoryData<string> Releases() => new(Release.All.Select(static it => it.Name));

    [Fact]
    public void Every_release_is_recorded_and_has_its_section_in_the_changelog()
    {
        var headings = File.ReadLines(Path.Combine(Repository.Root(), "CHANGELOG.md"))
            .Where(static it => it.StartsWith("## ", StringComparison.Ordinal))
            .ToList();

        Assert.Equal(
            ["0021-d581292", "0096-86d5f595", "0112-24865ef7", "0139-562aa106", "0160-d0d9c0f28", "0171-69b5f2b42"],
            Release.All.Take(6).Select(static it => it.Name)
        );
        var versions = headings.ConvertAll(static it => Version.Parse(it.Split(' ')[1]));
        Assert.Equal(versions.Distinct().OrderDescending(), versions);
        Assert.Equal(typeof(Release).Assembly.GetName().Version!.ToString(3), $"{versions[0]}");
        Assert.All(Release.All, release =>
            Assert.Contains(headings, it => it.Contains(release.Name.Split('-')[^1], StringComparison.Ordinal))
        );
    }

    [Fact]
    public void Nothing_documented_is_removed_retyped_or_newly_required_without_an_upgrade_step()
    {
        var intended = File.ReadLines(Release.BreaksFile).Select(static line => line.Split('\t')).ToList();
        var changelog = File.ReadAllText(Path.Combine(Repository.Root(), "CHANGELOG.md"));

        Assert.Equal(intended.Select(static it => it[0]).Order(StringComparer.Ordinal), Released.BrokenBy(Today));
        Assert.All(intended, it => Assert.Contains(it[1], changelog.Split("\n## ")[1], StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("GET /api/me")]
    [InlineData("GET /api/me gives json.offices[].role")]
    [InlineData("GET /api/gatherings/{}/log takes ?after")]
    [InlineData("method Hide takes 3")]
    [InlineData("event frame gives.m[message].text")]
    [InlineData("command hub audit verify")]
    [InlineData("command hub import takes --dry-run")]
    [InlineData("settings takes Room:MemberRate")]
    public void A_removal_is_noticed(string name) =>
        Assert.Equal(
            [$"{name} is removed"],
            BrokenBy(Today.Terms.Where(it => it.Name != name && !it.Owners.Contains(name)))
        );

    [Theory]
    [InlineData("method Extend", "takes 2", "string", true, "", "was integer and is string")]
    [InlineData("method Extend", "takes 3", "integer", true, "", "is new and required")]
    [InlineData("GET /api/me", "gives json.name", "object", true, "", "was string and is object")]
    [InlineData("GET /api/me", "gives json.name", "string", false, "", "may be absent")]
    [InlineData("POST /api/sign-in", "takes json.device", "string", true, "", "has become required")]
    [InlineData(
        "GET /api/gatherings/{}/rounds/{}",
        "gives json.stage",
        "string",
        true,
        "writing|judging|closed|published",
        "has lost empty"
    )]
    [InlineData("POST /api/sign-in", "takes json.more", "string", false, "", null)]
    [InlineData("method Extend", "takes 2", "number|string", true, "", null)]
    public void A_change_is_noticed_and_an_addition_is_allowed(
        string subject,
        string path,
        string types,
        bool always,
        string values,
        string? how
    )
    {
        var term = new Term(subject, path, types, always, values);

        Assert.Equal(
            how is null ? [] : [$"{term.Name} {how}"],
            BrokenBy(Today.Terms.Where(it => it.Name != term.Name).Append(term))
        );
    }

    private static string[] BrokenBy(IEnumerable<Term> terms) =>
        [.. Released.BrokenBy(new Contract(terms)).Except(Released.BrokenBy(Today))];
}
