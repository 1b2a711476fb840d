using Bench.Releases;

namespace Web.Tests.Releases;

/// <summary>
/// A program written against a release keeps working. Nothing here has a golden file that could be written again.
/// </summary>
public sealed class ContractTests
{
    private static readonly Contract Today = CurrentContract.Read(Repository.Root());

    public static TheoryData<string> Releases() => new(Release.All.Select(static it => it.Name));

    [Fact]
    public void Every_release_is_recorded_and_has_its_section_in_the_changelog()
    {
        var headings = File.ReadLines(Path.Combine(Repository.Root(), "CHANGELOG.md"))
            .Where(static it => it.StartsWith("## ", StringComparison.Ordinal))
            .ToList();

        Assert.Equal(
            ["0021-d581292", "0096-86d5f595", "0112-24865ef7", "0139-562aa106"],
            Release.All.Take(4).Select(static it => it.Name)
        );
        var versions = headings.ConvertAll(static it => Version.Parse(it.Split(' ')[1]));
        Assert.Equal(versions.Distinct().OrderDescending(), versions);
        Assert.Equal(typeof(Release).Assembly.GetName().Version!.ToString(3), $"{versions[0]}");
        Assert.All(Release.All, release =>
            Assert.Contains(headings, it => it.Contains(release.Name.Split('-')[^1], StringComparison.Ordinal))
        );
    }

    [Theory]
    [MemberData(nameof(Releases))]
    public void Nothing_of_a_release_is_removed_retyped_or_newly_required(string name)
    {
        var broken = new Release(name)
            .ReadContract()
            .BrokenBy(Today)
            .Except(name == Release.All[0].Name ? Superseded() : [])
            .ToList();

        Assert.True(broken.Count == 0, string.Join('\n', broken));
    }

    [Fact]
    public void Only_what_the_second_release_changed_of_the_first_can_be_listed_as_superseded()
    {
        var first = Release.All[0].ReadContract();

        Assert.Empty(
            Superseded().Except(first.BrokenBy(Release.All[1].ReadContract()).Intersect(first.BrokenBy(Today)))
        );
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
    [InlineData("POST /api/gatherings/{}/opinions", "takes json.choice", "string", true, "aye|no", "has lost abstain")]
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
        Release.All[^1].ReadContract().BrokenBy(new Contract(terms));

    private static IEnumerable<string> Superseded() =>
        File.ReadLines(Path.Combine(Release.All[0].Folder, "superseded.txt")).Where(static it => it is [not '#', ..]);
}
