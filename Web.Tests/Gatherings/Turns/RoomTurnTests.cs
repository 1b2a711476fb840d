using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Modules.Cases;
using Platform.Core;
using Platform.Storage;
using Web.Live;
using Web.Tests.Live;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

/// <summary>Whatever throws in a turn, what is acknowledged is stored once, and what is refused is not stored.</summary>
[Trait("Database", "Both")]
public sealed class RoomTurnTests(FaultyHub hub) : IClassFixture<FaultyHub>
{
    private const string Node = "test";
    private const string Device = "d-1";

    private HubDatabase Database => hub.Services.GetRequiredService<HubDatabase>();

    [Theory]
    [InlineData(RoomKind.Meeting, 1)]
    [InlineData(RoomKind.Chat, 2)]
    [InlineData(RoomKind.Group, 3)]
    [InlineData(RoomKind.StudyItem, 4)]
    [InlineData(RoomKind.Consultation, 5)]
    public async Task Everything_acknowledged_is_stored_once_wherever_a_turn_throws(RoomKind kind, int seed)
    {
        var (room, member) = (await OpenAsync(kind), await hub.ActorAsync(Tenant.Member));
        var (faults, batches) = (new Random(seed), new Random(-seed));
        var thrown = new HashSet<TurnStep>();
        var acknowledged = new Dictionary<string, long>();
        var uncertain = new HashSet<string>();
        hub.ThrowIn(room, (step, _) =>
        {
            var throws = faults.Next(100) < 15;
            thrown.UnionWith(throws ? [step] : []);
            return throws;
        });

        // A consultation takes no batches, so it prepares none.
        var steps = Enum.GetValues<TurnStep>().Length - (kind == RoomKind.Consultation ? 1 : 0);
        for (var round = 0; acknowledged.Count < 25 || thrown.Count < steps; round++)
        {
            Assert.InRange(round, 0, 500);
            hub.Clock.Advance(TimeSpan.FromSeconds(kind == RoomKind.Consultation ? 60 : 0));
            // New messages, and ones that were sent before.
            string[] ids = [.. Enumerable.Range(0, batches.Next(1, 5)).Select(_ => $"r-{round + batches.Next(4)}")];
            foreach (var (id, answer) in ids.Zip(await SayAsync(room, member, ids)))
            {
                if (answer.Refusal is null)
                {
                    acknowledged.TryAdd(id, answer.Seq);
                    Assert.Equal(acknowledged[id], answer.Seq);
                }
                else if (answer.Refusal.Rule == CommonRefusals.Uncertain.Rule)
                {
                    uncertain.Add(id);
                }
            }

            var stored = await StoredAsync(room, "r-");
            Assert.All(acknowledged, it => Assert.Equal([it.Value], stored[it.Key]));
            Assert.Empty(stored.Select(static it => it.Key).Except(acknowledged.Keys).Except(uncertain));
        }

        hub.Heal();
    }

    [Theory]
    [InlineData(RoomKind.Meeting, false)]
    [InlineData(RoomKind.Meeting, true)]
    [InlineData(RoomKind.Chat, false)]
    [InlineData(RoomKind.Group, false)]
    [InlineData(RoomKind.StudyItem, false)]
    public async Task A_command_that_throws_fails_alone(RoomKind kind, bool onlyWhenSealed)
    {
        var (room, member) = (await OpenAsync(kind), await hub.ActorAsync(Tenant.Member));
        var isSpoiled = false;
        hub.ThrowIn(room, (step, command) =>
        {
            isSpoiled = step != TurnStep.Loaded && (isSpoiled || command is Post { ClientId: "a-bad" });
            return isSpoiled && step == (onlyWhenSealed ? TurnStep.Sealed : TurnStep.Decided);
        });

        var answers = await SayAsync(room, member, "a-1", "a-2", "a-bad", "a-3");

        Assert.Equal([null, null, TurnRefusals.Unexpected.Rule, null], answers.Select(static it => it.Refusal?.Rule));
        Assert.Equal(
            [("a-1", answers[0].Seq), ("a-2", answers[0].Seq + 1), ("a-3", answers[0].Seq + 2)],
            (await StoredAsync(room, "a-")).Select(static it => (it.Key, it.Single()))
        );
        Assert.Contains($"fault {answers[2].Refusal!.FaultId},", hub.Logs.Text, StringComparison.Ordinal);
        Assert.Equal(answers[0].Seq, (await SayAsync(room, member, "a-1"))[0].Seq);
    }

    [Fact]
    public async Task A_ballot_beside_a_command_that_throws_is_counted_once()
    {
        var room = await OpenAsync(RoomKind.Meeting);
        var (chair, member) = (await hub.ActorAsync(Tenant.Officer), await hub.ActorAsync(Tenant.Member));
        var form = new PollForm("p-1", "周几学习？", ["周一", "周五"], 1, Anonymous: false, Electorate.Everyone);
        await hub.SubmitAsync(room, new PreparePoll(chair, form), new OpenPoll(chair, "p-1"));
        hub.ThrowIn(room, static (_, command) => command is Close);
        var ballot = new Vote(member, "p-1", "b-1", [1]);

        var answers = await SubmitAsync(room, [ballot, new Close(chair)]);
        await hub.SubmitAsync(room, ballot, new ClosePoll(chair, "p-1"));

        Assert.Equal([null, TurnRefusals.Unexpected.Rule], answers.Select(static it => it.Refusal?.Rule));
        Assert.Equal(["b-1"], await Database.Query<string>($"select id from ballot where gathering = {room}"));
        var log = await hub.Services.GetRequiredService<IGatheringStore>().Entries(room, 0, 100, default);
        Assert.Equal([0, 1], Assert.Single(log, static it => it.Kind == EntryKind.PollClosed).Tally!);
    }

