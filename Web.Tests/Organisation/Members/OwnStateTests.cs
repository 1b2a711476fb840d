using System.Net;
using System.Text;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Orleans;
using Orleans.Runtime;
using Orleans.Storage;
using Platform.Organisation;
using Platform.Storage;
using Web.Tests.Live;
using Web.Tests.Support;

namespace Web.Tests.Organisation;

/// <summary>What a member's own devices share, and nobody else sees.</summary>
[Trait("Database", "Both")]
public sealed class OwnStateTests(TalkativeHub hub) : IClassFixture<TalkativeHub>
{
    private const string Begun = "这句话还没有写完";

    [Fact]
    public async Task Another_device_hears_that_a_draft_was_begun_and_nobody_else_learns_of_it()
    {
        using var phone = await hub.SignInAsync(Tenant.Member);
        await using var desk = await RoomClient.ConnectAsync(hub, Tenant.Member);
        (await phone.PostAsync("/api/me/own/drafts", $$"""{"place":"g-begun","text":"{{Begun}}"}""")).Expect(
            HttpStatusCode.NoContent
        );
        var notice = await desk.EventAsync("notice");
        Assert.Equal(("own", "drafts"), (notice.GetProperty("kind").GetString(), notice.GetProperty("id").GetString()));

        using var officer = await hub.SignInAsync(Tenant.Officer);
        using var operating = await hub.SignInAsync(Tenant.OfficerAbove);
        Assert.Empty(
            (await officer.GetAsync("/api/me/own"))
                .Expect(HttpStatusCode.OK)
                .Json.GetProperty("drafts")
                .EnumerateArray()
        );
        (
            await operating.GetAsync(
                $"/orleans/GrainState?grainId={Tenant.Member.Id}&grainType=Grains.Members.OwnStateGrain"
            )
        ).Expect(HttpStatusCode.NotFound);
        Assert.Empty(await Audit.HoldingAsync(hub, "g-begun"));
        Assert.DoesNotContain(Begun, hub.Logs.Text, StringComparison.Ordinal);
        (await phone.PostAsync("/api/me/own/drafts", """{"place":"b-one","text":"x"}""")).Expect(
            HttpStatusCode.BadRequest
        );
    }

    [Fact]
    public async Task A_draft_for_the_discussion_groups_of_a_meeting_is_kept()
    {
        using var phone = await hub.SignInAsync(Tenant.Spare);
        const string Place = "grp-g-begun";

        (await phone.PostAsync("/api/me/own/drafts", $$"""{"place":"{{Place}}","text":"{{Begun}}"}""")).Expect(
            HttpStatusCode.NoContent
        );

        var own = (await phone.GetAsync("/api/me/own")).Expect(HttpStatusCode.OK).Json;
        var draft = own.GetProperty("drafts")
            .EnumerateArray()
            .Single(static it => it.GetProperty("place").GetString() == Place);
        Assert.Equal(Begun, draft.GetProperty("text").GetString());
    }

    [Fact]
    public async Task Grain_state_waits_for_the_one_writer_without_holding_a_thread()
    {
        var (storage, id) = (hub.Services.GetRequiredService<IGrainStorage>(), GrainId.Create("test", "m-queued"));
        Task written;
        using (var lease = await hub.Services.GetRequiredService<HubDatabase>().WriteAsync(default))
        {
            await using var busy = await lease.Connection.BeginTransactionAsync();
            written = storage.WriteStateAsync("own", id, new GrainState<List<int>>([7]));
        }

        await written;
        var read = new GrainState<List<int>>([]);
        await storage.ReadStateAsync("own", id, read);
        Assert.Equal([7], read.State);
    }

