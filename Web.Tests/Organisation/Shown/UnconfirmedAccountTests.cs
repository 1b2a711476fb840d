using System.Net;
using Platform.Core;
using Web.Tests.Support;

namespace Web.Tests.Organisation;

/// <summary>An account whose code an officer issued, before and after a second officer confirms it.</summary>
[Trait("Database", "Both")]
public sealed class UnconfirmedAccountTests(HubServer hub) : IClassFixture<HubServer>
{
    private const string Password = "窗外有三棵银杏树 2027";

    private int Year => ClosingYear.On(HubCalendar.Usual.DateOf(hub.Clock.GetUtcNow()));

    [Fact]
    public async Task An_earlier_self_review_is_neither_read_nor_replaced_until_another_officer_confirms_the_account()
    {
        var secretary = await hub.AddSecretaryAsync();
        var member = await hub.AddMemberAsync(secretary.Node);
        await hub.DoAsync(member, "/api/me/self-review", Review("原来写的"));

        using var holder = await TakeOverAsync(member, secretary);

        Assert.DoesNotContain("原来写的", await OwnReviewAsync(holder), StringComparison.Ordinal);
        Assert.Equal("account.unconfirmed", (await holder.SendAsync("/api/me/self-review", Review("改掉"))).Rule);
        Assert.Equal(
            "account.unconfirmed",
            (
                await holder.SendAsync("/api/me/self-review/withdraw", new { requestId = Moves.Request(), year = Year })
            ).Rule
        );
        Assert.Equal(
            """{"isUnconfirmed":true,"isListed":true,"confirmers":1,"hasAsked":false}""",
            (await holder.GetAsync("/api/me/confirmation")).Text
        );

        await ConfirmAsync(member);

        Assert.Contains("原来写的", await OwnReviewAsync(holder), StringComparison.Ordinal);
        Assert.Equal(
            """{"isUnconfirmed":false,"isListed":false}""",
            (await holder.GetAsync("/api/me/confirmation")).Text
        );
    }

    [Fact]
    public async Task What_the_account_writes_after_its_code_stays_readable_to_it()
    {
        var secretary = await hub.AddSecretaryAsync();
        using var holder = await TakeOverAsync(await hub.AddMemberAsync(secretary.Node), secretary);

        (await holder.SendAsync("/api/me/self-review", Review("后来写的"))).Expect(HttpStatusCode.NoContent);

        Assert.Contains("后来写的", await OwnReviewAsync(holder), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_secretarys_account_in_other_hands_shows_no_review_no_hidden_name_and_changes_no_note()
    {
        var secretary = await hub.AddSecretaryAsync();
        var (author, hider) = (await hub.AddMemberAsync(secretary.Node), await hub.AddMemberAsync(secretary.Node));
        await hub.DoAsync(author, "/api/me/self-review", Review("只给支部看"));
        await hub.DoAsync(
            hider,
            "/api/me/privacy",
            new
            {
                requestId = Moves.Request(),
                audience = "nobody",
                conflicts = Array.Empty<string>(),
            }
        );
        await hub.DoAsync(hider, "/api/me/self-review", Review("也只给支部看"));
        var talk = new
        {
            requestId = Moves.Request(),
            member = author.Id,
            note = "谈了家里的事",
        };
        await hub.DoAsync(secretary, $"/api/nodes/{secretary.Node}/talks", talk);
        var (reviews, roster) = (
            $"/api/nodes/{secretary.Node}/self-reviews?year={Year}",
            $"/api/nodes/{secretary.Node}/members"
        );
        Assert.Contains("只给支部看", $"{await hub.ReadAsync(secretary, reviews)}", StringComparison.Ordinal);
        Assert.Contains(hider.Id, $"{await hub.ReadAsync(secretary, roster)}", StringComparison.Ordinal);

        using var holder = await TakeOverAsync(secretary, Tenant.OfficerAbove);

        Assert.DoesNotContain(
            "只给支部看",
            (await holder.GetAsync(reviews)).Expect(HttpStatusCode.OK).Text,
            StringComparison.Ordinal
        );
        Assert.DoesNotContain(hider.Id, (await holder.GetAsync(reviews)).Text, StringComparison.Ordinal);
        var listed = (await holder.GetAsync(roster)).Expect(HttpStatusCode.OK).Text;
        Assert.Contains(author.Id, listed, StringComparison.Ordinal);
        Assert.DoesNotContain(hider.Id, listed, StringComparison.Ordinal);
        (await holder.SendAsync("/api/me/talks/t-1/note", new { requestId = Moves.Request(), note = "" })).Expect(
            HttpStatusCode.Forbidden,
            "account.unconfirmed"
        );
    }

    [Fact]
    public async Task A_code_does_not_undo_the_members_choice_to_hide()
    {
        var secretary = await hub.AddSecretaryAsync();
        var member = await hub.AddMemberAsync(secretary.Node);
        var hiding = new
        {
            requestId = Moves.Request(),
            audience = "members",
            conflicts = new[] { "赵主任" },
        };
        await hub.DoAsync(member, "/api/me/privacy", hiding);

        using var holder = await TakeOverAsync(member, secretary);

        Assert.DoesNotContain(
            "赵主任",
            (await holder.GetAsync("/api/me/privacy")).Expect(HttpStatusCode.OK).Text,
            StringComparison.Ordinal
        );
        Assert.Equal(
            "account.unconfirmed",
            (
                await holder.SendAsync(
                    "/api/me/privacy",
                    new
                    {
                        requestId = Moves.Request(),
                        audience = "members",
                        conflicts = Array.Empty<string>(),
                    }
                )
            ).Rule
        );
        await ConfirmAsync(member);
        Assert.Contains("赵主任", (await holder.GetAsync("/api/me/privacy")).Text, StringComparison.Ordinal);
    }

    private object Review(string text) =>
        new
        {
            requestId = Moves.Request(),
            year = Year,
            text,
        };

    private async Task<string> OwnReviewAsync(HubCaller caller) =>
        (await caller.GetAsync($"/api/me/self-review?year={Year}")).Expect(HttpStatusCode.OK).Text;

    private async Task<HubCaller> TakeOverAsync(Person member, Person officer)
    {
        hub.Clock.Advance(TimeSpan.FromSeconds(1));
        using var issuer = await hub.SignInAsync(officer);
        var code = (await issuer.PostAsync($"/api/members/{member.Id}/code"))
            .Expect(HttpStatusCode.OK)
            .Json.Text("code");
        var holder = hub.Anonymous();
        await holder.SignInAsync(member.Number, code);
        (await holder.SendAsync("/api/password", new { current = code, next = Password })).Expect(
            HttpStatusCode.NoContent
        );
        return holder;
    }

    private async Task ConfirmAsync(Person member)
    {
        var check = (await hub.ReadAsync(Tenant.OfficerAbove, "/api/identity-checks"))
            .EnumerateArray()
            .Single(it => it.Text("name") == member.Name);
        await hub.DoAsync(
            Tenant.OfficerAbove,
            "/api/identity-checks",
            new { requestId = Moves.Request(), ids = new[] { check.Text("id") } }
        );
    }
}
