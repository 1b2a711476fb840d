using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>What people expect of a chat: input methods, pasting, dropping, files, @ and copying.</summary>
[Trait("Category", "Browser")]
public sealed class ComposerTests(DemoHub hub) : IClassFixture<DemoHub>
{
    [Fact]
    public async Task The_Enter_of_an_input_method_neither_submits_nor_jumps_nor_sends()
    {
        await using var desk = await hub.VisitAsync("ime", phone: false);
        await desk.ReturnAsync(hub.SignIns[0]);
        var room = await SummonAsync(desk);
        await desk.GoAsync(room.Replace("/room/", "/console/", StringComparison.Ordinal));
        await desk.At("poll-make").ClickAsync();
        await desk.At("poll-title").FillAsync("哪天");
        await EnterAsSafariAsync(desk);
        await Expect(desk.At("poll-title")).ToBeFocusedAsync();
        var keys = await desk.Context.NewCDPSessionAsync(desk.Page);
        await keys.SendAsync(
            "Input.imeSetComposition",
            new()
            {
                ["text"] = "kai",
                ["selectionStart"] = 3,
                ["selectionEnd"] = 3,
            }
        );
        await desk.Page.Keyboard.PressAsync("Enter");
        await Expect(desk.At("poll-title")).ToBeFocusedAsync();

        await desk.GoAsync(room);
        await desk.At("composer").FillAsync("半句");
        await desk.At("composer").DispatchEventAsync("keydown", new { key = "Enter", keyCode = 229 });
        await desk.Page.Keyboard.InsertTextAsync("和后半句");
        await desk.Page.Keyboard.PressAsync("Enter");
        await desk.MessageWith("半句和后半句").WaitForAsync();

        await using var stranger = await hub.VisitAsync("ime-form", phone: false);
        await stranger.GoAsync("/");
        await stranger.At("sign-in-password").FillAsync(hub.SignIns[1].Password);
        await stranger.At("sign-in-number").FillAsync(hub.SignIns[1].Number);
        await stranger.Page.EvaluateAsync(
            "() => { window.submits = 0; addEventListener('submit', () => submits++, true) }"
        );
        await EnterAsSafariAsync(stranger);
        Assert.Equal(0, await stranger.Page.EvaluateAsync<int>("submits"));
        await stranger.Page.Keyboard.PressAsync("Enter");
        Assert.Equal(1, await stranger.Page.EvaluateAsync<int>("submits"));
    }

    [Fact]
    public async Task Text_is_copied_without_the_clipboard_API_or_else_offered_for_copying_by_hand()
    {
        await using var desk = await EnterAsync("copy");
        await desk.Page.EvaluateAsync("delete Navigator.prototype.clipboard");
        await desk.SayAsync("三楼会议室");
        await CopyAsync();
        await Expect(desk.At("action-copy")).ToHaveCountAsync(0);
        await desk.At("composer").PressAsync("ControlOrMeta+v");
        await Expect(desk.At("composer")).ToHaveValueAsync("三楼会议室");

        await desk.Page.EvaluateAsync("() => { document.execCommand = () => false }");
        await CopyAsync();
        await Expect(desk.At("copy-field")).ToHaveValueAsync("三楼会议室");

        async Task CopyAsync()
        {
            await desk.At("message-actions").PressAsync("Enter");
            await desk.At("action-copy").ClickAsync();
        }
    }

    [Fact]
    public async Task Pictures_are_pasted_and_dropped_also_HEIC_but_copied_cells_stay_text()
    {
        Tools.Require("heif-dec", "heif-convert");
        await using var desk = await EnterAsync("paste");
        Assert.False(await HandOverAsync(desk, "paste", "photo.png", "image/png", cells: "一支部"));

        var pictures = desk.At("room-message").Locator(".picture img");
        var sent = 0;
        foreach (var (how, name, type) in new[] { ("paste", "photo.png", "image/png"), ("drop", "photo.heic", "") })
        {
            Assert.True(await HandOverAsync(desk, how, name, type));
            await desk.At("composer-send").ClickAsync();
            await pictures.Nth(sent++).EvaluateAsync("it => it.decode()");
        }
    }

