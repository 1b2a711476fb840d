using Microsoft.Extensions.DependencyInjection;
using Platform.Storage;
using Web.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>The hub stores a form, and its answer never reaches the page.</summary>
[Trait("Category", "Browser")]
public sealed class LostAnswerTests(SmallHub hub) : IClassFixture<SmallHub>, IAsyncLifetime
{
    private Person _officer = null!;
    private Visitor _phone = null!;

    private HubDatabase Database => hub.Services.GetRequiredService<HubDatabase>();

    public async Task InitializeAsync()
    {
        _officer = await hub.AddSecretaryAsync();
        _phone = await DemoHub.VisitAsync(hub.Origin, "lost-answer", phone: true, english: false);
        await _phone.ReturnAsync((_officer.Number, Person.Password));
    }

    public async Task DisposeAsync() => await _phone.DisposeAsync();

    [Fact]
    public async Task A_correction_is_neither_dropped_nor_doubled_unasked()
    {
        await WriteTopicAsync("班车改到七点");
        await _phone.SendUnansweredAsync("topic-send");
        await _phone.At("topic-title").FillAsync("班车改到八点");
        await _phone.TapAsync("topic-send");

        await Expect(_phone.At("earlier-stored")).ToContainTextAsync("七点");
        await Expect(_phone.At("earlier-present")).ToContainTextAsync("八点");
        await Look.LookAsync(_phone, "earlier-version");
        await _phone.TapAsync("earlier-back");
        await Expect(_phone.At("refusal")).ToContainTextAsync("这次的修改没有保存");
        await Expect(_phone.At("topic-title")).ToHaveValueAsync("班车改到八点");
        Assert.Equal(["班车改到七点"], await TopicsAsync());

        await _phone.TapAsync("topic-send", "earlier-offer");
        await _phone.At("topic-thread").WaitForAsync();
        Assert.Equal(["班车改到七点", "班车改到八点"], await TopicsAsync());
    }

    [Fact]
    public async Task What_is_typed_again_after_a_reload_is_stored_once()
    {
        await WriteTopicAsync("班车改到七点");
        await _phone.SendUnansweredAsync("topic-send");

        await WriteTopicAsync("班车改到七点");
        await _phone.TapAsync("topic-send");

        await _phone.At("topic-thread").WaitForAsync();
        Assert.Equal(["班车改到七点"], await TopicsAsync());
    }

    private async Task WriteTopicAsync(string title)
    {
        await _phone.Page.GotoAsync("/services/forum");
        await _phone.TapAsync("topic-new");
        await _phone.At("topic-title").FillAsync(title);
        await _phone.At("topic-text").FillAsync("大家觉得呢？");
    }

    private Task<IReadOnlyList<string>> TopicsAsync() =>
        Database.Query<string>($"select title from forum_topic where member = {_officer.Id} order by at");
}
