using System.Net;
using System.Net.WebSockets;
using System.Reflection;
using System.Text.Json;
using Grains.Gatherings;
using Grains.Members;
using Microsoft.AspNetCore.SignalR.Client;
using Platform.Organisation;
using Web.Live;
using Web.Tests.Support;

namespace Web.Tests.Live;

/// <summary>Programs on the live connection: Microsoft's clients, with a token and their default options.</summary>
public sealed class ProgramTests(HubServer hub) : IClassFixture<HubServer>
{
    private static readonly TimeSpan Patience = Timing.Hang;

    [Fact]
    public async Task The_JavaScript_client_connects_and_hears_of_a_summons()
    {
        var member = await hub.AddMemberAsync();
        await using var client = new SecondOpinion("signalr.mjs");
        var state = await client.AskAsync(new { url = $"{hub.Origin}/hub", token = await TokenAsync(member, "read") });
        var hello = await client.AskAsync(new { method = "Hello", values = new object?[] { null } });

        var gathering = await hub.OpenAsync();

        Assert.Equal(("Connected", member.Id), ((string?)state, (string?)hello["member"]));
        Assert.Equal(gathering, (string?)(await client.AskAsync(new { }))["gathering"]!["id"]);
    }

    [Fact]
    public async Task The_dotnet_client_follows_a_room_and_attends_for_nobody()
    {
        var member = await hub.AddMemberAsync();
        var gathering = await hub.OpenAsync();
        await using var program = await ConnectAsync(await TokenAsync(member, "read", "post"));
        var heard = Hear(program, "frame", static frame => frame.GetRawText().Contains("hello"));

        var joined = await program.InvokeAsync<JsonElement>("Join", gathering, null, null);
        var officer = await hub.ActorAsync(Tenant.Officer);
        await hub.SubmitAsync(gathering, new Enter(officer, "d-1"), new Post(officer, "c-1", "hello", null, null));

        Assert.Equal("ok", HubSocket.OutcomeOf(joined));
        await heard;
        using var page = await hub.CallAsync(Tenant.Officer);
        var counts = (await page.GetAsync($"/api/gatherings/{gathering}")).Json.GetProperty("counts");
        Assert.Equal(1, counts.GetProperty("present").GetInt32());
        Assert.NotEqual("ok", await PostAsync(program, gathering));

        // As over HTTP, it posts once its owner is inside.
        await hub.SubmitAsync(gathering, new Enter(await hub.ActorAsync(member), "d-2"));
        Assert.Equal("ok", await PostAsync(program, gathering));
    }

    [Fact]
    public async Task A_token_that_reads_opens_only_the_methods_that_read()
    {
        await using var program = await ConnectAsync(await TokenAsync(await hub.AddMemberAsync(), "read"));
        var open = new List<string>();
        var methods = typeof(ActivityHub).GetMethods(
            BindingFlags.Public | BindingFlags.Instance | BindingFlags.DeclaredOnly
        );

        // A connection is closed after 20 refusals.
        foreach (var some in methods.Chunk(15))
        {
            foreach (var method in some)
            {
                object?[] values =
                [
                    .. method
                        .GetParameters()
                        .Select(static it =>
                            it.ParameterType.IsPrimitive ? Activator.CreateInstance(it.ParameterType) : null
                        ),
                ];
                if (
                    HubSocket.OutcomeOf(await program.InvokeCoreAsync<JsonElement>(method.Name, values))
                    != "token.scope"
                )
                {
                    open.Add(method.Name);
                }
            }

            await program.StopAsync();
            await program.StartAsync();
        }

        Assert.Equal(["Hello", "Join", "Leave", "Replay"], open.Order());
    }

