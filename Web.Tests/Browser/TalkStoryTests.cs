using System.Globalization;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

[Trait("Category", "Browser")]
[Trait("Tier", "gate")]
public sealed class TalkStoryTests(DemoHub hub) : IClassFixture<DemoHub>
{
    [Fact]
    public async Task A_worker_and_an_employer_without_an_account_agree_and_the_employer_never_reads_the_name()
    {
        await using var phone = await hub.VisitAsync("mediation-worker", phone: true);
        await using var desk = await hub.VisitAsync("mediation-desk", phone: false);
        await using var employer = await hub.VisitAsync("mediation-employer", phone: true);
        await phone.ReturnAsync(hub.SignIns[3]);
        await desk.ReturnAsync(hub.SignIns[0]);
        await desk.GoAsync("/org/cases");

        await phone.GoAsync("/services");
        await phone.At("to-mediation").ClickAsync();
        await phone.At("mediation-new").ClickAsync();
        await phone.At("mediation-labour").CheckAsync();
        await phone.At("mediation-second").FillAsync("顺达物流");
        await phone.At("mediation-arose").FillAsync(Day(-20));
        await phone.At("mediation-subject").FillAsync("夜班补贴少发");
        await phone.At("mediation-text").FillAsync("底线是两千。");
        await phone.At("mediation-body").SelectOptionAsync(new Microsoft.Playwright.SelectOptionValue { Index = 2 });
        await Expect(phone.At("case-readers")).ToContainTextAsync(desk.Name);
        await phone.ShootAsync("mediation-form");
        await phone.At("mediation-send").ClickAsync();

        await desk.At("case-row").Filter(new() { HasText = "夜班补贴少发" }).ClickAsync();
        await desk.At("invite-second").ClickAsync();
        var code = (await desk.At("copy-field").InputValueAsync()).Split('\n')[1];
        await desk.At("invite-send").ClickAsync();
        await desk.At("mediations-propose").ClickAsync();
        await desk.At("mediation-step-text").FillAsync("补发两千四百元。");
        await desk.At("agreed-add").ClickAsync();
        await desk.At("agreed-day").FillAsync(Day(10));
        await desk.At("agreed-what").FillAsync("用人单位付款");
        await desk.At("mediation-step").ClickAsync();
        await phone.At("mediations-accept").ClickAsync();
        await phone.At("mediation-step").ClickAsync();
        await Expect(desk.At("accord")).ToContainTextAsync(phone.Name);
        await desk.ShootAsync("mediation-desk");

        await employer.GoAsync("/services/code");
        await employer.At("case-code").FillAsync(code);
        await employer.At("case-code-open").ClickAsync();
        await employer.At("code-replace").ClickAsync();
        await employer.At("code-replace-send").ClickAsync();
        await Expect(employer.At("case-thread")).ToContainTextAsync("更换了查询码");
        await employer.At("mediations-accept").ClickAsync();
        await employer.At("mediation-step").ClickAsync();
        await Expect(phone.At("case")).ToHaveAttributeAsync("data-state", "agreed");
        await Expect(employer.At("case")).ToHaveAttributeAsync("data-state", "agreed");
        await Expect(employer.At("case")).Not.ToContainTextAsync(phone.Name);
        await Expect(employer.At("case")).Not.ToContainTextAsync("底线");
        await employer.ShootAsync("mediation-agreed");
    }

    [Fact]
    public async Task A_member_opens_a_topic_and_reads_a_reply_as_it_comes()
    {
        await using var phone = await hub.VisitAsync("forum-member", phone: true);
        await using var other = await hub.VisitAsync("forum-other", phone: false);
        await phone.ReturnAsync(hub.SignIns[3]);
        await other.ReturnAsync(hub.SignIns[0]);
        await phone.GoAsync("/services/forum");
        await phone.At("topic-new").ClickAsync();
        await phone.At("topic-title").FillAsync("班车改到七点半");
        await phone.At("topic-text").FillAsync("大家觉得呢？");
        await phone.At("topic-send").ClickAsync();
        await Expect(phone.At("reflection")).ToHaveCountAsync(1);

        // Officers above don't have a branch's topics in their list, and come by the address.
        await other.GoAsync(new Uri(phone.Page.Url).AbsolutePath);
        foreach (var reply in (string[])["我去问问车队。", "车队下周加一班。"])
        {
            await other.At("reflection-text").FillAsync(reply);
            await other.At("reflection-send").ClickAsync();
            await Expect(phone.At("topic-thread")).ToContainTextAsync(reply);
            await Expect(other.At("reflection-text")).ToBeEmptyAsync();
        }

        await other.At("reflection-hide").ClickAsync();
        await other.At("ask-text").FillAsync("重复的话题");
        await other.At("ask-confirm").ClickAsync();
        await Expect(phone.At("reflection-appeal")).ToBeVisibleAsync();
    }

    private static string Day(int days) =>
        TestDate.Now.AddDays(days).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
}
