using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Platform.Storage.Migrations;
using Silo.Import;
using Web.Tests.Support;

namespace Web.Tests.Hosting;

/// <summary>What an earlier release has left behind gets an end too.</summary>
[Trait("Database", "Both")]
public sealed class LeftoverTests
{
    [Fact]
    public async Task The_file_of_first_codes_goes_when_its_codes_end()
    {
        await using var hub = await StoredHub.OpenAsync();
        var fromOldRelease = Write(hub.Clock.GetLocalNow().AddYears(-1));
        hub.Clock.Advance(TimeSpan.FromDays(10));
        var (first, sameSecond) = (Write(hub.Clock.GetLocalNow()), Write(hub.Clock.GetLocalNow()));
        var own = Path.Combine(hub.Database.Folder, "initial-codes-mine.csv");
        await File.WriteAllTextAsync(own, "");

        Assert.Equal([fromOldRelease, first, sameSecond, own], await LeftAfterAsync(days: 19));
        Assert.Equal([first, sameSecond, own], await LeftAfterAsync(days: 10));
        Assert.Equal([own], await LeftAfterAsync(days: 1));

        string Write(DateTimeOffset at)
        {
            using var codes = InitialCodes.CreateIn(PrivateFiles.Create(hub.Database.Folder), at);
            codes.Keep();
            return codes.Path;
        }

        async Task<string[]> LeftAfterAsync(int days)
        {
            hub.Clock.Advance(TimeSpan.FromDays(days));
            await ExpiredCodeFiles.DeleteAsync(hub.Database, hub.Clock, default);
            return Array.FindAll([fromOldRelease, first, sameSecond, own], File.Exists);
        }
    }

    [Fact]
    public async Task An_upgrade_gives_an_old_calendar_address_30_days_and_names_the_gap_of_a_paused_webhook()
    {
        // The migrations ask the database for the time.
        var now = TimeProvider.System.Now();
        await using var hub = await StoredHub.OpenAsync(fill: async it =>
        {
            await using var old = await HubDatabase.OpenAsIsAsync(it.Storage);
            var before = Migration.All.TakeWhile(static step =>
                !step.Name.EndsWith("webhook_queue", StringComparison.Ordinal)
            );
            await Migrator.RunAsync(old, [.. before], default);
            await old.Execute(
                $"insert into node (id, kind, name, path, created_at) values ('b-1', 'Branch', '', '/b-1/', 0)"
            );
            await old.Execute(
                $"""
                insert into member (id, number, name, node, category, relation, created_at)
                values ('m-1', '1', '', 'b-1', 'Full', 'Registered', 0), ('m-2', '2', '', 'b-1', 'Full', 'Registered', 0)
                """
            );
            await old.Execute(
                $"insert into calendar_address (member, hash, at) values ('m-1', 'a', {now.AddDays(-400)}), ('m-2', 'b', {now.AddDays(-100)})"
            );
            await old.Execute(
                $"insert into webhook (id, url, secret, at, paused_at) values ('w-1', '', '', 0, 7), ('w-2', '', '', 0, null)"
            );
        });

        Assert.Equal((30, 265), (await DaysLeftAsync("m-1"), await DaysLeftAsync("m-2")));
        Assert.Equal(
            [("w-1", "events.missed", 7L)],
            await hub.Database.Query<(string, string, long)>(
                $"select webhook, kind, at from webhook_call where until > at"
            )
        );

        async Task<int> DaysLeftAsync(string member) =>
            (int)Math.Round(((await hub.Get<CalendarAddresses>().Get(member, default))!.Until - now).TotalDays);
    }
}
