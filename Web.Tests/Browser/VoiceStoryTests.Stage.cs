using Microsoft.Playwright;
using SkiaSharp;
using Web.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

public sealed partial class VoiceStoryTests
{
    private const string Summary = "先补第二条，由当班组长讲。";
    private const string SaidInGroup = "夜班人少，五分钟就够。";

    [Fact]
    public async Task Pages_follow_the_chair_and_a_group_talks_and_brings_back_only_its_summary()
    {
        var room = await SummonAsync("turns");
        await using var chair = await VisitAsync("stage-chair", Tenant.Officer, phone: false);
        await using var writer = await VisitAsync("stage-writer", Tenant.Member);
        await using var member = await VisitAsync("stage-member", Tenant.NonRegistered);
        await chair.GoAsync($"/console/{room}");
        await EnterAsync(writer, room);
        await EnterAsync(member, room);

        await TurnPagesAsync(chair, member);
        await DiscussAsync(chair, writer, member);

        await chair.At("console-stage").GetByTestId("summary-show").ClickAsync();
        await Expect(member.At("slide")).ToContainTextAsync(Summary);
        await Expect(member.MessageWith(SaidInGroup)).ToHaveCountAsync(0);
        await UntilAsync(writer, NoOpenTrack);
        await chair.TapAsync("console-close", "ask-confirm");
        await Expect(chair.At("minutes-groups")).ToContainTextAsync(Summary);
        await Expect(chair.At("minutes-text")).Not.ToContainTextAsync(SaidInGroup);
    }

    private static async Task TurnPagesAsync(Visitor chair, Visitor member)
    {
        await chair.TapAsync("stage-decks");
        await chair
            .At("deck-file")
            .SetInputFilesAsync(
                new FilePayload
                {
                    Name = "交接班.pdf",
                    MimeType = "application/pdf",
                    Buffer = TwoPages(),
                }
            );
        await chair.TapAsync("deck-show");
        await Expect(chair.At("slide")).ToHaveAttributeAsync("data-page", "1");
        await Expect(chair.At("deck")).ToHaveCountAsync(0);
        await chair.Page.Keyboard.PressAsync("PageDown");
        await Expect(member.At("slide")).ToHaveAttributeAsync("data-page", "2");
        Assert.Equal(
            1080,
            await member.At("slide").Locator("img").EvaluateAsync<int>("it => it.decode().then(() => it.naturalWidth)")
        );
        await member.TapAsync("slide-previous");
        await Expect(member.At("slide")).ToHaveAttributeAsync("data-page", "1");
        await member.ShootAsync("slides");
        await chair.ShootAsync("slides");
        await member.TapAsync("slide-follow");
        await Expect(member.At("slide")).ToHaveAttributeAsync("data-page", "2");
    }

    private static async Task DiscussAsync(Visitor chair, Visitor writer, Visitor member)
    {
        await chair.TapAsync("groups-split");
        await chair.At("split-question").FillAsync("我们班组的交接班，最该补哪一条？");
        await Expect(chair.At("split-preview")).ToContainTextAsync("2 人，分成 1 个组");
        await chair.TapAsync("split-start");
        await member.At("summary").WaitForAsync();
        await member.SayAsync(SaidInGroup);
        await writer.TapAsync("summary-write", "microphone-open");
        await HearsAsync(member);
        await writer.At("summary-text").FillAsync(Summary);
        await Expect(member.At("summary")).ToContainTextAsync(Summary);
        await Expect(member.At("summary-write")).ToHaveCountAsync(0);
        await member.ShootAsync("group");
        await writer.TapAsync("summary-hand-in");

        await chair.TapAsync("group-card");
        await Expect(member.At("group-visitor")).ToContainTextAsync(Tenant.Officer.Name);
        await member.SayAsync("书记好。");
        await chair.MessageWith("书记好。").WaitForAsync();
        await Expect(chair.MessageWith(SaidInGroup)).ToHaveCountAsync(0);
        await chair.TapAsync("group-back");
        await Expect(chair.At("group-card")).ToContainTextAsync("小结已交");
        await chair.ShootAsync("group");
        await chair.TapAsync("groups-end", "groups-end-send");
    }

    private static byte[] TwoPages()
    {
        using var file = new MemoryStream();
        using var pdf = SKDocument.CreatePdf(file);
        foreach (var colour in new[] { SKColors.Teal, SKColors.Navy })
        {
            pdf.BeginPage(960, 540).DrawColor(colour, SKBlendMode.SrcOver);
            pdf.EndPage();
        }

        pdf.Close();
        return file.ToArray();
    }
}
