using System.Text.RegularExpressions;
using Platform.Storage;

namespace Grains.Tests.Core;

/// <summary>A type's name alone locates nothing, and a whole exception brings its message into the log.</summary>
public sealed partial class FaultLoggingTests
{
    [Fact]
    public void Exceptions_are_logged_through_Fault_alone() =>
        Assert.Empty(
            from file in SourceFile.InLibraries("Silo")
            from match in OtherWay().Matches(file.Text)
            select $"{file.Name}: {match.Value}"
        );

    [Theory]
    [InlineData("LogLost(id, fault.GetType().Name);", true)]
    [InlineData("_log.Away(error.Message);", true)]
    [InlineData("private partial void Failed(Exception fault);", true)]
    [InlineData("log.Fault(fault, source.GetType().Name);", false)]
    public void The_check_finds_the_other_ways(string code, bool isFound) =>
        Assert.Equal(isFound, OtherWay().IsMatch(code));

    [Fact]
    public void Repeats_are_counted_and_logged_once_a_minute()
    {
        var clock = new FakeClock();
        var repeats = new FaultRepeats(clock);

        Assert.True(repeats.ShouldLog("a", out _));
        clock.Advance(FaultRepeats.Interval / 2);
        Assert.False(repeats.ShouldLog("a", out _));
        Assert.True(repeats.ShouldLog("b", out _));
        clock.Advance(FaultRepeats.Interval / 2);
        Assert.True(repeats.ShouldLog("a", out var count));
        Assert.Equal(3, count);
    }

    [GeneratedRegex(
        """
            partial\svoid\s\w+\([^)]*Exception\b
            | \b(Log[A-Z]\w*\(|_?log(ger)?\.\w+\(|\w+\(\s*_?log(ger)?,)
                [^;]*(fault|error|[eE]xception)[()?]*\.(GetType|Message|ToString|StackTrace)
            """,
        RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex OtherWay();
}
