using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Notifications;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Notifications;

public sealed class MorningDigestTests(RecordingHub hub) : IClassFixture<RecordingHub>
{
    [Fact]
    public async Task An_officer_whose_digest_fails_is_set_aside_and_gets_it_with_a_later_try()
    {
        var (database, calendar) = (hub.Services.GetRequiredService<HubDatabase>(), new HubCalendar());
        var digest = hub.Services.GetRequiredService<MorningDigest>();
        await database.Execute(
            $"insert into contact (channel, address, member) select 'WeCom', id, id from member where true on conflict do nothing"
        );
        // Minutes that nobody has signed.
        await hub.CloseAsync();
        var day = Enumerable
            .Range(1, 14)
            .Select(calendar.DateOf(hub.Clock.Now()).AddDays)
            .First(hub.Services.GetRequiredService<WorkingDays>().IsWorking);
        hub.Clock.Advance(calendar.At(day, MorningDigest.Begins) - hub.Clock.Now());
        await using (await UnwritableRows.InAsync(database, "inbox", "member", Tenant.Officer.Id))
        {
            await hub.Services.RunJobsAsync(digest);
        }

        await hub.Services.RunJobsAsync(digest);
        Assert.DoesNotContain(Tenant.Officer.Id, await Told());
        hub.Clock.Advance(BadItems.SkipDuration);
        await hub.Services.RunJobsAsync(digest);
        Assert.Contains(Tenant.Officer.Id, await Told());

        Task<IReadOnlyList<string>> Told() => database.Query<string>($"select member from inbox where place = 'desk'");
    }
}
