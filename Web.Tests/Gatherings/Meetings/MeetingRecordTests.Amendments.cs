using Grains.Gatherings;
using Platform.Core;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

/// <summary>Taking back a noted decision, and an excuse that an officer entered.</summary>
public sealed partial class MeetingRecordTests
{
    [Fact]
    public async Task A_noted_decision_is_taken_out_of_the_minutes_until_they_are_signed()
    {
        var (id, chair) = (await Call(), await As(Secretary));
        await Come(id, Company);
        var noted = await hub.SubmitAsync(
            id,
            new Decide(chair, Request, "周五大扫除"),
            new Decide(chair, Request, "周六大扫除")
        );
        await hub.SubmitAsync(id, new Close(chair));
        await Withdraw(Member, noted[0].Seq, "right.officer-only");

        await Withdraw(Secretary, noted[0].Seq);
        await Withdraw(Secretary, noted[0].Seq, "amendment.nothing");
        await Do(Secretary, $"{id}/minutes", new { version = 1 });
        var minutes = (await Get(Member, $"{id}/minutes")).Json;
        var content = minutes.GetProperty("content");
        Assert.Equal(
            "周六大扫除",
            Assert.Single(minutes.GetProperty("versions")[0].GetProperty("decisions").EnumerateArray()).GetString()
        );
        Assert.Equal(
            ["周六大扫除"],
            content
                .GetProperty("items")
                .EnumerateArray()
                .SelectMany(static it => Texts(it.GetProperty("decisions"), "text"))
        );
        Assert.Equal(["周五大扫除"], Texts(content.GetProperty("amendments"), "was"));
        await Withdraw(Secretary, noted[1].Seq, "minutes.decision-signed");

        Task Withdraw(Person by, long seq, string? refused = null) =>
            Do(
                by,
                $"{id}/decisions/withdraw",
                new
                {
                    requestId = Request,
                    decision = $"noted/{seq}",
                    reason = "日子说错了",
                },
                refused
            );
    }

    [Fact]
    public async Task An_officer_takes_back_an_excuse_that_an_officer_entered_and_the_member_is_told()
    {
        var (id, chair) = (await Call(GatheringType.Lesson), await As(Secretary));
        await hub.SubmitAsync(
            id,
            new ExcuseMember(chair, Member.Id, "出差"),
            new ExcuseMember(await As(Other), Other.Id, "值班")
        );
        Assert.Equal(2, await Excused());
        await Withdraw(Other, Member, "right.officer-only");
        await Withdraw(Secretary, Other, "plan.own-excuse");

        await Withdraw(Secretary, Member);
        Assert.Equal(1, await Excused());
        Assert.Contains("amended", await Notices(Member, id));
        Assert.DoesNotContain("amended", await Notices(Other, id));
        await hub.SubmitAsync(id, new Close(chair));

        async Task<int> Excused() => (await Read(Secretary, id, "counts")).GetProperty("excused").GetInt32();

        Task Withdraw(Person by, Person whose, string? refused = null) =>
            Do(
                by,
                $"{id}/excuse/withdraw",
                new
                {
                    requestId = Request,
                    member = whose.Id,
                    reason = "点错了人",
                },
                refused
            );
    }
}
