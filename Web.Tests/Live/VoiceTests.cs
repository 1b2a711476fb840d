using System.Net;
using System.Text;
using System.Text.Json;
using Grains.Gatherings;
using Microsoft.AspNetCore.SignalR.Client;
using Microsoft.Extensions.DependencyInjection;
using Web.Tests.Support;

namespace Web.Tests.Live;

/// <summary>Sound through a whole hub, with Microsoft's client.</summary>
[Trait("Database", "Both")]
public sealed class VoiceTests(HubServer hub) : IClassFixture<HubServer>
{
    private const string Words = "同志们好";

    [Fact]
    public async Task Nobody_without_the_floor_or_outside_the_room_is_heard_or_hears()
    {
        var room = await SummonAsync("turns");
        await using var chair = await EnterAsync(Tenant.Officer, room);
        await using var listener = await EnterAsync(Tenant.Member, room);
        await using var member = await RoomClient.EnterAsync(hub, Tenant.Spare, room);
        await using var outsider = await RoomClient.ConnectAsync(hub, Tenant.OffRoster, room);
        var number = await OpenAsync(chair);

        Assert.Equal("voice.turn", await OutcomeAsync(member, "OpenMicrophone", room, "t-1", false));
        Assert.Equal("gathering.not-inside", await OutcomeAsync(outsider, "OpenMicrophone", room, "t-1", false));
        Assert.Equal("gathering.not-inside", await OutcomeAsync(outsider, "Listen", room, "text"));
        Assert.Equal("voice.closed", await OutcomeAsync(member, "Sound", Packet(number, "冒充")));
        Assert.Equal("voice.closed", await OutcomeAsync(outsider, "Sound", Packet(number, "冒充")));
        Assert.Equal(VoiceRefusals.Packets.Rule, await OutcomeAsync(chair, "Sound", Packet(number, Words)[..^1]));

        Assert.Equal(Packet(number, Words), await listener.HearAsync(chair, Packet(number, Words)));
        await AssertNoSoundAsync(member);
        await AssertNoSoundAsync(outsider);
    }

    [Fact]
    public async Task Who_turns_the_sound_off_or_leaves_is_sent_none()
    {
        var room = await SummonAsync("turns");
        await using var chair = await EnterAsync(Tenant.Officer, room);
        await using var quiet = await EnterAsync(Tenant.Member, room);
        await using var gone = await EnterAsync(Tenant.Spare, room);
        await quiet.Hub.Ask("Listen", room, "silent");
        await gone.Hub.Ask("Leave", room);

        await chair.HearAsync(chair, Packet(await OpenAsync(chair), Words));

        await AssertNoSoundAsync(quiet);
        await AssertNoSoundAsync(gone);
    }

    [Fact]
    public async Task Signing_out_closes_the_microphone()
    {
        var room = await SummonAsync("free");
        using var caller = await hub.SignInAsync(Tenant.Member);
        await using var speaker = await RoomClient.ConnectAsync(hub, caller.Token!, room);
        await using var listener = await EnterAsync(Tenant.Spare, room);
        await speaker.JoinAsync();
        await OpenAsync(speaker);
        await MicrophonesAsync(listener, 1);

        (await caller.PostAsync("/api/sign-out")).Expect(HttpStatusCode.NoContent);

        await MicrophonesAsync(listener, 0);
        await speaker.Closed;
    }

    [Theory]
    [InlineData(1, 30)]
    [InlineData(40, 10)]
    public async Task Oversized_or_too_frequent_sound_closes_only_its_own_connection(int calls, int packets)
    {
        var room = await SummonAsync("free");
        await using var chair = await EnterAsync(Tenant.Officer, room);
        await using var flooder = await RoomClient.EnterAsync(hub, Tenant.Member, room);
        var packet = Packet(await OpenAsync(flooder), new string('x', 200));
        await MicrophonesAsync(chair, 1);
        byte[] many = [.. Enumerable.Repeat(packet, packets).SelectMany(static bytes => bytes)];

        // Its connection may end among them.
        await Task.WhenAll(Enumerable.Range(0, calls).Select(_ => flooder.Hub.SendAsync("Sound", many)))
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);

