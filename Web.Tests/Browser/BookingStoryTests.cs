using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

[Trait("Category", "Browser")]
public sealed class BookingStoryTests(DemoHub hub) : IClassFixture<DemoHub>
{
    [Fact]
    public async Task One_tap_books_a_slot_and_the_nearest_venue_is_found_without_sending_a_position()
    {
        await using var phone = await hub.VisitAsync("booking", phone: true);
        await using var desk = await hub.VisitAsync("booking-desk", phone: false);
        await Task.WhenAll(phone.ReturnAsync(hub.SignIns[1]), desk.ReturnAsync(hub.SignIns[0]));
        await Task.WhenAll(phone.GoAsync("/services"), desk.GoAsync("/org/rota"));
        await phone.At("to-appointments").ClickAsync();
        await phone.At("duty-link").Last.ClickAsync();
        await phone.At("slot-free").First.ClickAsync();
        await Expect(phone.At("appointment-state")).ToHaveTextAsync(phone.Says("已预约", "Booked"));
        await desk.At("duty-day").Last.GetByTestId("duty-visitors").ClickAsync();
        await Expect(desk.At("visitors")).ToContainTextAsync(phone.Name);
        await Task.WhenAll(phone.ShootAsync("appointment"), desk.ShootAsync("rota"));
        await desk.At("duty-cancel").Last.ClickAsync();
        await desk.At("ask-text").FillAsync("临时开会");
        await desk.At("ask-confirm").ClickAsync();
        await Expect(phone.At("duty-over")).ToContainTextAsync("临时开会");

        var sent = new List<string>();
        await phone.Page.Context.GrantPermissionsAsync(["geolocation"]);
        await phone.Page.Context.SetGeolocationAsync(new() { Latitude = 40.0617f, Longitude = 116.3173f });
        phone.Page.Request += (_, request) => sent.Add(request.Url + request.PostData);
        await phone.GoAsync("/activities/venues");
        await phone.At("venue-near").ClickAsync();
        await Expect(phone.At("venue-link").First).ToHaveTextAsync("物流园骑手驿站");
        await phone.At("venue-link").First.ClickAsync();
        await phone.At("venue-book").ClickAsync();
        await phone.At("book-purpose").FillAsync("骑手座谈");
        await phone.ShootAsync("venue-book");
        await phone.At("book-send").ClickAsync();
        await Expect(phone.At("booking-state")).ToHaveTextAsync(phone.Says("待审批", "Awaits approval"));
        await desk.GoAsync(new Uri(phone.Page.Url).AbsolutePath);
        await desk.At("booking-approve").ClickAsync();
        await Expect(phone.At("booking-state")).ToHaveTextAsync(phone.Says("已预订", "Booked"));
        Assert.DoesNotContain(sent, static it =>
            it.Contains("40.06", StringComparison.Ordinal) || it.Contains("116.31", StringComparison.Ordinal)
        );
    }
}
