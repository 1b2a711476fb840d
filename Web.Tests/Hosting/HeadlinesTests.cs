using System.Text.Json.Nodes;
using Bench;
using Bench.Headlines;

namespace Web.Tests.Hosting;

public sealed class HeadlinesTests
{
    [Fact]
    public void Every_load_is_a_command_that_the_bench_takes() => Assert.All(Headline.All, static load =>
        {
            string[] database = load.UsesPostgres ? ["--database", "Host=localhost"] : [];
            string[] arguments =
            [
                .. load.Arguments.Split(' '),
                .. database,
                "--hub",
                typeof(Headline).Assembly.Location,
            ];
            Assert.Empty(BenchCommand.Create().Parse(arguments).Errors);
        });

    [Theory]
    [InlineData("""{"hub":{"p50_ms":24}}""", "24")]
    [InlineData("""{"hub":{"p50_ms":null}}""", "not reported")]
    [InlineData("{}", "not reported")]
    [InlineData("null", "failed")]
    public void A_figure_that_was_not_measured_is_not_shown_as_a_number(string report, string shown) =>
        Assert.Equal(
            shown,
            new HeadlineRun("room", "hub", "", 0, 1, JsonNode.Parse(report)).Read(new("p50", "hub/p50_ms"))
        );
}
