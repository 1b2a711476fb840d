using Microsoft.Playwright;
using Web.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>
/// A member on a phone transfers in two taps and photographs a paper; the source's secretary and committee at desks and
/// the target's secretary on a phone in English take it on, all live. Then a card, the pocket list and a whole unit.
/// </summary>
[Trait("Category", "Browser")]
public sealed class TransferTests(DemoHub hub) : IClassFixture<DemoHub>
{
    private static readonly string Picture = Path.Combine(
        DemoHub.Screenshots,
        "..",
        "..",
        "Web",
        "ClientApp",
        "public",
        "icons",
        "hub-192.png"
    );

    [Fact]
    [Trait("Database", "Both")]
    public async Task A_relation_moves_from_the_phone_to_both_receipts_while_three_people_watch()
    {
        hub.Services.StartJobClock();
        await using var member = await hub.VisitAsync("transfer-member", phone: true);
        await using var source = await hub.VisitAsync("transfer-source", phone: false);
        await using var committee = await hub.VisitAsync("transfer-committee", phone: false);
        await using var target = await hub.VisitAsync("transfer-target", phone: true, "en-GB");
        await member.ReturnAsync(hub.SignIns[1]);
        await source.ReturnAsync(hub.SignIns[4]);
        await committee.ReturnAsync(hub.SignIns[0]);
        await target.ReturnAsync(hub.SignIns[7]);
        await source.GoAsync("/org");
        await source.OpenPlaceAsync("members", "tab-transfers");
        await source.Page.GetByText(source.Says("没有等待办理的转接", "No transfer is waiting")).WaitForAsync();
        await target.GoAsync("/org/transfers");
        await target.Page.GetByText(target.Says("没有等待办理的转接", "No transfer is waiting")).WaitForAsync();

        var id = await ApplyAsync(member, (await TargetNameAsync(target)).Trim());
        await AgreeAsync(source, member);
        await committee.GoAsync("/transfer/" + id);
        await committee.At("transfer-advance").ClickAsync();
        await committee.ShootAsync("transfer-issue");
        await committee.CheckAccessAsync("transfer-issue");
        await committee.At("advance-confirm").ClickAsync();
        await Expect(member.At("transfer-state").First).ToHaveAttributeAsync("data-state", "targetCommitteeReceived");
        await AcceptAsync(target, member, source);
    }

