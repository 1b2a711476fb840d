using Microsoft.Playwright;
using Web.Tests.Study;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>A Word file on its way from the content desk to a phone, and off it again.</summary>
[Trait("Category", "Browser")]
public sealed class StudyStoryTests(DemoHub hub) : IClassFixture<DemoHub>
{
    [Fact]
    public async Task A_Word_file_reads_the_same_at_375_px_and_leaves_an_offline_phone_when_it_reconnects()
    {
        const string Item = "/study/s-import0000000000000001";
        await using var desk = await hub.VisitAsync("import-desk", phone: false);
        await using var phone = await hub.VisitAsync("import-phone", phone: true);
        await desk.ReturnAsync(hub.SignIns[4]);
        await phone.ReturnAsync(hub.SignIns[5]);
        await phone.Page.SetViewportSizeAsync(375, 740);
        await desk.GoAsync("/org/study");
        await desk.At("study-new").WaitForAsync();
        var node = await desk.Page.EvaluateAsync<string>(
            "fetch('/api/me').then(it => it.json()).then(it => it.offices.find(one => one.node.startsWith('b-')).node)"
        );
        await desk.GoAsync($"/org{Item}?node={node}");
        await desk.At("work-import")
            .SetInputFilesAsync(
                new FilePayload
                {
                    Name = "办法.docx",
                    MimeType = "application/zip",
                    Buffer = WordFiles.Notice(),
                }
            );
        await Expect(desk.At("work-dropped")).ToContainTextAsync(desk.Says("作者信息", "Author details"));
        await desk.At("work-submit").ClickAsync();
        await desk.At("work-return").WaitForAsync();
        await phone.GoAsync($"/org{Item}");
        await phone.At("work-release").ClickAsync();
        await phone.At("work-withdraw").WaitForAsync();

        // This reader is an officer. Their list of flags loads last, and must be there before the network goes.
        await phone.Page.RunAndWaitForResponseAsync(
            () => phone.GoAsync(Item),
            static response => response.Url.Contains($"{Item[6..]}/flags", StringComparison.Ordinal)
        );
        await phone.At("study-together").WaitForAsync();
        await Expect(phone.Page.Locator(".prose :is(h2, p, th, td)"))
            .ToHaveTextAsync([
                "一、怎么算",
                "（一）工资",
                "1. 税后",
                "2. 固定部分",
                "（二）奖金",
                "1. 不计入",
                "每月基数",
                "比例",
                "3000 元以下",
                "0.5%",
                "二、怎么交",
                "按月交纳[1]",
                "[1] 中组发〔2008〕3号",
            ]);
        await Expect(phone.Page.GetByAltText("站点合影")).ToHaveJSPropertyAsync("naturalWidth", 400);
        await phone.ShootAsync("imported");

        await phone.GoOfflineAsync();
        await Expect(phone.At("connection")).ToHaveAttributeAsync("data-state", "offline");
        await desk.Page.ReloadAsync();
        await desk.At("work-withdraw").ClickAsync();
        await desk.AnswerAsync("数字有误");
        await phone.Context.SetOfflineAsync(false);
        await Expect(phone.At("study-withdrawn")).ToContainTextAsync("数字有误");
    }
}
