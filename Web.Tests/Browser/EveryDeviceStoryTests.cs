using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;
using Web.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>
/// From the summons to a formal vote. Two of a branch's three voters come, so there is neither a quorum nor a majority
/// without the member whose device is tried.
/// </summary>
[Trait("Category", "Browser")]
public sealed class EveryDeviceStoryTests(SmallHub hub) : IClassFixture<SmallHub>
{
    private static readonly string[] Names = ["方敏", "丁宁", "邓超"];
    private static int _branches;

    [Theory]
    [InlineData(OldBrowser.Chrome80)]
    [InlineData(OldBrowser.Ios14)]
    public async Task A_branch_meets_and_votes_in_the_oldest_browsers(string browser)
    {
        await using var chair = await DemoHub.VisitAsync(hub.Origin, $"{browser}-chair", phone: false, english: false);
        await using var member = await DemoHub.VisitAsync(hub.Origin, browser, phone: true, english: false);
        await OldBrowser.ImitateAsync(browser, chair, member);
        await PlayAsync(hub.Origin, chair, new ChromiumDevice(member));
        await member.ShootAsync("voted");
    }

    [Fact]
    public async Task A_member_takes_part_and_votes_in_WebKit()
    {
        await using var chair = await DemoHub.VisitAsync(hub.Origin, "webkit-chair", phone: false, english: false);
        await using var member = new WebKitDevice();
        await member.StartAsync();
        await PlayAsync(hub.Origin, chair, member);
    }

    [Fact]
    public async Task A_branch_meets_and_votes_behind_a_proxy_that_refuses_WebSocket()
    {
        using var files = new TemporaryFolder();
        var port = FreePort.Find();
        var origin = $"http://127.0.0.1:{port}";
        // It buffers answers, as proxies do unless they are told otherwise.
        await Nginx.StartAsync(
            files,
            $$"""
            server {
                listen 127.0.0.1:{{port}};
                if ($http_upgrade) { return 403; }
                location / {
                    proxy_set_header Host $http_host;
                    proxy_max_temp_file_size 0;
                    proxy_pass {{hub.Origin}};
                }
            }
            """
        );
        try
        {
            await using var chair = await DemoHub.VisitAsync(origin, "office-chair", phone: false, english: false);
            await using var member = await DemoHub.VisitAsync(origin, "office", phone: true, english: false);
            await PlayAsync(origin, chair, new ChromiumDevice(member));
            Assert.Matches("GET /hub[^\"]*\" 403 ", await File.ReadAllTextAsync(files["access.log"]));
        }
        finally
        {
            await Nginx.StopAsync(files);
        }
    }

    private async Task PlayAsync(string origin, Visitor chair, IDevice member)
    {
        var people = await FoundBranchAsync();
        await chair.ReturnAsync((people[0].Number, Person.Password));
        await member.OpenAsync(origin);
        await member.TypeAsync("sign-in-number", people[1].Number);
        await member.TypeAsync("sign-in-password", Person.Password);
        await member.TapAsync("sign-in-submit");
        await member.SeeAsync("nav-now");

        await chair.GoAsync("/summon");
        await chair.At("summon-kind-branchMeeting").CheckAsync();
        await chair.At("summon-topic").FillAsync("讨论学习安排");
        await chair.At("summon-submit").ClickAsync();
        await member.TapAsync("now-live-enter");

        await member.TypeAsync("composer", "Wednesday 12:30");
        await member.TapAsync("composer-send");
        await chair.MessageWith("Wednesday 12:30").WaitForAsync();
        await chair.SayAsync("现在表决。");
        await member.SeeAsync("room-message", "现在表决。");

        await chair.At("vote-new").ClickAsync();
        await chair.At("vote-title").FillAsync("每周三集中学习");
        await chair.At("vote-method-open").CheckAsync();
        await chair.ShootAsync("motion");
        await chair.At("vote-open").ClickAsync();
        foreach (var voter in new[] { member, new ChromiumDevice(chair) })
        {
            await voter.TapAsync("vote-aye");
            await voter.TapAsync("vote-send");
            await voter.SeeAsync("vote-done");
        }

        await Expect(chair.At("vote-ballots")).ToContainTextAsync("2");
        await chair.At("vote-close").ClickAsync();
        await chair.At("vote-close-confirm").ClickAsync();
        await member.SeeAsync("vote-result", "通过：赞成 2，需 2");
    }

    /// <summary>Its members, the secretary first.</summary>
    private async Task<RosterMember[]> FoundBranchAsync()
    {
        var count = Interlocked.Increment(ref _branches);
        var branch = $"b-device{count}";
        RosterMember[] members =
        [
            .. Names.Select(
                (name, n) =>
                    new RosterMember(
                        $"m-device{count}{n}",
                        RegistrationNumber.Mint(110_108, 2020, 7, (count * 10) + n),
                        name,
                        Category.Full,
                        Relation.Registered,
                        branch,
                        new DateOnly(2020, 7, 1),
                        null,
                        InitialCode.Hash(Person.Password),
                        false
                    )
            ),
        ];
        var node = new RosterNode(
            branch,
            Tenant.Root,
            NodeKind.Branch,
            $"第{count}站党支部",
            $"/{Tenant.Root}/{branch}/"
        );
        await hub
            .Services.GetRequiredService<RosterWriter>()
            .ImportAsync(new RosterPlan([node], members, [new RosterOffice(members[0].Id, Role.Secretary, branch)]));
        return members;
    }
}
