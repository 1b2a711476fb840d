using Modules.Study;
using Platform.Core;

namespace Grains.Tests.Study;

public sealed class TrainingRulesTests
{
    private static readonly DateTimeOffset Morning = new(2026, 3, 10, 6, 0, 0, TimeSpan.FromHours(8));

    [Theory]
    [InlineData(29, 0)]
    [InlineData(30, 0.5)]
    [InlineData(59, 0.5)]
    [InlineData(59.95, 1)]
    [InlineData(239, 3.5)]
    public void Hours_are_rounded_down_to_the_half(double minutes, double hours) =>
        Assert.Equal([(hours, null)], Credit((0, minutes)));

    [Fact]
    public void A_session_gives_at_most_4_hours_and_a_day_at_most_8() =>
        Assert.Equal(
            [(4, HourLimit.SessionCap), (3, null), (1, HourLimit.DayCap), (0, HourLimit.DayCap), (1, null)],
            Credit((0, 300), (300, 480), (480, 600), (600, 660), (1_080, 1_140))
        );

    [Fact]
    public void Overlapping_time_counts_once()
    {
        Assert.Equal([(2, null), (1, HourLimit.Overlap)], Credit((60, 180), (0, 120)));
        Assert.Equal([(3, null), (0, HourLimit.Overlap), (0, HourLimit.Overlap)], Credit((0, 180), (0, 60), (90, 150)));
        Assert.Equal(2.5, Credit((0, 100), (50, 150)).Sum(static it => it.Hours));
    }

    [Theory]
    [InlineData(-1, false, false)]
    [InlineData(29, true, true)]
    [InlineData(30, false, true)]
    [InlineData(35, false, false)]
    public void A_code_shows_for_30_seconds_and_works_for_5_more(int seconds, bool shown, bool works)
    {
        var (secret, later) = (new string('A', 64), Morning.AddSeconds(seconds));
        var code = RollingCode.Code(secret, Morning);
        Assert.Equal(
            (shown, works),
            (RollingCode.Code(secret, later) == code, RollingCode.IsCode(secret, code, later))
        );
    }

    [Fact]
    public void The_hall_code_can_be_typed_with_spaces_and_full_width_digits()
    {
        var (secret, now) = (new string('A', 64), DateTimeOffset.UnixEpoch.AddYears(56));
        Assert.True(
            RollingCode.IsCode(
                secret,
                string.Join(' ', RollingCode.Code(secret, now).Select(static it => (char)(it - '0' + '０'))),
                now
            )
        );
    }

    [Fact]
    public void The_higher_target_needs_183_days_in_post()
    {
        var (end, first) = (new DateOnly(2028, 1, 1), new DateOnly(2026, 7, 2));
        Assert.True(HourRules.HasOfficerTarget(2026, [(first, end)]));
        Assert.False(HourRules.HasOfficerTarget(2026, [(first.AddDays(1), end), (first.AddDays(1), end)]));
        Assert.True(
            HourRules.HasOfficerTarget(
                2026,
                [(first.AddDays(1), end), (new DateOnly(2024, 1, 1), new DateOnly(2026, 1, 1))]
            )
        );
    }

    [Theory]
    [InlineData("王小明", "王*明")]
    [InlineData("王芳", "王*")]
    [InlineData("欧阳小明", "欧**明")]
    [InlineData("𠮷小𠀀", "𠮷*𠀀")]
    [InlineData("王", "*")]
    public void A_certificate_masks_the_name(string name, string shown) => Assert.Equal(shown, ClassRules.Mask(name));

    private static (double Hours, HourLimit? Limit)[] Credit(params (double From, double To)[] minutes) =>
        [
            .. HourRules
                .Credit(
                    minutes.Select(static it => new AttendedSession(
                        HourKind.Lesson,
                        "",
                        "",
                        Morning.AddMinutes(it.From),
                        Morning.AddMinutes(it.To),
                        TimeSpan.FromMinutes(it.To - it.From)
                    )),
                    new HubCalendar()
                )
                .Select(static it => (it.Hours, it.Limit)),
        ];
}
