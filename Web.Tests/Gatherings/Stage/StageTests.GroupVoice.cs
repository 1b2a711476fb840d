using System.Text.Json;
using Grains.Gatherings;
using Web.Tests.Live;

namespace Web.Tests.Gatherings;

public sealed partial class StageTests
{
    [Fact]
    public async Task A_microphone_in_a_group_says_where_its_owner_is_also_a_visitors()
    {
        var id = await SplitInPairs("lesson", Member, Other);
        var group = await GroupOf(id, Member);
        foreach (var person in new[] { Member, Chair })
        {
            await Do(Chair, $"{id}/on-site", new { member = person.Id, on = true });
            await using var speaker = await RoomClient.EnterAsync(hub, person, group);
            await speaker.Hub.Ask("Listen", group, "silent");
            await speaker.Hub.Ask("OpenMicrophone", group, "t-1", false);
            Assert.True(await IsOnSite());

            await Do(Chair, $"{id}/on-site", new { member = person.Id, on = false });

            while (await IsOnSite()) { }

            async Task<bool> IsOnSite()
            {
                JsonElement[] own = [];
                while (own.Length == 0)
                {
                    var open = (await speaker.EventAsync("microphones")).GetProperty("open").EnumerateArray();
                    own = [.. open.Where(it => it.GetProperty("member").ValueEquals(person.Id))];
                }

                return own[0].GetProperty("onSite").GetBoolean();
            }
        }
    }

    [Fact]
    public async Task The_chair_who_visits_a_group_with_four_open_microphones_gets_one()
    {
        var id = await Open("lesson", Four);
        await Do(
            Chair,
            $"{id}/breakouts",
            new
            {
                by = "branch",
                question = "先补哪一条？",
                minutes = 5,
            }
        );
        var group = hub.GrainFactory.GetGrain<IBreakoutGrain>(await GroupOf(id, Member));
        var people = await Task.WhenAll(Four.Append(Chair).Select(person => hub.ActorAsync(person)));

        var answers = await group.Submit(
            "test",
            [
                .. people.Select(static actor => new Enter(actor, Device)),
                .. people.Select(static actor => new OpenMicrophone(actor, Device, "t-1", Resume: false)),
                new OpenMicrophone(people[0], Device, "t-1", Resume: true),
            ]
        );

        Assert.All(answers[..^1], static answer => Assert.Null(answer.Refusal));
        Assert.Equal(VoiceRefusals.Yielded, answers[^1].Refusal);
    }
}
