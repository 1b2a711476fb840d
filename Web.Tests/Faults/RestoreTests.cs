using System.Net;
using System.Net.Sockets;
using Demo.Simulate;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Modules.Admin;
using Modules.Dues;
using Modules.Registry;
using Modules.Study;
using Platform.Core;
using Platform.Notifications;
using Platform.Storage;
using Platform.Storage.Audit;
using Platform.Storage.Backups;
using Silo.Commands;
using Web.Tests.Support;

namespace Web.Tests.Faults;

/// <summary>A hub that is backed up while it serves, and its copy on the other database.</summary>
public sealed class RestoreTests(HubServer hub) : IClassFixture<HubServer>
{
    [Fact]
    public async Task R24_a_backup_under_load_restores_into_the_other_database_and_messages_nobody_until_it_is_confirmed()
    {
        using var folder = new TemporaryFolder();
        var source = hub.Services.GetRequiredService<HubDatabase>();
        await source.Execute($"insert into quiet_hours (member, starts, ends) select id, 0, 0 from member");
        await source.Execute($"insert into contact (channel, address, member) select 'WeCom', id, id from member");
        var (gathering, officer) = (await hub.OpenAsync(), await hub.ActorAsync(Tenant.Officer));
        using var before = await hub.SignInAsync(Tenant.Member);
        Assert.NotEqual(0, await source.First<long>($"select count(*) from inbox where next_at is not null"));

        var backup = Task.Run(() =>
            BackupCommand.BackupAsync(folder["hub.backup"], hub.Storage, null, TextWriter.Null, default)
        );
        for (var nth = 0; !backup.IsCompleted; nth++)
        {
            await hub.SubmitAsync(gathering, new SetSlowMode(officer, 5 * (1 + (nth % 2))));
        }

        await backup;
        var server = await PostgresServer.SharedAsync();
        var copy = new HubServer
        {
            Restore = async data =>
            {
                var target = new StorageOptions
                {
                    Data = data,
                    Postgres = TestDatabase.OnPostgres ? null : await server.CreateDatabaseAsync(),
                };
                await BackupCommand.RestoreAsync(
                    folder["hub.backup"],
                    target,
                    Path.Combine(hub.Storage.Data, BackupKey.FileName),
                    TextWriter.Null,
                    default
                );
                return target.Postgres;
            },
        };
        await copy.InitializeAsync();
        try
        {
            var database = copy.Services.GetRequiredService<HubDatabase>();
            Sql room =
                $"select epoch, head - (select count(*) from message where gathering = g.id), (select count(*) from member) from gathering g where id = {gathering}";
            var (was, now) = (
                await source.First<(string Epoch, long Gap, long Members)>(room),
                await database.First<(string Epoch, long Gap, long Members)>(room)
            );
            Assert.Equal((0, was.Members), (now.Gap, now.Members));
            Assert.NotEqual(was.Epoch, now.Epoch);
            Assert.Null((await copy.Services.GetRequiredService<AuditVerifier>().RunAsync()).Break);
            Assert.Equal(0, await database.First<long>($"select count(*) from inbox where next_at is not null"));
            using var stale = copy.Anonymous();
            stale.Token = before.Token;
            (await stale.GetAsync("/api/me")).Expect(HttpStatusCode.Unauthorized);
            await NothingLeavesUntilConfirmedAsync(copy);
        }
        finally
        {
            await copy.DisposeAsync();
        }
    }

    private static async Task NothingLeavesUntilConfirmedAsync(HubServer copy)
    {
        T Get<T>()
            where T : notnull => copy.Services.GetRequiredService<T>();
        T Set<T>()
            where T : class => Get<IOptions<T>>().Value;
        var (database, phones) = (Get<HubDatabase>(), new Simulator(copy.Clock));
        await using var provider = await Simulator.StartAsync(phones, 0, default);
        (Set<WeComOptions>().Base, Set<WeComOptions>().Secret) = (new Uri(provider.Urls.First()), "a-secret");
        // Everything else leads to a door that counts who knocks.
        using var door = new TcpListener(IPAddress.Loopback, 0);
        door.Start();
        var outside = new Uri($"http://{door.LocalEndpoint}");
        (
            Set<DingTalkOptions>().Base,
            Set<FeishuOptions>().Base,
            Set<PaymentOptions>().Simulator,
            Set<PlatformOptions>().Gateway
        ) = (outside, outside, outside, outside);
        (Set<SmsOptions>().Gateway, Set<SmsOptions>().Secret) = (outside, Convert.ToBase64String(new byte[24]));
        (Set<MailOptions>().Host, Set<MailOptions>().Port, Set<OutsideOptions>().Trusted) = (
            "127.0.0.1",
            outside.Port,
            "127.0.0.1"
        );
        Set<AuditOptions>().Syslog = new Uri($"tls://{door.LocalEndpoint}");
        await Get<Webhooks>().Add("hub", outside.AbsoluteUri);
        await database.Execute(
            $"insert into webhook_call select 'call', id, 'gathering.opened', 'g', 0, 0, 0 from webhook"
        );
        await copy.OpenAsync();

        await Get<Dispatcher>().Round(copy.GrainFactory);
        foreach (var channel in copy.Services.GetServices<IChannel>())
        {
            Assert.Equal(
                RestoreHold.Why,
                (await channel.Send([Tenant.Member.Id], new MessageCard("", "/", DateTimeOffset.MaxValue))).Why
            );
        }

        await Get<Sms>().Send("id", "13800000000", SmsText.Code("123456"));
        await copy.Services.RunJobsAsync(Get<Webhooks>(), Get<PlatformSync>(), Get<AuditExport>());
        Assert.Equal(3, (await Get<JobMonitor>().Read()).Count(static it => it.State == JobState.Held));
        await Get<Merchants>()
            .Call("books", PayChannel.Wallet, Purpose.Refund, static it => it.Refund("order", "refund", 1, 1));
        var filing = new Filing("filing", FilingTo.Centre, Tenant.Root, "{}", null, 0, null);
        Assert.False((await Get<FilingPost>().Send(filing, copy.Clock.GetUtcNow())).IsReceipted);
        Assert.False(door.Pending());
        Assert.Empty(phones.Calls);

        using var system = await copy.OperatorAsync(Duty.System);
        (await system.PostAsync("/api/admin/backups/confirm")).Expect(HttpStatusCode.NoContent);
        await Get<Dispatcher>().Round(copy.GrainFactory);
        Assert.Empty(phones.Calls);
        var later = await copy.OpenAsync();
        await Get<Dispatcher>().Round(copy.GrainFactory);
        Assert.Contains(phones.Rung, it => it.Url.EndsWith(later, StringComparison.Ordinal));
        Assert.True((await Get<FilingPost>().Send(filing, copy.Clock.GetUtcNow())).IsReceipted);
    }
}
