using Web.Tests.Organisation;
using Web.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>A branch with a single officer, who resets a member's password while their 生活会 is open.</summary>
[Trait("Category", "Browser")]
public sealed class ResetAccountStoryTests(SmallHub hub) : IClassFixture<SmallHub>
{
    private const string Password = "窗外有三棵银杏树 2027";

    [Fact]
    public async Task Another_member_confirms_the_owner_in_the_room_and_every_page_follows_without_a_reload()
    {
        var secretary = await hub.AddSecretaryAsync();
        var (forgetful, other) = (await hub.AddMemberAsync(secretary.Node), await hub.AddMemberAsync(secretary.Node));
        var id = TestGatherings.NewId();
        await hub.DoAsync(
            secretary,
            "/api/gatherings",
            new
            {
                id,
                node = secretary.Node,
                type = "organisationalLife",
                topic = "年度总结",
            }
        );
        await using var chair = await VisitAsync("chair", secretary.Number, Person.Password, $"/console/{id}");
        await using var peer = await VisitAsync("peer", other.Number, Person.Password, $"/room/{id}");

        await ResetAsync(forgetful, secretary);
        await Expect(chair.At("owner-check")).ToContainTextAsync(forgetful.Name);
        await Expect(chair.At("owner-confirm")).ToHaveCountAsync(0);
        await using var owner = await VisitAsync("owner", forgetful.Number, Password, $"/room/{id}");
        await owner.TapAsync("owner-ask");
        await peer.At("owner-confirm").WaitForAsync();
        Assert.Empty(await Look.EverywhereAsync(owner, "awaiting"));
        Assert.Empty(await Look.EverywhereAsync(peer, "asked"));

        await peer.TapAsync("owner-confirm", "ask-confirm");
        await Expect(chair.At("owner-check")).ToHaveCountAsync(0);
        await Expect(owner.At("owner-awaiting")).ToHaveCountAsync(0);
        await owner.SayAsync("我来了");
        await peer.MessageWith("我来了").WaitForAsync();

        await peer.TapAsync("owner-undo");
        await Task.WhenAll(chair.At("owner-check").WaitForAsync(), owner.At("owner-awaiting").WaitForAsync());
        await peer.At("owner-confirm").WaitForAsync();

        var check = (await hub.ReadAsync(other, "/api/owner-checks"))[0].Text("id");
        await hub.DoAsync(
            Tenant.OfficerAbove,
            $"/api/dues/requests/{check}",
            new { requestId = Moves.Request(), grant = true }
        );
        await Expect(peer.At("owner-check")).ToHaveCountAsync(0);
        await Expect(owner.At("owner-awaiting")).ToHaveCountAsync(0);
    }

    private async Task ResetAsync(Person member, Person officer)
    {
        using var issuer = await hub.SignInAsync(officer);
        var code = (await issuer.PostAsync($"/api/members/{member.Id}/code")).Json.Text("code");
        using var holder = hub.Anonymous();
        await holder.SignInAsync(member.Number, code);
        (await holder.SendAsync("/api/password", new { current = code, next = Password })).Expect(
            System.Net.HttpStatusCode.NoContent
        );
    }

    private async Task<Visitor> VisitAsync(string name, string number, string password, string path)
    {
        var visitor = await DemoHub.VisitAsync(hub.Origin, $"reset-{name}", phone: name != "chair", english: false);
        await visitor.ReturnAsync((number, password));
        await visitor.GoAsync(path);
        await visitor.LoadedAsync();
        return visitor;
    }
}
