using System.Net;
using System.Text.Json;
using Grains.Gatherings;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Platform.Organisation;
using Platform.Storage;
using Web.Live;
using Web.Tests.Support;

namespace Web.Tests.Live;

/// <summary>The way from a summons to a seat, through a whole hub.</summary>
[Trait("Database", "Both")]
public sealed class ArrivalTests(CrowdedHub hub) : IClassFixture<CrowdedHub>
{
    private const string Everything = """{"hello":{},"listen":"text"}""";

    [Theory]
    [InlineData("turns", true)]
    [InlineData("text", false)]
    public async Task One_call_greets_seats_and_listens_where_there_is_voice(string voice, bool listens)
    {
        var room = await hub.OpenWithVoiceAsync(voice);
        using var socket = await ConnectAsync(Tenant.Member);

        var answer = await ArriveAsync(socket, room, Everything);

        Assert.Equal(Tenant.Member.Id, answer.GetProperty("hello").GetProperty("member").GetString());
        Assert.Equal("present", await PresenceAsync(room, Tenant.Member));
        Assert.Equal(listens, answer.TryGetProperty("listening", out _));
        if (listens)
        {
            Assert.Equal(room, (await socket.HearAsync("microphones")).GetProperty("g").GetString());
        }
    }

    [Fact]
    public async Task An_unknown_form_of_sound_takes_no_seat()
    {
        var room = await hub.OpenAsync();
        using var socket = await ConnectAsync(Tenant.Member);

        Assert.Equal("request.invalid", HubSocket.OutcomeOf(await ArriveAsync(socket, room, """{"listen":"loud"}""")));
        Assert.Equal("absent", await PresenceAsync(room, Tenant.Member));
    }

    [Fact]
    public async Task Newcomers_keep_their_place_in_the_queue_while_the_chair_and_those_seated_pass_it()
    {
        var room = await hub.OpenAsync();
        using var seated = await ConnectAsync(Tenant.Member);
        await ArriveAsync(seated, room);
        using var newcomer = await ConnectAsync(Tenant.Spare);
        hub.Door.Hold();

        var arriving = ArriveAsync(newcomer, room);
        await hub.Door.WaitingAsync(1);
        var reloading = EnterAsync(room, Tenant.Spare);
        await Task.WhenAll(EnterAsync(room, Tenant.Officer), EnterAsync(room, Tenant.Member));
        Assert.Equal(
            ("absent", 1, false),
            (await PresenceAsync(room, Tenant.Spare), hub.Door.Turnstile.Waiting, reloading.IsCompleted)
        );
        hub.Door.Release();

        await reloading;
        Assert.Equal("ok", HubSocket.OutcomeOf(await arriving));
    }

    [Fact]
    public async Task Time_in_the_queue_makes_nobody_late_and_nobody_present()
    {
        var room = await hub.OpenAsync();
        var (punctual, tardy, quitter) = (Tenant.Member, Tenant.NonRegistered, Tenant.Spare);
        hub.Door.Hold();
        List<Task> queue = [EnterAsync(room, punctual), EnterAsync(room, quitter)];
        await hub.Door.WaitingAsync(2);
        hub.Clock.Elapse(TimeSpan.FromMinutes(6));
        queue.Add(EnterAsync(room, tardy));
        await hub.Door.WaitingAsync(3);
        hub.Clock.Elapse(TimeSpan.FromMinutes(2));
        hub.Door.Release();
        await Task.WhenAll(queue);

        await hub.SubmitAsync(
            room,
            new Enter(await hub.ActorAsync(punctual), "d-1"),
            new Enter(await hub.ActorAsync(tardy), "d-2"),
            new Close(await hub.ActorAsync(Tenant.Officer))
        );

        var record = await hub.ReadAsync(Tenant.Officer, $"/api/gatherings/{room}/record/marks");
        var marks = record.Each("lines", "member").Zip(record.Each("lines", "mark")).ToDictionary();
        Assert.Equal(("Present", "Late", "Absent"), (marks[punctual.Id], marks[tardy.Id], marks[quitter.Id]));
    }

    [Fact]
    public async Task Waits_count_once_where_they_overlap_and_only_before_the_first_seat()
    {
        var (room, member) = (await hub.OpenAsync(), Tenant.Member.Id);
        using var held = hub.Clock.Hold();

        await WaitAsync(passed: 30, waited: 30);
        await WaitAsync(passed: 10, waited: 25);
        await WaitAsync(passed: 60, waited: 5);
        await hub.SubmitAsync(room, new Enter(await hub.ActorAsync(Tenant.Member), "d-1"));
        await WaitAsync(passed: 30, waited: 20);

        Assert.Equal(45_000, await WaitedAsync(room, member));

        Task WaitAsync(int passed, int waited)
        {
            hub.Clock.Elapse(TimeSpan.FromSeconds(passed));
            return hub
                .Services.GetRequiredService<EntranceWaits>()
                .RecordWait(room, member, hub.Clock.GetUtcNow().AddSeconds(-waited));
        }
    }

    [Fact]
    public async Task Sign_ins_from_a_summons_run_a_few_at_a_time_and_their_wait_counts()
    {
        var (room, member, begun) = (await hub.OpenAsync(), Tenant.Member.Id, 0);
        var (line, database) = (
            hub.Services.GetRequiredService<IVouchedLine>(),
            new TaskCompletionSource<SignInOutcome>()
        );
        using var held = hub.Clock.Hold();
        Task[] crowd =
        [
            .. Enumerable
                .Range(0, 20)
                .Select(_ => line.InTurnAsync(new DefaultHttpContext(), member, $"/room/{room}", () =>
                    {
                        Interlocked.Increment(ref begun);
                        return database.Task;
                    })),
        ];
        Assert.Equal(VouchedLine.MaxConcurrentSignIns, begun);

        hub.Clock.Elapse(TimeSpan.FromSeconds(30));
        database.SetResult(default!);
        await Task.WhenAll(crowd);
        await hub.SubmitAsync(room, new Close(await hub.ActorAsync(Tenant.Officer)));

        Assert.Equal(30_000, await WaitedAsync(room, member));
    }

    private Task<long> WaitedAsync(string room, string member) =>
        hub
            .Services.GetRequiredService<HubDatabase>()
            .First<long>($"select waited_ms from roster_line where gathering = {room} and member = {member}");

    private static Task<JsonElement> ArriveAsync(HubSocket socket, string room, string ask = "null") =>
        socket.InvokeAsync("Arrive", $"\"{room}\"", ask);

    private async Task<HubSocket> ConnectAsync(Person person)
    {
        using var caller = await hub.CallAsync(person);
        return await HubSocket.OpenAsync(hub.Origin, caller.Token, hub.Origin);
    }

    /// <summary>Asks until it is the person's turn, as the page does.</summary>
    private async Task EnterAsync(string room, Person person)
    {
        using var patience = new CancellationTokenSource(Timing.Hang);
        JsonElement me;
        while (
            !(await hub.GetAsync(person, $"/api/gatherings/{room}/entrance"))
                .Expect(HttpStatusCode.OK)
                .Json.TryGetProperty("me", out me)
        )
        {
            patience.Token.ThrowIfCancellationRequested();
        }

        Assert.Equal(person.Id, me.GetProperty("member").GetString());
    }

    private async Task<string> PresenceAsync(string room, Person person) =>
        $"{(await hub.ReadAsync(person, $"/api/gatherings/{room}")).GetProperty("mine").GetProperty("presence")}";
}
