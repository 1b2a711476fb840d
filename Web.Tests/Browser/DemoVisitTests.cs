using System.Text.RegularExpressions;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using Platform.Storage;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>The first minute of somebody who tries the demo.</summary>
[Trait("Category", "Browser")]
public sealed class DemoVisitTests(MeetingDemoHub hub) : IClassFixture<MeetingDemoHub>
{
    private const string BranchTopic = "先办哪件实事";

    [Theory]
    [InlineData("member", true)]
    [InlineData("secretary", false)]
    public Task The_branchs_buttons_lead_to_a_flash_gathering_a_point_and_seats_that_fill(string role, bool phone) =>
        TourAsync(role, phone);

    [Fact]
    public async Task Headquarters_chairs_a_round_of_2000_people_who_also_come_to_the_next_one()
    {
        await using var chair = await EnterAsync("headquarters", phone: false);
        await chair.Page.GetByText(new Regex(@"\b2,0\d\d\b")).First.WaitForAsync();
        await chair.ShootAsync("demo-assembly");
        await chair.Page.ReloadAsync();
        await chair.At("round-publish").WaitForAsync();
        await Expect(chair.At("demo-guide")).ToHaveAttributeAsync("data-step", "closed");
        await chair.ShootAsync("demo-result");
        await chair.TapAsync("opinion-merge", "merge-choice", "merge-send");
        await chair.At("opinion-merged").First.WaitForAsync();
        await chair.TapAsync("round-publish");
        await Expect(chair.At("demo-next")).ToHaveTextAsync(chair.Says("去听党课", "Next: a lecture"));

        await using var second = await EnterAsync("headquarters", phone: false);
        await second.At("opinion-merged").First.WaitForAsync();
        await second.TapAsync("round-open");
        await second.At("round-question").FillAsync("还有呢？");
        await second.TapAsync("round-open-send");
        await Expect(second.At("round-standing")).ToContainTextAsync(new Regex(@"[12],\d{3}"));
        Assert.Empty(await SeatedTwiceAsync());

        // Or they would go on judging beside the other tests.
        await second.TapAsync("round-end-writing", "round-end-writing-send", "round-close", "round-close-send");
        await second.At("round-publish").WaitForAsync();
    }

    [Fact]
    public async Task So_it_does_after_a_restart_and_hours_later()
    {
        await hub.RestartAsync();
        await TourAsync("secretary", phone: true);
        hub.Clock.Elapse(TimeSpan.FromHours(3));
        await TourAsync("member", phone: false);
        await HearLectureAsync(hub, printed: 1);
    }

    [Fact]
    public async Task The_lecture_begins_for_the_first_printed_account()
    {
        // One in which nobody else has made it begin.
        var fresh = new MeetingDemoHub();
        try
        {
            await fresh.InitializeAsync();
            await HearLectureAsync(fresh, printed: 0);
        }
        finally
        {
            await fresh.DisposeAsync();
        }
    }

    [Fact]
    public async Task Whoever_follows_a_visitors_summons_leaves_the_other_meeting_and_so_does_the_visitor()
    {
        await using var secretary = await EnterAsync("secretary", phone: false);
        await secretary.At("console-close").WaitForAsync();
        // The first console stays open.
        await using var again = await hub.VisitAsync("demo-summoner", phone: false);
        await again.ReturnAsync(hub.SignIns[4]);
        await again.GoAsync("/summon");
        await again.At("summon-trial").CheckAsync();
        await again.TapAsync("summon-quick");
        await again.At("trial-line").WaitForAsync();

        await again.Page.GetByText("我在值班室，用手机参加。").First.WaitForAsync();

        Assert.Empty(await SeatedTwiceAsync());
        await again.TapAsync("console-close");
        await again.AnswerAsync();
        await again.At("trial-over").WaitForAsync();
    }

