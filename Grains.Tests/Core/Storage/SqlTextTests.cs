using System.Data.Common;
using System.Text.RegularExpressions;
using Platform.Core;
using Platform.Storage;

namespace Grains.Tests.Core;

/// <summary>
/// S8: a value reaches the database as a parameter only. SQL is constant text, or a <see cref="Platform.Storage.Sql"/>,
/// which takes text and values apart.
/// </summary>
public sealed partial class SqlTextTests
{
    [Fact]
    public void S8_no_sql_is_interpolated_or_put_together_from_values()
    {
        var sources = Projects
            .SelectMany(project =>
                Directory.GetFiles(Path.Combine(Repository.Root(), project), "*.cs", SearchOption.AllDirectories)
            )
            .Select(static path => path.Replace('\\', '/'))
            .Where(path =>
                !path.Contains("/bin/", StringComparison.Ordinal) && !path.Contains("/obj/", StringComparison.Ordinal)
            )
            .ToList();

        var guilty = sources.SelectMany(path =>
            Interpolated()
                .Matches(File.ReadAllText(path))
                .Where(match => Sql().IsMatch(match.Value))
                .Select(match => $"{Path.GetFileName(path)}: {match.Value}")
        );

        Assert.True(sources.Count > 200, "The sources were not found.");
        Assert.Empty(guilty);
    }

    [Theory]
    [InlineData("var sql = $\"select * from x where id = {id}\";", true)]
    [InlineData("var sql = $\"\"\"\n    delete from x where id = {id}\n    \"\"\";", true)]
    [InlineData("var sql = \"select * from x where id = '\" + id;", true)]
    [InlineData("throw new E($\"The file {name} cannot be opened.\");", false)]
    [InlineData("new Changes().Must($\"delete from x where id = {id}\");", false)]
    [InlineData("await database.Query<Row>($\"\"\"\n    select * from x where id = {id}\n    \"\"\");", false)]
    [InlineData("await transaction.Execute($\"delete from x where id = {id}\");", false)]
    [InlineData("await connection.ExecuteAsync($\"delete from x where id = {id}\");", true)]
    [InlineData("await database.Query<(long, string)>($\"select id from x where id = {id}\");", false)]
    [InlineData("await connection.QueryAsync<Row>($\"select * from x where id = {id}\");", true)]
    public void The_check_sees_what_it_is_to_see(string source, bool guilty) =>
        Assert.Equal(guilty, Interpolated().Matches(source).Any(match => Sql().IsMatch(match.Value)));

    [Fact]
    public void What_may_be_handed_values_within_sql_takes_them_apart()
    {
        var methods = new[] { typeof(Changes), typeof(HubDatabase), typeof(TransactionSql) }
            .SelectMany(static type => type.GetMethods())
            .Where(static method => method.Name is "Must" or "May" or "Query" or "First" or "Stream" or "Execute")
            .ToArray();
        Assert.Equal(8, methods.Length);
        Assert.All(methods, static method =>
            Assert.Equal(
                typeof(Platform.Storage.Sql),
                method.GetParameters().First(static p => p.ParameterType != typeof(DbTransaction)).ParameterType
            )
        );
    }

    private static readonly string[] Projects = ["Platform", "Grains", "Modules", "Web", "Demo", "Silo", "Bench"];

    // Interpolated text, or text with something added that begins in lower case: a constant begins in upper case.
    [GeneratedRegex(
        "(?<!\\b(?:(?:Must|May|Execute|(?:Query|First|Stream)<[^;>]+>)\\(|Sql \\w+ =>?|Sql \\w+\\([^()]*\\) =>)\\s*)(?<!\\$)\\$+@?\"\"\".*?\"\"\"|(?<!\\b(?:(?:Must|May|Execute|(?:Query|First|Stream)<[^;>]+>)\\(|Sql \\w+ =>?|Sql \\w+\\([^()]*\\) =>)\\s*)(?<!\\$)\\$+@?\"(?!\"\").*?\"|\"[^\"\n]*\"\\s*\\+\\s*[a-z_]\\w*",
        RegexOptions.Singleline
    )]
    private static partial Regex Interpolated();

    [GeneratedRegex(
        @"\b(select\s|insert\s+into|update\s+\w+\s+set|delete\s+from|create\s+table|drop\s|copy\s+\w+\s*\()",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex Sql();
}
