using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Organisation;

/// <summary>Party birthdays: the day on which a member joined, for those who keep the files.</summary>
[Trait("Database", "Both")]
public sealed class BirthdayTests(HubServer hub) : IClassFixture<HubServer>
{
    [Fact]
    public async Task Members_are_listed_by_the_day_they_joined_in_an_earlier_year_and_the_look_is_on_record()
    {
        var database = hub.Services.GetRequiredService<HubDatabase>();
        var today = new HubCalendar().DateOf(hub.Clock.GetUtcNow());
        var (year, month) = (today.Year, today.Month);
        await JoinedAsync(Tenant.Member, new DateOnly(2001, month, 9));
        await JoinedAsync(Tenant.Spare, new DateOnly(year - 1, month, 1));
        await JoinedAsync(Tenant.Officer, new DateOnly(year, month, 1));
        await JoinedAsync(Tenant.Activist, new DateOnly(2001, month, 1));
        using var officer = await hub.SignInAsync(Tenant.Officer);

        var lines = (await officer.GetAsync($"/api/nodes/{Tenant.Branch}/birthdays"))
            .Expect(HttpStatusCode.OK)
            .Json.GetProperty("birthdays")
            .EnumerateArray();

        Person[] requested = [Tenant.Member, Tenant.Spare, Tenant.Officer, Tenant.Activist];
        Assert.Equal(
            [(Tenant.Spare.Id, 1), (Tenant.Member.Id, year - 2001)],
            lines
                .Select(static line => (line.GetProperty("member").GetString()!, line.GetProperty("years").GetInt32()))
                .Where(line => requested.Any(one => one.Id == line.Item1))
        );
        Assert.NotEqual(
            0,
            await database.First<long>(
                $"select count(*) from audit where actor = {Tenant.Officer.Id} and action = {MemberActions.Look} and subject = {Tenant.Branch}"
            )
        );
        using var member = await hub.CallAsync(Tenant.Member);
        Assert.Contains(
            $"\"{MemberActions.Look}\"",
            (await member.GetAsync("/api/me/looks")).Text,
            StringComparison.Ordinal
        );
        (await officer.GetAsync($"/api/nodes/{Tenant.Branch}/birthdays?month=13")).Expect(HttpStatusCode.BadRequest);

        Task JoinedAsync(Person who, DateOnly day) =>
            database.Execute($"update member set joined_on = {day} where id = {who.Id}");
    }
}
