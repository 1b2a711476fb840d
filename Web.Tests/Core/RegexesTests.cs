using System.Reflection;
using System.Text.RegularExpressions;
using Web.Hosting;

namespace Web.Tests.Core;

public sealed class RegexesTests
{
    [Fact]
    public void Every_pattern_that_the_build_does_not_read_is_valid()
    {
        var patterns = WebHosting
            .Types.SelectMany(static type =>
                type.GetProperties(BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic)
            )
            .Where(static property => property.PropertyType == typeof(Regex))
            .ToList();

        Assert.InRange(patterns.Count, 100, int.MaxValue);
        Assert.All(patterns, static it => Assert.NotNull(it.GetValue(null)));
    }
}
