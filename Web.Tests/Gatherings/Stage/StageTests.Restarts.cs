using System.Net;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Modules.Meetings;
using Platform.Core;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

public sealed partial class StageTests
{
    [Theory]
    [InlineData(2, null)]
    [InlineData(3, "film.interrupted")]
    public async Task An_acknowledged_film_is_tried_three_times_from_its_stored_file(int failures, string? fault)
    {
        var (id, film) = (await Open(), ShowFixture.NewFilmId());
        var (maker, database) = (
            hub.Services.GetRequiredService<FilmMaker>(),
            hub.Services.GetRequiredService<HubDatabase>()
        );
        // A cut that lost a race in another test leaves its files to the daily clean-up.
        Sql leftovers = $"select id from unfinished_work union all select id from media where purpose = 'Input'";
        var before = await database.Query<string>(leftovers);
        await using (await UnwritableRows.InAsync(database, "media", "purpose", "Film"))
        {
            (await UploadFilm(id, film, SampleRecordings.Mp3(seconds: 5))).Expect(HttpStatusCode.OK);
            await hub.Services.SettleAsync();
            for (var attempt = 1; attempt < failures; attempt++)
            {
                await ResumeAfterSilence(maker, film);
            }
        }

        await ResumeAfterSilence(maker, film);

        Assert.Equal(fault is null, (await Read(Chair, $"{id}/films", "films"))[0].GetProperty("ready").GetBoolean());
        Assert.Equal(fault, await database.First<string>($"select fault from film where id = {film}"));
        Assert.Empty((await database.Query<string>(leftovers)).Except(before));
    }

    [Fact]
    public async Task A_half_drawn_deck_is_drawn_again_once_its_process_has_fallen_silent()
    {
        var (id, maker) = (await Open(), hub.Services.GetRequiredService<DeckMaker>());
        var deck = await HalfDrawnDeck(id);
        await hub
            .Services.GetRequiredService<UnfinishedWork>()
            .Record(maker.Info, deck, new MemoryStream(StageFixture.Pdf(pages: 2)));
        await hub.Services.RunJobsAsync(maker);
        Assert.False((await Read(Chair, $"{id}/stage", "decks"))[0].GetProperty("ready").GetBoolean());

        await ResumeAfterSilence(maker, deck);

        Assert.True((await Read(Chair, $"{id}/stage", "decks"))[0].GetProperty("ready").GetBoolean());
        Assert.NotEmpty((await Read(Chair, $"{id}/decks/{deck}/pages/1", "picture")).GetBytesFromBase64());
    }

    [Fact]
    public async Task An_abandoned_deck_can_be_sent_again_under_its_id()
    {
        var id = await Open();
        var deck = await HalfDrawnDeck(id);
        await hub
            .Services.GetRequiredService<HubDatabase>()
            .Execute($"update deck set at = at - 3600000 where id = {deck}");

        Assert.True((await Upload(id, deck, StageFixture.Pdf(pages: 2))).Json.GetProperty("ready").GetBoolean());
    }

    private async Task<string> HalfDrawnDeck(string id)
    {
        var (decks, deck) = (hub.Services.GetRequiredService<Decks>(), StageFixture.NewDeckId());
        Assert.Null(await decks.Begin(deck, id, Chair.Id, "课件"));
        Assert.True(await decks.Add(deck, new Slide(1, "第一页", null, null), pages: 2));
        return deck;
    }

    private async Task ResumeAfterSilence(IJob job, string id)
    {
        await hub
            .Services.GetRequiredService<HubDatabase>()
            .Execute($"update unfinished_work set alive_at = alive_at - 60000 where id = {id}");
        await hub.Services.RunJobsAsync(job);
    }
}
