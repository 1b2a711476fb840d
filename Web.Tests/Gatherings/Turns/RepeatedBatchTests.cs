using System.Runtime.CompilerServices;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Modules;
using Platform.Storage;
using Web.Live;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

/// <summary>A batch whose answer is lost is sent again, and gets its first answers.</summary>
[Trait("Database", "Both")]
public sealed class RepeatedBatchTests(FaultyHub hub) : IClassFixture<FaultyHub>
{
    [Fact]
    public async Task A_meeting_is_extended_once_and_closing_it_answers_done()
    {
        var (room, chair) = (await hub.OpenAsync(), await hub.ActorAsync(Tenant.Officer));
        var (batcher, sent) = GateThatLosesFirstAnswers(room);
        var end = await EndOf(room);

        var extended = await batcher.Submit(new Extend(chair, 10));
        Assert.Equal(end + (long)TimeSpan.FromMinutes(10).TotalMilliseconds, await EndOf(room));
        var closed = await batcher.Submit(new Close(chair));

        Assert.Equal((null, null), (extended.Refusal, closed.Refusal));
        Assert.Equal([extended, extended, closed, closed], sent);
        Assert.Equal(GatheringRefusals.NotOpen, (await batcher.Submit(new Close(chair))).Refusal);
    }

    [Fact]
    public async Task No_kind_of_command_is_decided_twice()
    {
        var (room, chair) = (await hub.OpenAsync(), await hub.ActorAsync(Tenant.Officer));
        var (batcher, sent) = GateThatLosesFirstAnswers(room);
        var kinds = HubModules
            .Types.Where(static it => it.IsSubclassOf(typeof(RoomCommand)) && !it.IsAbstract)
            .OrderBy(static it => it == typeof(Close));
        var stepsOfRepeats = 0;
        hub.ThrowIn(room, (step, _) =>
        {
            stepsOfRepeats += step == TurnStep.Prepared && sent.Count % 2 == 1 ? 1 : 0;
            return false;
        });

        foreach (var kind in kinds)
        {
            // Its values are blank, so it may be done, refused or fail. Each of these answers is given again.
            var answer = await batcher.Submit(
                (RoomCommand)RuntimeHelpers.GetUninitializedObject(kind) with
                {
                    Actor = chair,
                }
            );
            Assert.Equal((kind, sent[^2]), (kind, answer));
        }

        hub.Heal();
        Assert.Equal((2 * kinds.Count(), 0), (sent.Count, stepsOfRepeats));
    }

    [Fact]
    public async Task A_copy_that_comes_after_the_next_batch_does_nothing()
    {
        var (room, chair) = (await hub.OpenAsync(), await hub.ActorAsync(Tenant.Officer));
        var (grain, sender) = (hub.GrainFactory.GetGrain<IGatheringGrain>(room), Guid.NewGuid());
        var end = await EndOf(room);

        foreach (var number in new[] { 1, 2, 1 })
        {
            await grain.Submit("test", [new Extend(chair, 10)], new BatchId(sender, number));
        }

        Assert.Equal(end + (long)TimeSpan.FromMinutes(20).TotalMilliseconds, await EndOf(room));
    }

    private Task<long> EndOf(string room) =>
        hub
            .Services.GetRequiredService<HubDatabase>()
            .First<long>($"select closes_at from gathering where id = {room}");

    private (CommandBatcher Gate, List<RoomAnswer> Sent) GateThatLosesFirstAnswers(string room)
    {
        var sent = new List<RoomAnswer>();
        return (new CommandBatcher(room, "test", Submit, NullLogger.Instance), sent);

        async Task<RoomAnswer[]> Submit(string node, RoomCommand[] commands, BatchId id)
        {
            var answers = await hub.GrainFactory.GetGrain<IGatheringGrain>(room).Submit(node, commands, id);
            sent.Add(answers[0]);
            return sent.Count % 2 == 1 ? throw new TimeoutException() : answers;
        }
    }
}
