using System.Net;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;

namespace Web.Tests.Gatherings;

public sealed partial class StageTests
{
    [Theory]
    [InlineData("branchMeeting", true)]
    [InlineData("themeDay", true)]
    [InlineData("lesson", false)]
    public async Task Outside_a_lesson_the_recording_waits_for_the_chair_at_each_new_item(string type, bool pauses)
    {
        var (id, chair) = (await Open(type, Member), await hub.ActorAsync(Chair));
        AgendaItem[] agenda = [.. (await ProceedingsOf(id)).Agenda, new("学习基层组织选举工作条例")];
        await hub.SubmitAsync(
            id,
            new SetAgenda(chair, agenda, Edits.Was(new { items = agenda[..^1] })),
            new SetRecording(chair, On: true)
        );

        await hub.SubmitAsync(id, new GoToItem(chair, agenda.Length));
        Assert.Equal(pauses ? true : null, (await ProceedingsOf(id)).RecordingPaused);
        await Speak(id, Member, "group");
        await Do(Chair, $"{id}/recording", new { on = true });
        Assert.Null((await ProceedingsOf(id)).RecordingPaused);
        await Speak(id, Chair, "page-1");
        await hub.SubmitAsync(id, new Close(chair));

        Assert.Equal(pauses ? [Chair.Name] : [Member.Name, Chair.Name], await SpeakersIn(id));
    }

    [Fact]
    public async Task An_item_that_is_marked_late_is_cut_and_only_an_explicit_no_takes_the_mark_away()
    {
        var (id, chair) = (await Open("lesson", Member), await hub.ActorAsync(Chair));
        var agenda = (await ProceedingsOf(id)).Agenda;
        await hub.SubmitAsync(id, new GoToItem(chair, 1), new SetRecording(chair, On: true));
        await Speak(id, Chair, "page-1");
        hub.Clock.Elapse(TimeSpan.FromSeconds(5));
        await hub.SubmitAsync(id, new GoToItem(chair, 2));
        await Speak(id, Member, "group");

        Assert.True(await MarkAsync(true));
        Assert.Equal(RecordingState.Barred, (await ProceedingsOf(id)).Recording);
        Assert.Null(await MarkAsync(false));
        Assert.True(await MarkAsync(true));
        Assert.True(await MarkAsync(null));
        await hub.SubmitAsync(id, new Close(chair));

        Assert.Equal([Chair.Name], await SpeakersIn(id));

        async Task<bool?> MarkAsync(bool? aboutPerson)
        {
            object[] items = [new { title = agenda[0].Title }, new { title = agenda[1].Title, aboutPerson }];
            await Do(Chair, $"{id}/agenda", new { items });
            return (await ProceedingsOf(id)).Agenda[1].AboutPerson;
        }
    }

    [Fact]
    public async Task The_chair_cuts_a_recording_to_the_packet_and_deletes_it()
    {
        var (id, recordings) = (await Open(), hub.Services.GetRequiredService<Recordings>());
        await recordings.Save(id, new Take(Member.Id, 1_000, 10, Packets(0, 10)));
        await Do(Chair, $"{id}/replay/cuts", new { from = 0, to = 1 }, "replay.not-over");
        await hub.SubmitAsync(id, new Close(await hub.ActorAsync(Chair)));
        await Do(Chair, $"{id}/replay/cuts", new { from = 20_140, to = 20_060 }, "replay.cut-range");
        Assert.False((await Read(Other, $"{id}/replay", "wasCut")).GetBoolean());

        await Do(Chair, $"{id}/replay/cuts", new { from = 20_060, to = 20_140 });
        await Do(Chair, $"{id}/replay/cuts", new { from = 20_060, to = 20_140 });

        var takes = (await Read(Other, $"{id}/replay/sound", "takes")).EnumerateArray();
        Assert.Equal([0, 140], takes.Select(static it => it.GetProperty("position").GetInt32()));
        Assert.Equal(
            [Packets(0, 3), Packets(7, 3)],
            takes.Select(static it => it.GetProperty("packets").GetBytesFromBase64())
        );
        Assert.True((await Read(Other, $"{id}/replay", "wasCut")).GetBoolean());

        (await Send(Chair, HttpMethod.Delete, $"{id}/replay")).Expect(HttpStatusCode.NoContent);
        Assert.Equal("replay.none", (await Get(Other, $"{id}/replay")).Rule);
        Assert.Empty(await recordings.GetAll(id));

        // Each holds one byte: its place in the uncut take.
        static byte[] Packets(int first, int count) =>
            [
                .. Enumerable
                    .Range(0, count)
                    .SelectMany(nth => new byte[] { 0, 1, 0, (byte)nth, 1, (byte)(first + nth) }),
            ];
    }

    private async Task<Proceedings> ProceedingsOf(string id) =>
        (await hub.Services.GetRequiredService<GatheringQueries>().Find(id))!.Terms.Proceedings;

    private async Task<string[]> SpeakersIn(string id) =>
        [
            .. (await Read(Other, $"{id}/replay", "turns"))
                .EnumerateArray()
                .Select(static it => $"{it.GetProperty("name")}")
                .Order(StringComparer.Ordinal),
        ];
}