        Assert.Equal("too-many-errors", (await flooder.EventAsync("bye")).GetProperty("code").GetString());
        await MicrophonesAsync(chair, 0);
        await using var listener = await EnterAsync(Tenant.Spare, room);
        var words = Packet(await OpenAsync(chair), Words);
        Assert.Equal(words, await listener.HearAsync(chair, words));
    }

    [Fact]
    public async Task Sound_crosses_web_nodes_and_is_stored_nowhere()
    {
        var room = await SummonAsync("turns");
        await using var other = await WebNode.StartAsync(hub);
        using var caller = await hub.SignInAsync(Tenant.Member);
        await using var listener = await RoomClient.ConnectAsync(hub, caller.Token!, room, other.Origin);
        await using var chair = await EnterAsync(Tenant.Officer, room);
        await listener.JoinAsync();
        await listener.Hub.Ask("Listen", room, "text");
        var (number, head) = (await OpenAsync(chair), await HeadAsync());
        var secret = $"{Guid.NewGuid():N}";

        var heard = await listener.HearAsync(chair, Packet(number, secret));

        Assert.Equal(Packet(number, secret), heard);
        await chair.Hub.Ask("CloseMicrophone", room, number);
        Assert.Equal(head, await HeadAsync());
        // Closing saves whatever sound the room holds. On PostgreSQL no file would show it.
        await hub.SubmitAsync(room, new Close(await hub.ActorAsync(Tenant.Officer)));
        Assert.Empty(await hub.Services.GetRequiredService<Recordings>().GetAll(room));
        var files = Directory.Exists(hub.Storage.Data)
            ? Directory.GetFiles(hub.Storage.Data!, "*", SearchOption.AllDirectories)
            : [];
        foreach (var file in files.Where(static path => new FileInfo(path).Length > 0 && !path.EndsWith("-shm")))
        {
            using var stored = new StreamReader(File.Open(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite));
            Assert.DoesNotContain(secret, await stored.ReadToEndAsync(), StringComparison.Ordinal);
        }

        async Task<long> HeadAsync() =>
            (await caller.GetAsync($"/api/gatherings/{room}/log")).Json.GetProperty("head").GetInt64();
    }

    [Fact]
    public async Task A_guest_who_is_named_lecturer_is_heard_and_hears()
    {
        var room = await SummonAsync("turns", guests: true);
        using var officer = await hub.CallAsync(Tenant.Officer);
        using var guest = hub.Anonymous();
        await using var chair = await EnterAsync(Tenant.Officer, room);
        var code = (await officer.PostAsync($"/api/gatherings/{room}/guest-link")).Json.GetProperty("code");
        await guest.PostAsync($"/api/guest/{room}/enter", $$"""{"name":"周教授","code":"{{code}}"}""");
        const string tap = """{"clientId":"t-1"}""";
        (await guest.PostAsync($"/api/guest/{room}/microphone", tap)).Expect(HttpStatusCode.Conflict, "voice.turn");
        var id = (await officer.GetAsync($"/api/gatherings/{room}/roster"))
            .Json.GetProperty("lines")
            .EnumerateArray()
            .Single(static line => line.GetProperty("category").GetString() == "guest")
            .GetProperty("member");
        (await officer.PostAsync($"/api/gatherings/{room}/lecturer", $$"""{"member":"{{id}}"}""")).Expect(
            HttpStatusCode.NoContent
        );

        var number = (await guest.PostAsync($"/api/guest/{room}/microphone", tap))
            .Json.GetProperty("number")
            .GetInt32();
        var after = (await guest.GetAsync($"/api/guest/{room}/sound")).Json.GetProperty("last").GetInt64();
        var packets = Convert.ToBase64String(Packet(number, Words));
        var sound = await chair.HearAsync(() =>
            guest.PostAsync($"/api/guest/{room}/sound", $$"""{"packets":"{{packets}}"}""")
        );

        Assert.Equal(Packet(number, Words), sound);
        var heard = (await guest.GetAsync($"/api/guest/{room}/sound?after={after}")).Json;
        Assert.Equal("周教授（来宾）", heard.GetProperty("open")[0].GetProperty("name").GetString());
        Assert.True(heard.GetProperty("last").GetInt64() > after);

        await OpenAsync(chair);
        await MicrophonesAsync(chair, 2);
        var open = (await guest.GetAsync($"/api/guest/{room}/sound")).Json.GetProperty("open");
        Assert.Equal([true, false], open.EnumerateArray().Select(static it => it.TryGetProperty("member", out _)));
    }

    private static byte[] Packet(int microphone, string words)
    {
        var opus = Encoding.UTF8.GetBytes(words);
        return [(byte)(microphone >> 8), (byte)microphone, 0, 1, (byte)opus.Length, .. opus];
    }

    private async Task<string> SummonAsync(string voice, bool guests = false)
    {
        using var officer = await hub.CallAsync(Tenant.Officer);
        var id = TestGatherings.NewId();
        var body = new
        {
            id,
            node = Tenant.Branch,
            subtree = false,
            type = "lesson",
            topic = "党课",
            voice,
            guests,
        };
        (await officer.PostAsync("/api/gatherings", JsonSerializer.Serialize(body))).Expect(HttpStatusCode.Created);
        return id;
    }

    private async Task<RoomClient> EnterAsync(Person person, string room)
    {
        var client = await RoomClient.EnterAsync(hub, person, room);
        Assert.Equal("ok", await OutcomeAsync(client, "Listen", room, "text"));
        await client.EventAsync("microphones");
        return client;
    }

    private static async Task<string> OutcomeAsync(RoomClient client, string method, params object[] arguments) =>
        HubSocket.OutcomeOf(await client.Hub.Ask(method, arguments));

    private static async Task<int> OpenAsync(RoomClient client) =>
        (await client.Hub.Ask("OpenMicrophone", client.Room, "t-1", false)).GetProperty("seq").GetInt32();

    private static async Task MicrophonesAsync(RoomClient client, int count)
    {
        while ((await client.EventAsync("microphones")).GetProperty("open").GetArrayLength() != count) { }
    }

    /// <summary>Oversized sound ends the connection, and all that it was sent comes before the farewell.</summary>
    private static async Task AssertNoSoundAsync(RoomClient client)
    {
        await client.Hub.SendAsync("Sound", new byte[SoundPackets.MaxBytes + 1]);
        Assert.DoesNotContain("sound", await client.BeforeAsync("bye"));
    }
}
