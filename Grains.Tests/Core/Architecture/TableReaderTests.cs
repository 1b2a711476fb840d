using Grains.Tests.Support;

namespace Grains.Tests.Core;

/// <summary>An area reads its own tables and those of the areas that it may use.</summary>
public sealed class TableReaderTests(SqliteFixture fixture) : IClassFixture<SqliteFixture>
{
    [Fact]
    public async Task Every_table_has_an_owning_area()
    {
        var tables = await fixture.Database.Query<string>(
            $"select name from pragma_table_list where type <> 'shadow' and name not like 'sqlite%'"
        );

        Assert.Contains("member", tables);
        Assert.All(tables, static table => Assert.Contains(Tables.Owners[table], Areas.All));
    }

    [Fact]
    public void No_area_reads_a_table_of_a_higher_one()
    {
        var listed = Tables.List("upward-reads.txt").ToHashSet();
        var found = SourceFile.InFeatures().SelectMany(UpwardReads).ToHashSet();

        Assert.True(
            found.IsSubsetOf(listed),
            $"Move the query up, or ask through an interface:\n{string.Join('\n', found.Except(listed))}"
        );
        Assert.True(
            listed.IsSubsetOf(found),
            $"Remove from upward-reads.txt:\n{string.Join('\n', listed.Except(found))}"
        );
    }

    [Theory]
    [InlineData("Platform/Core", "select id from node", "node")]
    [InlineData("Platform/Organisation", "from node n left join\n gathering g on g.node = n.id", "gathering")]
    [InlineData("Grains/Gatherings", "Sql.AnyRow($\"reflection r where r.seq = 1\")", "reflection")]
    [InlineData("Modules/Study", "select 1 from dues_month", "dues_month")]
    [InlineData("Modules/Supervision", "select 1 from dues_month", null)]
    [InlineData("Platform/Core", "from node in nodes", null)]
    [InlineData("Platform/Core", "// from node to node", null)]
    [InlineData("Platform/Core", "with held as (select 1) select * from held", null)]
    public void The_check_finds_each_way_of_reading_a_table(string folder, string text, string? forbidden) =>
        Assert.Equal(
            forbidden is null ? [] : [$"{folder}/A.cs reads {forbidden}"],
            UpwardReads(new SourceFile($"{folder}/A.cs", text))
        );

    private static IEnumerable<string> UpwardReads(SourceFile file) =>
        from table in Tables.ReadBy(file)
        where !Areas.MayRead(file, Tables.Owners[table])
        select $"{file.Name} reads {table}";
}