    [Theory]
    [InlineData("zh", true)]
    [InlineData("en", false)]
    public async Task What_was_begun_and_not_sent_is_found_again_and_continued_or_discarded(string language, bool phone)
    {
        await using var member = await hub.VisitAsync($"draft-{language}", phone, language == "en" ? "en-GB" : "zh-CN");
        await member.ReturnAsync(hub.SignIns[3]);
        await member.GoAsync("/transfer/new");
        await member.At("target").First.ClickAsync();
        await member.At("transfer-keep").ClickAsync();
        await member.At("transfer-draft").WaitForAsync();
        await Expect(member.At("transfer-start")).ToHaveCountAsync(0);
        await Look.LookAsync(member, "transfer-draft");

        await member.Page.ReloadAsync();
        await member.At("draft-continue").ClickAsync();
        await member.At("transfer-send").WaitForAsync();
        await Look.LookAsync(member, "transfer-draft-case", "h2,legend,.button");
        await member.Page.GoBackAsync();
        await member.At("draft-discard").ClickAsync();
        await member.At("ask-confirm").ClickAsync();
        await member.At("transfer-start").WaitForAsync();
        await Expect(member.At("transfer-draft")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task A_pocket_member_is_invited_with_one_tap_and_accepts_with_two_and_a_visit_is_one_tap()
    {
        await using var member = await hub.VisitAsync("pocket-member", phone: true);
        await using var root = await hub.VisitAsync("pocket-root", phone: true);
        await member.ReturnAsync(hub.SignIns[2]);
        await root.ReturnAsync(hub.SignIns[6]);
        await member.GoAsync("/");
        var me = await member.Page.EvaluateAsync<string[]>(
            "fetch('/api/me').then(it => it.json()).then(it => [it.node, it.name])"
        );

        await root.GoAsync($"/org/pocket?node={me[0]}");
        await root.At("pocket-of-pocket").CheckAsync();
        var line = root.At("pocket-person")
            .Filter(new LocatorFilterOptions { HasText = "以后再说" })
            .Filter(new LocatorFilterOptions { HasText = me[1] });
        await line.GetByTestId("pocket-invite").ClickAsync();
        await member.At("now-invitation").GetByRole(AriaRole.Link).ClickAsync();
        await member.At("invitation").WaitForAsync();
        await member.ShootAsync("invitation");
        await member.CheckAccessAsync("invitation");
        await member.At("invitation-accept").ClickAsync();
        await member.At("transfer-withdraw").WaitForAsync();

        await root.GoAsync("/org/coverage");
        await root.At("to-visits").ClickAsync();
        await root.At("visit").First.ClickAsync();
        await Expect(root.At("visits-sum")).ToContainTextAsync("已走访 3 家");
    }

    [Fact]
    public async Task A_letter_in_a_pocket_a_card_and_a_whole_unit_have_their_screens()
    {
        await using var member = await hub.VisitAsync("transfer-guest", phone: true, "en-GB");
        await using var secretary = await hub.VisitAsync("transfer-secretary", phone: false);
        await using var root = await hub.VisitAsync("transfer-root", phone: false);
        await member.ReturnAsync(hub.SignIns[5]);
        await secretary.ReturnAsync(hub.SignIns[4]);
        await root.ReturnAsync(hub.SignIns[6]);

        await member.GoAsync("/transfer");
        await member.At("card-start").ClickAsync();
        await member.At("target").First.WaitForAsync();
        await member.At("target").First.ClickAsync();
        await member.At("card-confirm").ClickAsync();
        await Expect(member.At("card-state")).ToHaveAttributeAsync("data-state", "requested");
        await secretary.GoAsync("/org/cards");
        await secretary.At("card-row").First.ClickAsync();
        await secretary.At("card-give").ClickAsync();
        await Expect(member.At("card-state")).ToHaveAttributeAsync("data-state", "running");
        await member.ShootAsync("card");
        await member.CheckAccessAsync("card");

        await root.GoAsync("/org/pocket");
        await root.At("pocket-neverStarted").WaitForAsync();
        var visits = int.Parse(
            await root.At("pocket-visits").InnerTextAsync(),
            System.Globalization.CultureInfo.InvariantCulture
        );
        await Expect(root.Page.Locator("label", new PageLocatorOptions { Has = root.At("pocket-of-pocket") }))
            .ToContainTextAsync("2,441");
        await root.At("pocket-of-pocket").CheckAsync();
        await root.At("pocket-more").ClickAsync();
        await Expect(root.At("pocket-person")).ToHaveCountAsync(100);
        await root.At("pocket-seek").First.ClickAsync();
        await root.At("seek-note").FillAsync("家中无人");
        await root.At("seek-save").ClickAsync();
        await Expect(root.At("pocket-visits")).ToHaveTextAsync($"{visits + 1}");

        await root.GoAsync("/org/unit-transfer");
        await root.At("target-search").FillAsync("财务");
        await root.At("target").Filter(new LocatorFilterOptions { HasText = "财务" }).First.ClickAsync();
        await root.At("target-search").FillAsync("审计");
        await root.At("target").Filter(new LocatorFilterOptions { HasText = "审计" }).First.ClickAsync();
        await root.At("unit-preview").WaitForAsync();
        await root.ShootAsync("unit");
        await root.CheckAccessAsync("unit");
        await root.At("unit-confirm").ClickAsync();
        // With the refusal as the other match, a failure names its rule.
        await Expect(root.At("transfer-state").Or(root.At("refusal")).First)
            .ToHaveAttributeAsync("data-state", "targetCommitteeReceived");
        await root.ShootAsync("unit-case");
        await root.CheckAccessAsync("unit-case");
    }

    private static async Task<string> TargetNameAsync(Visitor target)
    {
        await target.GoAsync("/branch");
        var name = await target.Page.Locator("main h1").TextContentAsync();
        await target.GoAsync("/org/transfers");
        return name ?? "";
    }

    private static async Task<string> ApplyAsync(Visitor member, string target)
    {
        await member.GoAsync("/me");
        await member.At("to-transfer").ClickAsync();
        await member.At("transfer-start").WaitForAsync();
        await member.At("transfer-start").ClickAsync();
        await member.At("target").First.WaitForAsync();
        // Two taps: the branch, and yes.
        await member.At("target").Filter(new LocatorFilterOptions { HasText = target }).First.ClickAsync();
        await member.At("transfer-confirm").WaitForAsync();
        await member.ShootAsync("transfer-confirm");
        await member.CheckAccessAsync("transfer-confirm");
        await member.At("transfer-confirm").ClickAsync();
        await member.At("transfer-progress").WaitForAsync();
        await member.At("paper-file-duesProof").SetInputFilesAsync(Picture);
        await Expect(member.At("paper-duesProof")).ToHaveAttributeAsync("data-state", "waiting");
        await member.ShootAsync("transfer-case");
        await member.CheckAccessAsync("transfer-case");
        return new Uri(member.Page.Url).Segments[^1];
    }

    private static async Task AgreeAsync(Visitor source, Visitor member)
    {
        await source.At("transfer-row").First.WaitForAsync();
        await source.ShootAsync("transfer-desk");
        await source.CheckAccessAsync("transfer-desk");
        await source.At("transfer-row").First.ClickAsync();
        await source.At("paper-accept-duesProof").ClickAsync();
        await Expect(member.At("paper-duesProof")).ToHaveAttributeAsync("data-state", "accepted");
        await source.ShootAsync("transfer-case");
        await source.CheckAccessAsync("transfer-case");
        await source.At("transfer-advance").ClickAsync();
        await source.At("advance-confirm").ClickAsync();
        await Expect(member.At("transfer-state").First).ToHaveAttributeAsync("data-state", "sourceBranchOk");
    }

    private static async Task AcceptAsync(Visitor target, Visitor member, Visitor source)
    {
        await target.At("transfer-row").First.WaitForAsync();
        await target.At("transfer-row").First.ClickAsync();
        await target.At("transfer-advance").WaitForAsync();
        await target.At("transfer-advance").ClickAsync();
        await target.ShootAsync("transfer-accept");
        await target.At("advance-confirm").ClickAsync();
        // The clock files within seconds, and both receipts come in.
        foreach (var visitor in new[] { member, source, target })
        {
            await Expect(visitor.At("transfer-state").First).ToHaveAttributeAsync("data-state", "filed");
        }

        await member.At("transfer-filings").WaitForAsync();
        await member.ShootAsync("transfer-filed");
        await member.CheckAccessAsync("transfer-filed");
        await source.ShootAsync("transfer-filed");
        await member.GoAsync("/transfer");
        await member.At("transfer-row").First.WaitForAsync();
        await member.ShootAsync("transfer-moved");
    }
}
