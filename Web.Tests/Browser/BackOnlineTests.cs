using System.Collections.Concurrent;
using Microsoft.Playwright;
using Web.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>What was begun without a network goes on by itself, or says what it waits for.</summary>
[Trait("Category", "Browser")]
public sealed class BackOnlineTests(SmallHub hub) : IClassFixture<SmallHub>, IAsyncLifetime
{
    private Visitor _phone = null!;

    public async Task InitializeAsync()
    {
        var member = await hub.AddMemberAsync();
        _phone = await DemoHub.VisitAsync(hub.Origin, "back-online", phone: true, english: false);
        await _phone.ReturnAsync((member.Number, Person.Password));
    }

    public async Task DisposeAsync() => await _phone.DisposeAsync();

    [Fact]
    public async Task Today_loads_by_itself_and_leads_back_to_a_message_that_waits()
    {
        await _phone.GoAsync($"/room/{await hub.OpenAsync()}");
        await _phone.SayAsync("到了");
        await GoOfflineAsync();
        await _phone.At("composer").FillAsync("路上信号不好");
        await _phone.At("composer-send").ClickAsync();
        await _phone.LeaveSeatAsync();
        await _phone.Page.GetByRole(AriaRole.Button, new() { Name = "重试" }).First.WaitForAsync();

        await _phone.Context.SetOfflineAsync(false);

        await Expect(_phone.Page.Locator("main")).Not.ToContainTextAsync("没有网络");
        await _phone.At("unsent-line").GetByRole(AriaRole.Link).ClickAsync();
        await _phone.MessageWith("路上信号不好").WaitForAsync();
    }

    [Fact]
    public async Task A_new_question_outlasts_a_reload_and_a_file_follows_its_text_when_the_network_is_back()
    {
        await _phone.GoAsync("/ask");
        await _phone.At("ask-subject").FillAsync("转正材料");
        await _phone.At("ask-text-field").FillAsync("要交哪几份");
        await _phone.Page.ReloadAsync();
        await Expect(_phone.At("ask-subject")).ToHaveValueAsync("转正材料");
        await Expect(_phone.At("ask-text-field")).ToHaveValueAsync("要交哪几份");
        await _phone.At("ask-submit").ClickAsync();

        await _phone.At("composer").FillAsync("见附件");
        await Expect(_phone.At("composer-file")).ToBeVisibleAsync();
        await ChooseFileAsync("申请书.txt");
        await _phone.At("attachment").WaitForAsync();
        await GoOfflineAsync();
        await _phone.At("composer-send").ClickAsync();
        await Expect(_phone.At("attachment")).ToContainTextAsync("网络");
        await _phone.Context.SetOfflineAsync(false);

        await Expect(_phone.At("message-file")).ToHaveTextAsync("申请书.txt");
    }

    [Fact]
    public async Task A_first_file_that_is_chosen_without_a_network_goes_when_it_is_back()
    {
        await _phone.GoAsync($"/room/{await hub.OpenAsync()}");
        var requests = new ConcurrentQueue<Microsoft.Playwright.IRequest>();
        _phone.Page.Request += (_, request) => requests.Enqueue(request);
        await _phone.SayAsync("到了");
        while (requests.TryDequeue(out var request))
        {
            if (request.Url.Contains("/assets/", StringComparison.Ordinal))
            {
                await (await request.ResponseAsync())!.FinishedAsync();
            }
        }

        await GoOfflineAsync();
        await ChooseFileAsync("申请书.txt");
        await _phone.At("composer-send").ClickAsync();
        await Expect(_phone.At("attachment")).ToContainTextAsync("网络");

        await _phone.Context.SetOfflineAsync(false);

        await Expect(_phone.At("message-file")).ToContainTextAsync("申请书.txt");
    }

    [Fact]
    public async Task A_file_that_cannot_be_taken_without_a_network_is_refused_at_the_composer()
    {
        await _phone.GoAsync($"/room/{await hub.OpenAsync()}");
        await Expect(_phone.At("composer")).ToBeVisibleAsync();
        await GoOfflineAsync();

        await ChooseFileAsync("申请书.txt");

        await Expect(_phone.Page.Locator("form.composer")).ToContainTextAsync("没有网络");
    }

    private Task ChooseFileAsync(string name) =>
        _phone
            .At("composer-file")
            .SetInputFilesAsync(
                new FilePayload
                {
                    Name = name,
                    MimeType = "text/plain",
                    Buffer = "敬爱的党组织"u8.ToArray(),
                }
            );

    private async Task GoOfflineAsync()
    {
        await _phone.GoOfflineAsync();
        await Expect(_phone.At("connection")).ToHaveAttributeAsync("data-state", "offline");
    }
}
