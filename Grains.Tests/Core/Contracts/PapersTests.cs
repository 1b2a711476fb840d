using System.Text.RegularExpressions;
using Grains.Tests.Support;

namespace Grains.Tests.Core;

/// <summary>The manual's links work, and the tests that it names exist.</summary>
public sealed partial class PapersTests(SqliteFixture sqlite) : IClassFixture<SqliteFixture>
{
    [Fact]
    public void Every_test_that_the_promises_name_exists()
    {
        var root = Repository.Root();
        var named = TestName()
            .Matches(File.ReadAllText(Path.Combine(root, "docs", "develop", "promises.md")))
            .Select(m => m.Groups[1].Value)
            .ToHashSet();
        var source = string.Concat(
            new[] { "Grains.Tests", "Web.Tests" }
                .SelectMany(folder =>
                    Directory.EnumerateFiles(Path.Combine(root, folder), "*.cs", SearchOption.AllDirectories)
                )
                .Select(File.ReadAllText)
        );
        Assert.True(named.Count > 20);
        Assert.All(named, name => Assert.Contains($" {name}(", source, StringComparison.Ordinal));
    }

    [Fact]
    public void Every_relative_link_leads_to_a_file_and_its_heading()
    {
        var links = (
            from page in Manual().Concat(Directory.GetFiles(Repository.Root(), "*.md"))
            from link in RelativeLink().Matches(InlineCode().Replace(WithoutCodeBlocks(page), ""))
            select (Page: page, Target: link.Groups[1].Value)
        ).ToList();
        var broken = links.FindAll(static link => !Resolves(link.Page, link.Target));

        Assert.NotEmpty(links);
        Assert.True(broken.Count == 0, $"Broken links:\n{string.Join('\n', broken)}");
    }

    [Fact]
    public async Task Every_table_is_listed_under_the_area_that_owns_it()
    {
        var tables = await sqlite.Database.Query<string>($"select name from sqlite_master where type = 'table'");
        var rows = File.ReadAllLines(Path.Combine(Repository.Root(), "docs", "develop", "schema.md"));
        Assert.All(tables.Where(Tables.Owners.ContainsKey), table =>
            Assert.Contains(
                $"`{table}`",
                rows.Single(row => row.StartsWith($"| [{Tables.Owners[table]}]", StringComparison.Ordinal)),
                StringComparison.Ordinal
            )
        );
    }

    private static string[] Manual() =>
        Directory.GetFiles(Path.Combine(Repository.Root(), "docs"), "*.md", SearchOption.AllDirectories);

    private static bool Resolves(string page, string link)
    {
        var parts = link.Split('#', 2);
        var target = parts[0].Length == 0 ? page : Path.Combine(Path.GetDirectoryName(page)!, parts[0]);
        return parts.Length == 1 ? Path.Exists(target) : File.Exists(target) && Anchors(target).Contains(parts[1]);
    }

    /// <summary>The anchors that GitHub gives to a page's headings.</summary>
    private static IEnumerable<string> Anchors(string page) =>
        from heading in Heading().Matches(WithoutCodeBlocks(page))
        select Punctuation().Replace(heading.Groups[1].Value, "").Replace(' ', '-').ToLowerInvariant();

    private static string WithoutCodeBlocks(string page) => CodeBlock().Replace(File.ReadAllText(page), "");

    [GeneratedRegex(@"\]\((?![a-z]+:)([^)\s]+)\)")]
    private static partial Regex RelativeLink();

    [GeneratedRegex("^#+ (.+)$", RegexOptions.Multiline)]
    private static partial Regex Heading();

    [GeneratedRegex(@"[^\w -]")]
    private static partial Regex Punctuation();

    [GeneratedRegex("```.*?```", RegexOptions.Singleline)]
    private static partial Regex CodeBlock();

    [GeneratedRegex(@"`[^`\n]*`")]
    private static partial Regex InlineCode();

    [GeneratedRegex("`([A-Za-z0-9]+(?:_[A-Za-z0-9]+){2,})`")]
    private static partial Regex TestName();
}