    [Fact]
    public async Task A_program_gets_its_owners_points_but_no_consultation_and_no_notice()
    {
        var member = await hub.AddMemberAsync();
        await using var program = await ConnectAsync(await TokenAsync(member, "read"));
        await program.InvokeAsync<JsonElement>("Hello", null);
        var (consultation, notice) = (Hear(program, "consultation"), Hear(program, "notice"));
        var points = Hear(program, "points");
        using var owner = await hub.CallAsync(member);
        using var page = await HubSocket.OpenAsync(hub.Origin, owner.Token, hub.Origin);
        await page.InvokeAsync("Hello", "null");

        await hub.AskAsync(by: member);
        await page.HearAsync("consultation");
        await hub
            .GrainFactory.GetGrain<IMemberGrain>(member.Id)
            .Award([new Award(member.Id, "spoke", "g-1", hub.Clock.GetUtcNow())]);

        await points;
        Assert.False(consultation.IsCompleted || notice.IsCompleted);
    }

    [Fact]
    public async Task Revoking_the_token_ends_its_connection()
    {
        var member = await hub.AddMemberAsync();
        await using var program = await ConnectAsync(await TokenAsync(member, "read"));
        await program.InvokeAsync<JsonElement>("Hello", null);
        var bye = Hear(program, "bye");
        using var owner = await hub.CallAsync(member);
        var id = (await owner.GetAsync("/api/me/tokens")).Json.GetProperty("tokens")[0].GetProperty("id").GetString();

        (await owner.DeleteAsync($"/api/me/tokens/{id}")).Expect(HttpStatusCode.NoContent);

        Assert.Equal("signed-out", (await bye).GetProperty("code").GetString());
    }

    [Fact]
    public async Task In_a_browser_the_token_stands_in_the_address_of_the_socket()
    {
        var token = await TokenAsync(await hub.AddMemberAsync(), "read");
        using var socket = new ClientWebSocket();

        await socket.ConnectAsync(new Uri($"ws{hub.Origin[4..]}/hub?id=a&access_token={token}"), default);

        Assert.Equal(WebSocketState.Open, socket.State);
        using var stranger = hub.Anonymous();
        (await stranger.GetAsync($"/api/me?access_token={token}")).Expect(HttpStatusCode.Unauthorized);
    }

    [Fact]
    public async Task Negotiation_offers_both_transports_and_says_why_a_token_is_refused()
    {
        using var owner = await hub.CallAsync(await hub.AddMemberAsync());
        using var reader = await owner.ProgramAsync("read");
        using var poster = await owner.ProgramAsync("post");
        using var stranger = new HubCaller(hub.Origin) { Bearer = "hub_unknown" };
        const string Path = "/hub/negotiate?negotiateVersion=1";

        Assert.Matches(
            """^{"negotiateVersion":1,"connectionId":"\w+","connectionToken":"\w+","availableTransports":\[{"transport":"WebSockets","transferFormats":\["Text"\]},{"transport":"LongPolling","transferFormats":\["Text"\]}\]}$""",
            (await reader.PostAsync(Path)).Expect(HttpStatusCode.OK).Text
        );
        (await poster.PostAsync(Path)).Expect(HttpStatusCode.Forbidden, "token.scope");
        (await stranger.PostAsync(Path)).Expect(HttpStatusCode.Unauthorized, "token.unknown");
    }

    private async Task<string> TokenAsync(Person person, params string[] scopes)
    {
        using var owner = await hub.CallAsync(person);
        using var program = await owner.ProgramAsync(scopes);
        return program.Bearer!;
    }

    private async Task<HubConnection> ConnectAsync(string token)
    {
        var connection = new HubConnectionBuilder()
            .WithUrl($"{hub.Origin}/hub", options =>
                options.AccessTokenProvider = () => Task.FromResult<string?>(token)
            )
            .Build();
        await connection.StartAsync();
        return connection;
    }

    private static async Task<string> PostAsync(HubConnection program, string gathering) =>
        HubSocket.OutcomeOf(
            await program.InvokeAsync<JsonElement>("Post", gathering, new { clientId = "c-2", text = "收到" })
        );

    private static Task<JsonElement> Hear(HubConnection program, string name, Func<JsonElement, bool>? fits = null)
    {
        var heard = new TaskCompletionSource<JsonElement>(TaskCreationOptions.RunContinuationsAsynchronously);
        program.On<JsonElement>(name, it =>
        {
            if (fits?.Invoke(it) != false)
            {
                heard.TrySetResult(it);
            }
        });
        return heard.Task.WaitAsync(Patience);
    }
}
