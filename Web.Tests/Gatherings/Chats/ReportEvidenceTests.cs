using System.Net;
using System.Text.Json;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Storage;
using Web.Tests.Organisation;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

[Trait("Database", "Both")]
public sealed class ReportEvidenceTests(HubServer hub) : IClassFixture<HubServer>
{
    private const string Words = "不交就别来了";

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_report_keeps_what_its_author_deletes_until_it_is_decided_and_the_author_cannot_tell(bool stands)
    {
        var chat = await BranchChat.AddAsync(hub);
        var author = chat.Branch.Secretary;
        var (picture, other) = (await chat.UploadAsync(author), await chat.UploadAsync(author));
        var (reported, plain) = (
            await chat.SayAsync(author, Words, picture: picture),
            await chat.SayAsync(author, Words + "。", picture: other)
        );
        await chat.DoAsync(chat.Branch.First, actor => new Flag(actor, reported, "威胁人"));
        hub.Clock.Advance(TimeSpan.FromHours(12));

        await chat.DoAsync(author, actor => new TakeBack(actor, reported));
        await chat.DoAsync(author, actor => new TakeBack(actor, plain));
        await chat.ReloadAsync();

        Assert.Equal(await AsAuthorSeesAsync(plain, other), await AsAuthorSeesAsync(reported, picture));
        Assert.Empty((await hub.ReadAsync(author, $"/api/chats/{chat.Id}/flags")).Each("flags", "seq"));
        await hub
            .Services.GetRequiredService<HubDatabase>()
            .Execute($"update office set ended_at = {hub.Clock.GetUtcNow()} where member = {author.Id}");
        var matter = Assert.Single(await MattersAsync(chat));
        Assert.Equal((Words, true), (matter.Text("text"), matter.GetProperty("isRemoved").GetBoolean()));
        (await hub.GetAsync(Tenant.OfficerAbove, $"/api/media/{picture.Media}")).Expect(HttpStatusCode.OK);

        await hub.DoAsync(
            Tenant.OfficerAbove,
            $"/api/chats/{chat.Id}/judge",
            new
            {
                seq = reported,
                stands,
                reason = "已核实",
            }
        );

        Assert.Empty(await MattersAsync(chat));
        (await hub.GetAsync(Tenant.OfficerAbove, $"/api/media/{picture.Media}")).Expect(HttpStatusCode.NotFound);
        Assert.Empty(
            await hub
                .Services.GetRequiredService<HubDatabase>()
                .Query<long>($"select seq from flag where gathering = {chat.Id}")
        );
        Assert.Contains(
            (Tenant.OfficerAbove.Id, stands ? MessageActions.DismissFlags : MessageActions.UpholdFlags),
            await Audit.OfAsync(hub, chat.Id)
        );

        async Task<(string Fields, HttpStatusCode Picture)> AsAuthorSeesAsync(long seq, PictureRef upload) =>
            (
                string.Join(
                    ',',
                    (await chat.EntryAsync(seq))
                        .EnumerateObject()
                        .Where(static it => it.Name is not ("s" or "at" or "id"))
                ),
                (await hub.GetAsync(author, $"/api/media/{upload.Media}")).Status
            );
    }

    private async Task<JsonElement[]> MattersAsync(BranchChat chat) =>
        [
            .. (await hub.ReadAsync(Tenant.OfficerAbove, "/api/chats/matters"))
                .GetProperty("matters")
                .EnumerateArray()
                .Where(it => it.Text("chat") == chat.Id),
        ];
}