    [Fact]
    public async Task An_activation_that_has_read_an_older_state_cannot_overwrite_a_newer_one()
    {
        var (storage, id) = (hub.Services.GetRequiredService<IGrainStorage>(), GrainId.Create("test", "m-twice"));
        var (first, second) = (await ReadAsync(), await ReadAsync());
        Assert.False(first.RecordExists);

        first.State = [1];
        await storage.WriteStateAsync("own", id, first);
        await Assert.ThrowsAsync<InconsistentStateException>(() => storage.WriteStateAsync("own", id, second));
        second = await ReadAsync();
        Assert.Equal([1], second.State);

        await storage.ClearStateAsync("own", id, second);
        await Assert.ThrowsAsync<InconsistentStateException>(() => storage.WriteStateAsync("own", id, first));
        Assert.True(await ReadAsync() is { RecordExists: false, State: [] });

        async Task<GrainState<List<int>>> ReadAsync()
        {
            var read = new GrainState<List<int>>([]);
            await storage.ReadStateAsync("own", id, read);
            return read;
        }
    }

    [Fact]
    public async Task What_an_earlier_release_has_stored_is_read_and_added_to()
    {
        var member = await hub.AddMemberAsync();
        var database = hub.Services.GetRequiredService<HubDatabase>();
        var stored = """{"Drafts":[],"Muted":["g-loud"],"Points":3,"Read":[]}"""u8.ToArray();
        await database.Execute(
            $"insert into orleans_state (grain, state, service, payload, version) values ({member.Id}, 'own', 'hub', {stored}, 4)"
        );

        await hub.DoAsync(member, "/api/me/own/seen", new { points = 5 });

        var (payload, version) = await database.First<(byte[], long)>(
            $"select payload, version from orleans_state where grain = {member.Id}"
        );
        Assert.Equal(
            ("""{"Drafts":[],"Muted":["g-loud"],"Points":5,"Read":[]}""", 5),
            (Encoding.UTF8.GetString(payload), version)
        );
    }

    [Fact]
    public async Task What_the_devices_share_survives_a_restart_and_is_in_the_members_own_file()
    {
        using var folder = new TemporaryFolder();
        var postgres = await TestDatabase.CreateAsync();
        var storage = new StorageOptions { Data = folder.Path, Postgres = postgres };
        await using (var database = await HubDatabase.OpenAsync(storage))
        {
            await using var services = HubServices.Over(database);
            await services.GetRequiredService<RosterWriter>().ImportAsync(Tenant.Plan());
        }

        await RunAsync(async caller =>
        {
            (await caller.PostAsync("/api/me/own/drafts", $$"""{"place":"g-begun","text":"{{Begun}}"}""")).Expect(
                HttpStatusCode.NoContent
            );
            (await caller.PostAsync("/api/me/own/muted", """{"place":"v-loud","muted":true}""")).Expect(
                HttpStatusCode.NoContent
            );
            (await caller.PostAsync("/api/me/own/seen", """{"points":9223372036854775807}""")).Expect(
                HttpStatusCode.BadRequest,
                "request.invalid"
            );
            (await caller.PostAsync("/api/me/own/seen", """{"points":7}""")).Expect(HttpStatusCode.NoContent);
        });
        await RunAsync(async caller =>
        {
            var own = (await caller.GetAsync("/api/me/own")).Expect(HttpStatusCode.OK).Json;
            Assert.Equal(Begun, own.GetProperty("drafts")[0].GetProperty("text").GetString());
            Assert.Equal(
                ("v-loud", 7),
                (own.GetProperty("muted")[0].GetString(), own.GetProperty("points").GetInt64())
            );
            using var zip = new System.IO.Compression.ZipArchive(
                new MemoryStream((await caller.GetAsync("/api/me/data.zip")).Expect(HttpStatusCode.OK).Bytes)
            );
            await using var file = zip.GetEntry("my-data.json")!.Open();
            using var data = await JsonDocument.ParseAsync(file);
            Assert.Equal(Begun, data.RootElement.GetProperty("own")[0].GetProperty("text").GetString());
        });
        await TestDatabase.DropAsync(postgres);

        async Task RunAsync(Func<HubCaller, Task> story)
        {
            await using var process = HubProcess.Start(
                TestDatabase.Settings(postgres),
                "run",
                "--port",
                "0",
                "--data",
                folder.Path
            );
            using var caller = new HubCaller((await process.ReadLineAsync())!["listening on ".Length..]);
            await caller.SignInAsync(Tenant.Member.Number, Person.Password);
            await story(caller);
            await process.SignalAsync(HubProcess.Terminate);
        }
    }
}