    private async Task TourAsync(string role, bool phone)
    {
        await using var visitor = await EnterAsync(role, phone);
        await visitor.At("demo-guide").WaitForAsync();
        var first = await visitor.Page.EvaluateAsync<int>(
            "async (topic) => (await (await fetch('/api/now')).json()).live.find((it) => it.topic.includes(topic)).counts.inside",
            BranchTopic
        );
        await visitor.ShootAsync("demo-first");
        await (role == "secretary" ? visitor.At("demo-next") : CardOf(visitor, BranchTopic)).ClickAsync();
        if (role == "member")
        {
            await TakePartAsync(visitor);
        }

        var said = $"到了 {Guid.NewGuid():N}"[..12];
        await visitor.SayAsync(said);
        await Expect(visitor.MessageWith(said).GetByTestId("message-points")).ToContainTextAsync("+1");
        await visitor.At("demo-point").WaitForAsync();
        await visitor.CheckAccessAsync("demo-point");
        await visitor.ShootAsync("demo-point");

        await visitor.TapAsync("demo-next");
        await visitor.At("console-close").WaitForAsync();
        // More than the visitor's own two accounts have come since.
        await visitor.Page.Locator(".roll .hall .here").Nth(first + 2).WaitForAsync();
        await visitor.ShootAsync("demo-console");
        Assert.Empty(await SeatedTwiceAsync());
    }

    private static async Task TakePartAsync(Visitor member)
    {
        // Once one is dealt, the others have written.
        await member.TapAsync("opinion-none");
        await member.At("opinion-dealt").WaitForAsync();
        await member.TapAsync("opinion-write");
        await member.At("opinion-text").FillAsync("末班车能不能推迟半小时");
        await member.At("opinion-alike").First.WaitForAsync();
        await member.ShootAsync("demo-write");
        await member.TapAsync("opinion-give");
        for (var n = 1; n <= 10; n++)
        {
            await Expect(member.At("round-progress")).ToContainTextAsync(member.Says($"第 {n} 条", $"{n} of"));
            await (n == 4 ? member.ShootAsync("demo-judge") : Task.CompletedTask);
            await member.TapAsync("opinion-agree");
        }

        await Expect(member.At("opinion").First.GetByTestId("opinion-reply")).ToBeVisibleAsync();
        await member.ShootAsync("demo-replies");
        await member.TapAsync("round-back");
    }

    private static async Task HearLectureAsync(DemoHub demo, int printed)
    {
        await using var visitor = await demo.VisitAsync("demo-listener", phone: true);
        await visitor.SignInAsync(demo.SignIns[printed]);
        var enter = CardOf(visitor, "把安全责任落到班组");
        if (printed == 0)
        {
            // Above the branches, Today only counts their meetings.
            await Expect(visitor.At("now-participation-line")).ToContainTextAsync(visitor.Says("正在开会", "meeting"));
            await visitor.TapAsync("nav-meetings");
            enter = visitor
                .At("meeting-coming")
                .Filter(new() { HasText = "把安全责任落到班组" })
                .Locator("a[href^='/room/']");
        }

        await Expect(enter).ToHaveTextAsync(visitor.Says("入座", "Take your seat"));
        await enter.ClickAsync();
        await Expect(visitor.At("call-says")).ToContainTextAsync(visitor.Says("在发言", "speaking"));
        await visitor.ShootAsync("demo-lecture");
        await visitor.At("screen").WaitForAsync();
        await visitor.ShootAsync("demo-screen");
    }

    private static ILocator CardOf(Visitor visitor, string topic) =>
        visitor.At("now-live-card").Filter(new() { HasText = topic }).GetByTestId("now-live-enter");

    private async Task<Visitor> EnterAsync(string role, bool phone)
    {
        var visitor = await hub.VisitAsync(
            $"demo-{role}-{(phone ? "phone" : "desk")}",
            phone,
            phone ? "en-GB" : "zh-CN"
        );
        await visitor.GoAsync("/");
        await visitor.At("demo-buttons").WaitForAsync();
        await visitor.ShootAsync("demo-buttons");
        await visitor.TapAsync($"demo-{role}");
        return visitor;
    }

    private Task<IReadOnlyList<string>> SeatedTwiceAsync() =>
        hub
            .Services.GetRequiredService<HubDatabase>()
            .Query<string>(
                $"""
                select a.member from attendance_mark a join gathering g on g.id = a.gathering where g.state = 'Open'
                group by a.member having sum(2 * a.inside - 1) > 1
                """
            );
}
