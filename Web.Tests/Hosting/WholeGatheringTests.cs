using System.Net;
using System.Text.Json;
using Platform.Organisation;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Hosting;

/// <summary>One gathering from the summons to its record, against the built program and over real sockets.</summary>
[Trait("Tier", "gate")]
public sealed class WholeGatheringTests : IDisposable
{
    private const string Said = "第二条今晚就加上。";

    private readonly TemporaryFolder _folder = new();
    private readonly string _id = TestGatherings.NewId();

    private string Data => _folder["党建 数据"];

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_member_is_summoned_speaks_and_earns_a_point_and_the_record_outlasts_a_crash()
    {
        await using (var database = await HubDatabase.OpenAsync(new StorageOptions { Data = Data }))
        {
            await new RosterWriter(database, TestDate.Clock).ImportAsync(Tenant.Plan());
        }

        await WithHubAsync(GatherAsync);

        await WithHubAsync(async origin =>
        {
            using var secretary = await SignInAsync(origin, Tenant.Officer);
            var gathering = (await secretary.GetAsync($"/api/gatherings/{_id}")).Expect(HttpStatusCode.OK);
            Assert.Contains("\"state\":\"closed\"", gathering.Text, StringComparison.Ordinal);
            Assert.Contains(
                Said,
                (await secretary.GetAsync($"/api/gatherings/{_id}/log")).Text,
                StringComparison.Ordinal
            );
        });
    }

    private async Task GatherAsync(string origin)
    {
        var room = $"\"{_id}\"";
        using var secretary = await SignInAsync(origin, Tenant.Officer);
        using var member = await SignInAsync(origin, Tenant.Member);
        using var third = await SignInAsync(origin, Tenant.Spare);
        using var company = await ConnectAsync(origin, third);
        using var console = await ConnectAsync(origin, secretary);
        using var phone = await ConnectAsync(origin, member);
        using var tablet = await ConnectAsync(origin, member);

        (await secretary.PostAsync("/api/gatherings", TestGatherings.Body(_id))).Expect(HttpStatusCode.Created);
        Assert.Equal(_id, (await phone.HearAsync("news")).GetProperty("gathering").GetProperty("id").GetString());
        await CallAsync(console, "Join", room, "null", "null");
        // Speaking earns a point only where three are inside.
        await CallAsync(company, "Join", room, "null", "null");
        await CallAsync(phone, "Join", room, "null", "null");
        await CallAsync(phone, "Post", room, $$"""{"clientId":"c-1","text":"{{Said}}"}""");

        await HearAsync(console, "frame", Said);
        var points = await HearAsync(tablet, "points", _id);
        Assert.Equal(
            (1, "2026-11-18"),
            (points.GetProperty("points").GetInt32(), points.GetProperty("date").GetString())
        );
        await CallAsync(console, "Close", room);
    }

    /// <summary>Kills the hub afterwards.</summary>
    private async Task WithHubAsync(Func<string, Task> use)
    {
        await using var hub = HubProcess.Start("run", "--port", "0", "--data", Data);
        await use((await hub.ReadLineAsync())!["listening on ".Length..]);
    }

    private static async Task<HubCaller> SignInAsync(string origin, Person person)
    {
        var caller = new HubCaller(origin);
        await caller.SignInAsync(person.Number, Person.Password);
        return caller;
    }

    private static async Task<HubSocket> ConnectAsync(string origin, HubCaller caller)
    {
        var socket = await HubSocket.OpenAsync(origin, caller.Token, origin);
        await CallAsync(socket, "Hello", "null");
        return socket;
    }

    private static async Task CallAsync(HubSocket socket, string method, params string[] arguments) =>
        Assert.Equal("ok", HubSocket.OutcomeOf(await socket.InvokeAsync(method, arguments)));

    private static async Task<JsonElement> HearAsync(HubSocket socket, string name, string containing)
    {
        var heard = await socket.HearAsync(name);
        return heard.GetRawText().Contains(containing, StringComparison.Ordinal)
            ? heard
            : await HearAsync(socket, name, containing);
    }
}
