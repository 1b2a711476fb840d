using System.Net;
using System.Net.Http.Headers;
using System.Text;
using Microsoft.Extensions.DependencyInjection;
using Modules.Cases;
using Platform.Storage;
using Web.Tests.Matrix;
using Web.Tests.Support;

namespace Web.Tests.Services;

public sealed class BookingTests(HubServer hub) : IClassFixture<HubServer>
{
    [Fact]
    public async Task An_open_page_hears_of_a_slot_that_is_taken_and_the_person_of_a_day_that_the_agency_cancels_by_its_link()
    {
        var (id, code, database) = (
            (await BookingFixture.SetAsync(hub, static _ => true)).Id,
            Scene.NewReceipt(),
            hub.Services.GetRequiredService<HubDatabase>()
        );
        await database.Execute(
            $"insert into agency_contact (id, agency, name, phone, secret, linked_at, created_at) values ({id}, {id}, '王科长', '', {CaseCodes.SecretOf(code)}, {hub.Clock.GetUtcNow()}, 0)"
        );
        using var person = await hub.CallAsync(Tenant.Activist);
        using var onlooker = await hub.CallAsync(Tenant.Officer);
        using var contact = hub.Anonymous();
        using var phone = await HubSocket.OpenAsync(hub.Origin, person.Token, hub.Origin);
        using var page = await HubSocket.OpenAsync(hub.Origin, onlooker.Token, hub.Origin);
        Assert.Equal(
            ("ok", "ok"),
            (
                HubSocket.OutcomeOf(await page.InvokeAsync("WatchPages", "true")),
                HubSocket.OutcomeOf(await phone.InvokeAsync("WatchPages", "false"))
            )
        );

        var at = (await person.GetAsync($"/api/duty-days/{id}"))
            .Json.GetProperty("slots")[5]
            .GetProperty("at")
            .GetInt64();
        (
            await person.PostAsync($"/api/duty-days/{id}/book", $$"""{"requestId":"{{Moves.Request()}}","at":{{at}}}""")
        ).Expect(HttpStatusCode.Created);
        await HearAsync(page, id);
        Assert.Contains(
            Tenant.Activist.Name,
            (await contact.PostAsync("/api/agency-duty/visitors", $$"""{"code":"{{code}}","id":"{{id}}"}""")).Text,
            StringComparison.Ordinal
        );
        Assert.Equal(
            "王科长",
            (await person.GetAsync("/api/me/looks")).Json.GetProperty("looks")[0].GetProperty("by").GetString()
        );

        (
            await contact.PostAsync(
                "/api/agency-duty/cancel",
                $$$"""{"code":"{{{code}}}","id":"{{{id}}}","asked":{"requestId":"{{{Moves.Request()}}}","reason":"台风"}}"""
            )
        ).Expect(HttpStatusCode.NoContent);
        await HearAsync(phone, id);
        Assert.Contains("dutyCancelled", (await person.GetAsync("/api/me/notices")).Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_open_list_of_topics_hears_of_a_new_one_without_learning_which()
    {
        using var author = await hub.CallAsync(await hub.AddMemberAsync());
        using var page = await HubSocket.OpenAsync(hub.Origin, author.Token, hub.Origin);
        await page.InvokeAsync("WatchPages", "true");

        (
            await author.PostAsync(
                "/api/topics",
                $$"""{"requestId":"{{Moves.Request()}}","node":"{{Tenant.Branch}}","title":"班车","text":"改到七点半好不好"}"""
            )
        ).Expect(HttpStatusCode.OK);

        await HearAsync(page, "");
    }

    [Fact]
    public async Task A_table_of_venues_is_taken_only_with_the_name_of_its_system()
    {
        using var officer = await hub.CallAsync(Tenant.Officer);
        (await officer.SendAsync(Upload(""))).Expect(HttpStatusCode.BadRequest);
        (await officer.SendAsync(Upload("gcj02"))).Expect(HttpStatusCode.OK);
        var list = await officer.GetAsync("/api/venues");
        Assert.Contains("116.404,", list.Text.Replace(']', ','), StringComparison.Ordinal);
        Assert.Contains("geolocation=(self)", list.Header("Permissions-Policy"), StringComparison.Ordinal);

        static HttpRequestMessage Upload(string system) =>
            new(HttpMethod.Post, $"/api/nodes/{Tenant.Branch}/venues?system={system}&requestId={Moves.Request()}")
            {
                Content = new StringContent(
                    "name,address,longitude,latitude\n东城活动室,长安街,116.41024449,39.91640428",
                    Encoding.UTF8,
                    new MediaTypeHeaderValue("application/octet-stream")
                ),
            };
    }

    private static async Task HearAsync(HubSocket socket, string id)
    {
        while ((await socket.HearAsync("notice")).GetProperty("id").GetString() != id)
        {
            // Notices of other tests' pages.
        }
    }
}
