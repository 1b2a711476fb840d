using Microsoft.Extensions.DependencyInjection;
using Modules.Study;
using Platform.Core;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Organisation;

/// <summary>What happened before a roster came into the hub counts too.</summary>
[Trait("Database", "Both")]
public sealed class ImportedPastTests(HubServer hub) : IClassFixture<HubServer>
{
    private HubDatabase Database => hub.Services.GetRequiredService<HubDatabase>();

    [Fact]
    public async Task A_probation_reaches_the_inbox_a_year_after_the_day_of_joining()
    {
        using var officer = await hub.CallAsync(Tenant.Officer);
        var today = HubCalendar.Usual.DateOf(hub.Clock.GetUtcNow());
        await Database.Execute($"update member set joined_on = {today.AddMonths(-6)} where id = {Tenant.Spare.Id}");
        Assert.Null(await officer.WaitingAsync("development"));

        await Database.Execute($"update member set joined_on = {today.AddMonths(-13)} where id = {Tenant.Spare.Id}");

        var line = (await officer.WaitingAsync("development"))!.Value;
        Assert.Equal(("probationOver", 1), ($"{line.GetProperty("variant")}", line.GetProperty("late").GetInt32()));
    }

    [Fact]
    public async Task The_first_month_counts_from_a_meeting_before_the_import()
    {
        var (id, person) = (await hub.CloseAsync(), Tenant.Member.Id);
        var held = new DateTimeOffset(2026, 3, 5, 4, 0, 0, TimeSpan.Zero);
        await Database.Execute($"update gathering set opened_at = {held} where id = {id}");
        await Database.Execute($"update membership set since = {held.AddDays(9)} where member = {person}");

        var stays = await hub
            .Services.GetRequiredService<MonthFacts>()
            .Stays([person], Month.Parse("2026-03")!.Value, default);

        Assert.Equal(held, Assert.Single(stays[person]).Since);
    }
}