    [Fact]
    public async Task The_others_keep_their_seats_microphones_and_frames_through_a_fault()
    {
        var room = await hub.OpenAsync();
        await hub.SubmitAsync(room, new SetVoice(await hub.ActorAsync(Tenant.Officer), VoiceMode.Free));
        await using var speaker = await RoomClient.EnterAsync(hub, Tenant.Member, room);
        await using var other = await RoomClient.EnterAsync(hub, Tenant.NonRegistered, room);
        var opened = await speaker.Hub.Ask("OpenMicrophone", room, "t-1", false);
        hub.ThrowIn(room, static (_, command) => command is Post { ClientId: "bad" });

        Assert.Equal(TurnRefusals.Unexpected.Rule, HubSocket.OutcomeOf(await other.PostAsync("bad", "不算")));
        var held = await speaker.Hub.Ask("OpenMicrophone", room, "t-1", true);
        await other.PostAsync("good", "算");

        Assert.Equal(opened.GetProperty("seq").GetInt64(), held.GetProperty("seq").GetInt64());
        var message = await speaker.EntryAsync(static it => it.TryGetProperty("text", out _));
        Assert.Equal("算", message.GetProperty("text").GetString());
        Assert.Equal(
            [1, 1],
            await Database.Query<long>($"select inside from attendance_mark where gathering = {room}")
        );
    }

    [Fact]
    public async Task A_meeting_that_was_moved_counts_down_to_its_new_end()
    {
        var room = await hub.PlanAsync();
        await hub.DoAsync(
            Tenant.Officer,
            $"/api/gatherings/{room}/time",
            new { opensAt = hub.Clock.GetUtcNow().AddMinutes(5).ToUnixTimeMilliseconds() }
        );
        hub.Clock.Advance(TimeSpan.FromMinutes(6));
        await hub.GrainFactory.GetGrain<IGatheringGrain>(room).Tick();

        await using var member = await RoomClient.EnterAsync(hub, Tenant.Member, room);

        var terms = (await hub.Services.GetRequiredService<GatheringQueries>().Find(room))!.Terms;
        var shown = member.Snapshots[0].GetProperty("gathering").GetProperty("closesAt").GetInt64();
        Assert.Equal(terms.OpenedAt + RoomLimits.DefaultLength, DateTimeOffset.FromUnixTimeMilliseconds(shown));
    }

    private async Task<string> OpenAsync(RoomKind kind)
    {
        hub.Heal();
        return kind switch
        {
            RoomKind.Meeting => await MeetAsync(),
            RoomKind.Chat => RoomId.OfChat(Tenant.Branch),
            RoomKind.Group => (await StageFixture.SetAsync(hub, static it => it == "/breakouts", MeetAsync)).Group,
            RoomKind.StudyItem => await hub.PublishItemAsync(),
            _ => await hub.AskAsync(),
        };
    }

    private async Task<string> MeetAsync()
    {
        var room = await hub.OpenAsync();
        foreach (var person in new[] { Tenant.Officer, Tenant.Member, Tenant.NonRegistered })
        {
            await hub.SubmitAsync(room, new Enter(await hub.ActorAsync(person), Device));
        }

        return room;
    }

    /// <summary>A call that throws has not been answered, so what became of it is uncertain.</summary>
    private async Task<RoomAnswer[]> SayAsync(string room, Actor actor, params string[] ids)
    {
        try
        {
            if (RoomId.IsConsultation(room))
            {
                var said = await hub
                    .GrainFactory.GetGrain<IConsultationGrain>(room)
                    .Submit(new Say(actor, ids[0], "请问", null));
                return [new RoomAnswer(said.Refusal, said.Seq)];
            }

            var posts = ids.Select(id => new Post(actor, id, $"发言 {id}", null, null));
            return (await SubmitAsync(room, [new Enter(actor, Device), .. posts]))[1..];
        }
        catch (Exception fault) when (fault is InvalidOperationException or Orleans.Runtime.OrleansException)
        {
            return Array.ConvertAll(ids, static _ => new RoomAnswer(CommonRefusals.Uncertain));
        }
    }

    private Task<RoomAnswer[]> SubmitAsync(string room, RoomCommand[] commands)
    {
        var grains = hub.Services.GetRequiredService<ILiveGrains>();
        return RoomId.IsThread(room)
            ? grains.Reflections(room).Submit(Node, commands)
            : grains.Room(room).Submit(Node, commands);
    }

    /// <summary>The stored entries by the ids that their senders gave them, in the order of the log.</summary>
    private async Task<ILookup<string, long>> StoredAsync(string room, string prefix) =>
        (
            await Database.Query<(string Id, long Seq)>(
                $"""
                select client_id, seq from message where gathering = {room} and client_id like {prefix + "%"}
                union all
                select client_id, seq from consultation_entry where consultation = {room} and client_id like {prefix
                    + "%"}
                order by seq
                """
            )
        ).ToLookup(static it => it.Id, static it => it.Seq);
}
