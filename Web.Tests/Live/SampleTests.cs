using System.Net;
using Grains.Gatherings;
using Grains.Members;
using Platform.Core;
using Platform.Organisation;
using Web.Tests.Support;

namespace Web.Tests.Live;

/// <summary>The programs in <c>samples/</c>, as processes of their own.</summary>
[Trait("Category", "Slow")]
public sealed class SampleTests(HubServer hub) : IClassFixture<HubServer>
{
    [Fact]
    public async Task The_follower_shows_each_message_and_award_once_across_lost_connections()
    {
        var member = await hub.AddMemberAsync();
        var (gathering, officer) = (await hub.OpenAsync(), await hub.ActorAsync(Tenant.Officer));
        using var owner = await hub.CallAsync(member);
        using var program = await owner.ProgramAsync("read");
        await using var network = new FaultProxy(new Uri(hub.Origin).Port);
        var lines = new List<string>();
        await hub.SubmitAsync(gathering, new Enter(officer, "d-1"));
        await SayAsync("before");
        await AwardAsync("g-0");

        await using var follower = Start("Follower", program.Bearer!, network.Url, gathering);
        await ReadUntilAsync("before");
        await SayAsync("live");
        await ReadUntilAsync("live");
        await AwardAsync("g-1");
        await ReadUntilAsync("Points +");

        network.Wire = Wire.HalfOpen;
        await SayAsync("missed");
        await AwardAsync("g-2");
        await ReconnectAsync(until: "Points +");

        network.Wire = Wire.HalfOpen;
        await hub.SubmitAsync(gathering, new Close(officer));
        await ReconnectAsync(until: "[closed]");

        var token = (await owner.GetAsync("/api/me/tokens")).Json.GetProperty("tokens")[0].GetProperty("id");
        (await owner.DeleteAsync($"/api/me/tokens/{token}")).Expect(HttpStatusCode.NoContent);
        Assert.Equal("", await follower.ReadAllAsync());
        Assert.Equal(1, (await follower.EndAsync()).Code);
        Assert.Equal(
            ["#1 [opened]", "#2 before", "#3 live", "#4 missed", "#5 [closed]"],
            lines.Where(static it => it[0] == '#').Select(static it => $"{it.Split(' ')[0]} {it.Split(' ')[^1]}")
        );
        Assert.Equal(2, lines.Count(static it => it.StartsWith("Points +", StringComparison.Ordinal)));

        Task SayAsync(string text) => hub.SubmitAsync(gathering, new Post(officer, text, text, null, null));

        Task AwardAsync(string source) =>
            hub
                .GrainFactory.GetGrain<IMemberGrain>(member.Id)
                .Award([new Award(member.Id, "spoke", source, hub.Clock.GetUtcNow())]);

        Task ReconnectAsync(string until)
        {
            network.ResetAll();
            network.Wire = Wire.Clean;
            return ReadUntilAsync(until);
        }

        async Task ReadUntilAsync(string text)
        {
            do
            {
                lines.Add(
                    await follower.ReadLineAsync()
                        ?? throw new IOException(string.Join('\n', (await follower.EndAsync()).Errors))
                );
            } while (!lines[^1].Contains(text, StringComparison.Ordinal));
        }
    }

    [Fact]
    public async Task The_bot_posts_into_its_chat()
    {
        using var officer = await hub.CallAsync(Tenant.Officer);
        var chat = RoomId.OfChat(Tenant.Branch);
        var made = await officer.PostAsync(
            "/api/me/tokens",
            $$"""{"name":"值班表","scopes":["post"],"days":30,"node":"{{Tenant.Branch}}"}"""
        );

        await using var bot = Start("ChatBot", $"{made.Json.GetProperty("secret")}", hub.Origin, chat, "明天甲班");

        Assert.Equal(0, (await bot.EndAsync()).Code);
        var log = (await officer.GetAsync($"/api/chats/{chat}/log")).Json.GetProperty("entries");
        var entry = Assert.Single(log.EnumerateArray(), static it => it.GetProperty("k").ValueEquals("message"));
        Assert.Equal("值班表（机器人）: 明天甲班", $"{entry.GetProperty("name")}: {entry.GetProperty("text")}");
        Assert.Equal($"Posted as #{entry.GetProperty("s")}.", await bot.ReadLineAsync());
    }

    [Theory]
    [InlineData("Follower", "g-none")]
    [InlineData("ChatBot", "chat-none", "你好")]
    public async Task A_wrong_address_token_or_id_gets_one_sentence(string sample, params string[] arguments)
    {
        using var owner = await hub.CallAsync(await hub.AddMemberAsync());
        using var program = await owner.ProgramAsync("read", "post");

        await Task.WhenAll(
            ExpectAsync("127.0.0.1", "hub_wrong", "is not an address"),
            ExpectAsync($"http://127.0.0.1:{FreePort.Find()}", "hub_wrong", "Cannot reach"),
            ExpectAsync(hub.Origin, "", "Set HUB_TOKEN"),
            ExpectAsync(hub.Origin, "hub_wrong", "The token is unknown"),
            ExpectAsync(hub.Origin, program.Bearer!, arguments[0])
        );

        async Task ExpectAsync(string address, string token, string sentence)
        {
            await using var process = Start(sample, token, [address, .. arguments]);
            var (code, errors) = await process.EndAsync();
            Assert.Contains(sentence, Assert.Single(errors), StringComparison.Ordinal);
            Assert.Equal(1, code);
        }
    }

    private static HubProcess Start(string sample, string token, params string[] arguments)
    {
        var output = Path.GetRelativePath(Path.Combine(Repository.Root(), "Web.Tests"), AppContext.BaseDirectory);
        return HubProcess.Start(
            ["dotnet", Path.Combine(Repository.Root(), "samples", sample, output, $"{sample}.dll")],
            // The hook that sets the date needs the assemblies of a hub.
            new Dictionary<string, string> { ["HUB_TOKEN"] = token, ["DOTNET_STARTUP_HOOKS"] = "" },
            arguments
        );
    }
}
