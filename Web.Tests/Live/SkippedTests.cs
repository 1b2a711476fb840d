namespace Web.Tests.Live;

/// <summary>How the bench's clients tell a late message from a doubled one.</summary>
public sealed class SkippedTests
{
    [Fact]
    public void A_message_that_was_overtaken_is_late_the_first_time_and_a_duplicate_the_second()
    {
        var skipped = new Skipped();
        skipped.Add(4, 6);

        Assert.True(skipped.Remove(5, 5));
        Assert.False(skipped.Remove(5, 5));
        Assert.False(skipped.Remove(3, 3));
        Assert.Equal(4, skipped.Lowest);
        Assert.True(skipped.Remove(4, 4));
        Assert.Equal(6, skipped.Lowest);
        Assert.True(skipped.Remove(6, 6));
        Assert.Equal(long.MaxValue, skipped.Lowest);
    }
}
