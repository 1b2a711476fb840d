using Platform.Organisation;
using Web.Tests.Support;
using static System.Net.HttpStatusCode;

namespace Web.Tests.Organisation;

public sealed class HandOverTests(HubServer hub) : IClassFixture<HubServer>
{
    private const string Take = "/api/hand-over/take";

    [Fact]
    public async Task A_hand_over_works_once_for_five_minutes_and_ends_with_its_session()
    {
        using var messenger = await hub.SignInAsync(Tenant.Member);
        using var browser = hub.Anonymous();
        var (code, late) = (await OfferAsync(messenger), await OfferAsync(messenger));

        var replies = await Task.WhenAll(browser.PostAsync(Take, code), browser.PostAsync(Take, code));
        Assert.Equal([NoContent, NotFound], replies.Select(static it => it.Status).Order());
        (await browser.GetAsync("/api/me")).Expect(OK);
        hub.Clock.Advance(HandOvers.Life);
        (await browser.PostAsync(Take, late)).Expect(NotFound, "hand-over.spent");

        var unused = await OfferAsync(messenger);
        (await browser.PostAsync("/api/sign-out")).Expect(NoContent);
        (await messenger.GetAsync("/api/me")).Expect(Unauthorized);
        (await browser.PostAsync(Take, unused)).Expect(NotFound, "hand-over.spent");
    }

    [Fact]
    public async Task A_link_from_somebody_else_does_not_replace_ones_own_session()
    {
        using var sender = await hub.SignInAsync(Tenant.Member);
        using var officer = await hub.SignInAsync(Tenant.Officer);

        Assert.Null(
            (await officer.PostAsync(Take, await OfferAsync(sender))).Expect(Conflict, "hand-over.other-member").Cookie
        );
    }

    private static async Task<string> OfferAsync(HubCaller caller) =>
        (await caller.PostAsync("/api/hand-over")).Expect(OK).Text;
}