    [Fact]
    public async Task A_member_attaches_a_file_and_an_HEVC_video_in_a_gathering()
    {
        Tools.Require("ffmpeg");
        await using var desk = await EnterAsync("files-desk");
        await using var phone = await JoinAsync("files-phone", desk);
        await phone.At("composer").WaitForAsync();
        await phone.ShootAsync("composer");
        FilePayload[] files =
        [
            new()
            {
                Name = "排班表.txt",
                MimeType = "text/plain",
                Buffer = "周三"u8.ToArray(),
            },
            new()
            {
                Name = "IMG_0001.MOV",
                MimeType = "video/quicktime",
                Buffer = SampleRecordings.Geotagged("hevc-hdr.mov"),
            },
        ];
        await phone.At("composer-file").SetInputFilesAsync(files);
        await Expect(phone.At("attachment")).ToHaveCountAsync(2);
        await phone.ShootAsync("attachments");
        await phone.CheckAccessAsync("attachments");
        await phone.At("composer-send").ClickAsync();

        var download = await desk.Page.RunAndWaitForDownloadAsync(() => desk.At("message-file").ClickAsync());
        await Expect(desk.At("message-file")).ToHaveTextAsync("排班表.txt");
        Assert.Equal("周三", await File.ReadAllTextAsync(await download.PathAsync()));
        await desk.At("clip").Locator("video").EvaluateAsync("it => { it.muted = true; return it.play() }");
        await Expect(phone.At("attachment")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task An_at_sign_offers_names_to_the_keyboard_and_the_finger()
    {
        await using var desk = await EnterAsync("mention-desk");
        await using var phone = await JoinAsync("mention-phone", desk);
        await desk.At("composer").FillAsync("请@");
        var second = await desk.At("mention").Nth(1).InnerTextAsync();
        await desk.ShootAsync("mentions");
        await desk.CheckAccessAsync("mentions");
        await desk.Page.Keyboard.PressAsync("ArrowDown");
        await desk.Page.Keyboard.PressAsync("Enter");
        await Expect(desk.At("composer")).ToHaveValueAsync($"请@{second} ");
        await desk.Page.Keyboard.PressAsync("Enter");
        await phone.MessageWith($"请@{second}").WaitForAsync();

        await phone.At("composer").FillAsync($"＠{desk.Name[..1]}");
        await Expect(phone.At("mention").First).ToHaveTextAsync(desk.Name);
        await phone.ShootAsync("mentions");
        await phone.At("mention").First.TapAsync();
        await Expect(phone.At("composer")).ToHaveValueAsync($"＠{desk.Name} ");
        await Expect(phone.At("composer")).ToBeFocusedAsync();
    }

    private async Task<Visitor> EnterAsync(string name)
    {
        var desk = await hub.VisitAsync(name, phone: false);
        await desk.ReturnAsync(hub.SignIns[0]);
        await desk.GoAsync(await SummonAsync(desk));
        return desk;
    }

    private async Task<Visitor> JoinAsync(string name, Visitor host)
    {
        var phone = await hub.VisitAsync(name, phone: true);
        await phone.ReturnAsync(hub.SignIns[1]);
        await phone.GoAsync(new Uri(host.Page.Url).AbsolutePath);
        return phone;
    }

    private static async Task<string> SummonAsync(Visitor secretary)
    {
        return "/room/" + await secretary.OpenGatheringAsync("商量排班");
    }

    /// <summary>Safari ends the composition first, and then sends its Enter as key 229.</summary>
    private static async Task EnterAsSafariAsync(Visitor visitor)
    {
        var keys = await visitor.Context.NewCDPSessionAsync(visitor.Page);
        await keys.SendAsync(
            "Input.dispatchKeyEvent",
            new()
            {
                ["type"] = "keyDown",
                ["key"] = "Enter",
                ["windowsVirtualKeyCode"] = 229,
                ["text"] = "\r",
            }
        );
    }

    /// <summary>Whether the page took the file.</summary>
    private static Task<bool> HandOverAsync(Visitor visitor, string how, string name, string type, string cells = "") =>
        visitor
            .At("composer")
            .EvaluateAsync<bool>(
                """
                (field, [how, name, type, cells, bytes]) => {
                  const data = new DataTransfer()
                  data.items.add(new File([Uint8Array.from(atob(bytes), (it) => it.charCodeAt(0))], name, { type }))
                  if (cells) for (const it of ['text/plain', 'text/html']) data.setData(it, cells)
                  const init = { bubbles: true, cancelable: true, clipboardData: data, dataTransfer: data }
                  return !field.dispatchEvent(how === 'paste' ? new ClipboardEvent(how, init) : new DragEvent(how, init))
                }
                """,
                new[] { how, name, type, cells, Convert.ToBase64String(SampleRecordings.Geotagged(name)) }
            );
}
