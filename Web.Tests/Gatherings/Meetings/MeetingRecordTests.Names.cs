using System.Net;
using Grains.Gatherings;
using Platform.Core;
using Web.Tests.Organisation;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

/// <summary>What a meeting lets out about its people, and what it keeps for those who judge.</summary>
public sealed partial class MeetingRecordTests
{
    [Theory]
    [InlineData("做产检", "")]
    [InlineData("病假，做产检", "（病假）")]
    public async Task The_printed_record_gives_the_kind_of_leave_and_never_the_members_own_words(
        string reason,
        string printed
    )
    {
        var (id, away) = (await Call(GatheringType.Lesson), Tenant.MustChange);
        await hub.SubmitAsync(id, new ExcuseMember(await As(Secretary), away.Id, reason));
        await Come(id, Secretary, Member);
        await CloseAndSign(id);

        using var record = await WordFile.GetAsync(hub, Secretary, $"/api/gatherings/{id}/minutes.docx");

        Assert.Contains($"请　假|{away.Name}{printed}", record.Rows);
        Assert.DoesNotContain("产检", record.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_scrutineer_who_hides_is_named_to_the_room_and_not_to_the_level_above()
    {
        var secretary = await hub.AddSecretaryAsync();
        var (hider, other) = (await hub.AddMemberAsync(secretary.Node), await hub.AddMemberAsync(secretary.Node));
        await Do(
            hider,
            "/api/me/privacy",
            new
            {
                requestId = Request,
                audience = "nobody",
                conflicts = Array.Empty<string>(),
            }
        );
        var (id, chair) = (TestGatherings.NewId(), await As(secretary));
        await Do(
            secretary,
            "/api/gatherings",
            new
            {
                id,
                node = secretary.Node,
                type = "branchMeeting",
                topic = "年度计划",
            }
        );
        await hub.SubmitAsync(
            id,
            [.. new[] { secretary, hider, other }.Select(it => new MarkOnSite(chair, it.Id, true))]
        );
        await Do(
            secretary,
            $"{id}/votes",
            new
            {
                id = "v-paper",
                topic = "resolution",
                method = "paper",
                title = "计划",
                scrutineers = new[] { hider.Id, other.Id },
            }
        );
        var room = hub.GrainFactory.GetGrain<IGatheringGrain>(id);
        Assert.Null(
            (await room.RunVoteStep(chair, new EnterCount("v-paper", new(new(3, 3, 3, 0), [new(3, 0, 0)], [])))).Refusal
        );
        var version = (await room.GetVotes(await hub.ActorAsync(other)))!.Entered!.Version;
        await Do(hider, $"{id}/votes/v-paper/confirm", new { version });
        await Do(other, $"{id}/votes/v-paper/confirm", new { version });
        await hub.SubmitAsync(id, new Close(chair));
        await Do(secretary, $"{id}/minutes", new { version = 1 });

        foreach (var page in new[] { "votes", "minutes" })
        {
            Assert.Contains(hider.Key, (await Get(other, $"{id}/{page}")).Text, StringComparison.Ordinal);
            var above = (await Get(Above, $"{id}/{page}")).Expect(HttpStatusCode.OK).Text;
            Assert.Contains(other.Key, above, StringComparison.Ordinal);
            Assert.DoesNotContain(hider.Key, above, StringComparison.Ordinal);
        }

        using var record = await WordFile.GetAsync(hub, Above, $"/api/gatherings/{id}/minutes.docx");
        Assert.Contains("监票人", record.Text, StringComparison.Ordinal);
        Assert.DoesNotContain(hider.Name, record.Text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_reported_picture_that_is_recalled_stays_for_the_officers_until_they_have_decided()
    {
        var id = await Call();
        await Come(id, Secretary, Member, Other);
        using var author = await hub.CallAsync(Member);
        var media = (await author.SendAsync(Pictures.Upload(id, Pictures.Png(8, 8), Pictures.Png(4, 4)))).Json.Text(
            "media"
        );
        var seq = (
            await hub.SubmitAsync(id, new Post(await As(Member), Request, "", null, new PictureRef(media, 8, 8)))
        )[0].Seq;

        await hub.SubmitAsync(id, new Flag(await As(Other), seq, "不当图片"), new TakeBack(await As(Member), seq));

        Assert.Equal([media], Texts(await Read(Secretary, $"{id}/flags", "flags"), "media"));
        (await Get(Secretary, $"/api/media/{media}")).Expect(HttpStatusCode.OK);
        (await Get(Member, $"/api/media/{media}")).Expect(HttpStatusCode.NotFound);
        (await Get(Other, $"/api/media/{media}")).Expect(HttpStatusCode.NotFound);

        await hub.SubmitAsync(id, new DismissFlags(await As(Secretary), seq));

        (await Get(Secretary, $"/api/media/{media}")).Expect(HttpStatusCode.NotFound);
    }
}
