using Modules.Services;

namespace Grains.Tests.Services;

public sealed class RotaTests
{
    private static readonly DateTimeOffset Tuesday = new(2026, 1, 6, 9, 0, 0, TimeSpan.FromHours(8));
    private static readonly RotaMember[] Three = [new("a", Tuesday), new("b", Tuesday), new("c", Tuesday)];

    [Fact]
    public void Each_of_16_agencies_is_on_duty_every_8_weeks_with_duty_on_Tuesdays_and_Thursdays()
    {
        RotaMember[] agencies = [.. Enumerable.Range(0, 16).Select(static nth => new RotaMember($"{nth}", Tuesday))];
        var turns = new List<RotaTurn>();
        foreach (
            var day in Enumerable
                .Range(0, 120)
                .SelectMany(static week => new[] { Tuesday.AddDays(7 * week), Tuesday.AddDays((7 * week) + 2) })
        )
        {
            turns.Add(new RotaTurn(Rota.Line(agencies, turns, day)[0], day));
        }

        Assert.Equal(agencies.Select(static it => it.Id), turns.Take(16).Select(static it => it.Member));
        Assert.All(turns.Zip(turns.Skip(16)), static pair =>
            Assert.Equal(pair.First with { At = pair.First.At.AddDays(56) }, pair.Second)
        );
    }

    [Fact]
    public void The_fewest_turns_come_before_the_longest_ago_and_turns_count_for_12_months()
    {
        RotaTurn[] turns = [Turn("a", 1), Turn("a", 2), Turn("c", 30), Turn("b", 40)];
        Assert.Equal(["c", "b", "a"], Rota.Line(Three, turns, Tuesday.AddDays(50)));
        Assert.Equal(["a", "c", "b"], Rota.Line(Three, turns, Tuesday.AddDays(370)));
    }

    [Fact]
    public void A_newcomer_starts_at_the_lowest_count_and_does_not_have_to_catch_up()
    {
        RotaMember[] members = [.. Three, new("new", Tuesday.AddDays(10))];
        RotaTurn[] turns =
        [
            Turn("a", 1),
            Turn("b", 2),
            Turn("c", 3),
            Turn("a", 4),
            Turn("b", 5),
            Turn("c", 6),
            Turn("a", 7),
        ];
        Assert.Equal(["new", "b", "c", "a"], Rota.Line(members, turns, Tuesday.AddDays(11)));
        Assert.Equal(["b", "c", "a", "new"], Rota.Line(members, [.. turns, Turn("new", 11)], Tuesday.AddDays(12)));
    }

    private static RotaTurn Turn(string member, int day) => new(member, Tuesday.AddDays(day));
}
