using Platform.Core;
using static Grains.Tests.Core.HandwrittenTables;

namespace Grains.Tests.Core;

/// <summary>What a roster does not say is asked, or stays unknown. It is read on 1 December 2026.</summary>
public sealed class RosterUnknownTests
{
    private const string Heading = "姓名,入党日期,转正日期\n林望舒,2015-06-01,2016-06-01\n";

    [Fact]
    public void A_recent_member_without_a_day_of_confirmation_is_asked_about_before_she_gets_a_vote()
    {
        const string Text = Heading + "沈砚,2025-10-01,\n乔木,2001-07-01,";

        var requested = Check(Text);

        Assert.True(requested.Preview.Doubts is [{ Kind: "probation", Line: 3 }]);
        Assert.Equal(["林望舒", "乔木"], requested.Good().Members.Select(static it => it.Name));
        var ticked = Check(Text, Branch with { Taken = [new("", 3)] }).Good().Members[1];
        Assert.Equal(("沈砚", Category.Full, null), (ticked.Name, ticked.Category, ticked.Confirmed));
    }

    [Fact]
    public void A_day_of_confirmation_that_is_still_to_come_is_the_end_of_probation()
    {
        var member = Check(Heading + "沈砚,2025-10-01,2027-04-01").Good().Members[1];

        Assert.Equal((Category.Probationary, new DateOnly(2027, 4, 1)), (member.Category, member.Confirmed));
    }

    [Fact]
    public void A_full_member_whose_confirmation_is_still_to_come_is_asked_about() =>
        Assert.True(
            Check("姓名,类别,转正日期\n林望舒,正式党员,2016-06-01\n沈砚,正式党员,2027-04-01").Preview.Doubts
                is [{ Kind: "probation", Line: 3 }]
        );

    [Fact]
    public void An_arrival_without_a_month_never_becomes_the_first_of_January()
    {
        const string Text = "姓名,转入日期\n林望舒,2019年\n沈砚,2026年\n乔木,2026年3月5日";

        Assert.True(Check(Text).Preview.Doubts is [{ Kind: "arrived", Line: 3 }]);
        Assert.Equal(
            [null, null, new DateOnly(2026, 3, 5)],
            Check(Text, Branch with { Taken = [new("", 3)] }).Good().Members.Select(static it => it.Arrived)
        );
    }
}
