using Microsoft.Extensions.DependencyInjection;
using Platform.Storage;
using Web.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>Forms of the different areas, through a reload, an expired session and a lost answer.</summary>
[Trait("Category", "Browser")]
public sealed class TypedTextTests(SmallHub hub) : IClassFixture<SmallHub>, IAsyncLifetime
{
    private static readonly Dictionary<string, Form> Forms = new(StringComparer.Ordinal)
    {
        ["gatherings"] = new(Tenant.Officer, "/summon", null, "summon-topic", "summon-submit", "gathering.topic"),
        ["organisation"] = new(Tenant.Member, "/groups/new/life", null, "virtual-name", "virtual-submit", "node.name"),
        ["cases"] = new(Tenant.Member, "/ask", null, "ask-subject", "ask-submit", "consultation.subject"),
        ["study"] = new(
            Tenant.Member,
            "/study/articles",
            "article-new",
            "article-title",
            "article-send",
            "study_item.title"
        ),
        ["registry"] = new(Tenant.Officer, "/census", null, "census-title", "census-open", "census.title"),
        ["services"] = new(
            Tenant.OfficerAbove,
            "/org/agencies",
            "agency-add",
            "agency-name",
            "agency-save",
            "agency.name",
            HasDraft: false
        ),
        ["supervision"] = new(
            Tenant.Member,
            "/me/work",
            "result-new",
            "result-title",
            "result-send",
            "result.title",
            HasDraft: false
        ),
        ["dues"] = new(
            Tenant.OfficerAbove,
            "/org/dues-policy",
            "policy-new",
            "policy-source",
            "policy-save",
            "dues_policy.body",
            HasDraft: false
        ),
        ["elections"] = new(
            Tenant.Officer,
            "/elections",
            "posts-start",
            "post-years",
            "post-call",
            "post_election.years",
            HasDraft: false,
            First: "2",
            Second: "3"
        ),
        ["notifications"] = new(
            Tenant.OfficerAbove,
            "/operate",
            "policy-change",
            "policy-reason",
            "policy-decide",
            "message_policy.reason",
            HasDraft: false
        ),
    };

    private Visitor _phone = null!;

    public static TheoryData<string> Areas => [.. Forms.Keys];

    public async Task InitializeAsync() =>
        _phone = await DemoHub.VisitAsync(hub.Origin, "typed-text", phone: true, english: false);

    public async Task DisposeAsync() => await _phone.DisposeAsync();

    [Theory]
    [MemberData(nameof(Areas))]
    public async Task A_form_loses_no_text_and_stores_one_version(string area)
    {
        var form = Forms[area];
        await BeginAsync(form, form.First);
        await ReloadAsync(form);
        await Expect(_phone.At(form.Field)).ToHaveValueAsync(form.First);

        await ExpireAsync(form);
        await SignInAgainAsync(form.Writer);
        await Expect(_phone.At(form.Field)).ToHaveValueAsync(form.First);
        Assert.Empty(await StoredAsync(form));

        await _phone.SendUnansweredAsync(form.Send);
        await _phone.At(form.Field).FillAsync(form.Second);
        await _phone.TapAsync(form.Send);
        await Expect(_phone.At("earlier-stored")).ToContainTextAsync($"：{form.First}");
        await _phone.TapAsync("earlier-back");
        await Expect(_phone.At(form.Field)).ToHaveValueAsync(form.Second);
        Assert.Contains(form.First, Assert.Single(await StoredAsync(form)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_next_person_on_the_device_sees_nothing_of_what_was_typed()
    {
        var form = Forms["organisation"];
        await BeginAsync(form, "只有我知道");
        await ExpireAsync(form);
        await Expect(_phone.At(form.Field)).ToHaveCountAsync(0);
        await Look.LookAsync(_phone, "sign-in-again");

        await SignInAgainAsync(Tenant.OffRoster);

        await Expect(_phone.At(form.Field)).ToBeEmptyAsync();
        await Expect(_phone.At("draft-restored")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task A_draft_that_is_discarded_is_gone()
    {
        var form = Forms["organisation"];
        await BeginAsync(form, "不建了");
        await ReloadAsync(form);
        await _phone.TapAsync("draft-discard");

        await Expect(_phone.At(form.Field)).ToBeEmptyAsync();
        Assert.DoesNotContain("不建了", await KeptOnDeviceAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_sheet_without_a_draft_keeps_nothing_on_the_device_and_asks_before_it_closes()
    {
        var form = Forms["supervision"];
        await BeginAsync(form, "别人的事");
        Assert.DoesNotContain("别人的事", await KeptOnDeviceAsync(), StringComparison.Ordinal);

        await _phone.Page.Keyboard.PressAsync("Escape");
        await _phone.TapAsync("unsent-stay");
        await Expect(_phone.At(form.Field)).ToHaveValueAsync("别人的事");
        await _phone.Page.Keyboard.PressAsync("Escape");
        await _phone.TapAsync("unsent-discard");
        await Expect(_phone.At(form.Field)).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task A_form_asks_before_it_loses_a_row_that_its_draft_cannot_hold()
    {
        await _phone.ReturnAsync((Tenant.Member.Number, Person.Password));
        await _phone.Page.GotoAsync("/activities/all");
        await _phone.TapAsync("activity-propose");
        await _phone.At("plan-title").FillAsync("两场");
        await _phone.Page.GetByText("加一个任务或场次").ClickAsync();

        await _phone.Page.Keyboard.PressAsync("Escape");

        await Expect(_phone.At("unsent")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task Closing_after_a_lost_answer_says_that_it_may_be_stored()
    {
        var form = Forms["supervision"];
        await BeginAsync(form, "也许存了");
        await _phone.SendUnansweredAsync(form.Send);

        await _phone.Page.Keyboard.PressAsync("Escape");

        await Expect(_phone.At("unsent")).ToContainTextAsync("可能已经保存");
    }

    private async Task BeginAsync(Form form, string text)
    {
        await _phone.ReturnAsync((form.Writer.Number, Person.Password));
        await OpenAsync(form);
        await _phone.At(form.Field).ClickAsync();
        await _phone.At(form.Field).FillAsync(text);
        var missing = _phone.Page.Locator("form :is(input, textarea):invalid");
        for (var left = await missing.CountAsync(); left > 0; left--)
        {
            var isDay = await missing.First.GetAttributeAsync("type") == "date";
            await missing.First.FillAsync(isDay ? $"{TestDate.Now:yyyy-MM-dd}" : "其余的内容");
        }
    }

    private async Task OpenAsync(Form form)
    {
        await _phone.Page.GotoAsync(form.Page);
        await _phone.TapAsync(form.Opener is null ? [] : [form.Opener]);
    }

    /// <summary>Without a draft the browser asks first, and the person stays.</summary>
    private async Task ReloadAsync(Form form)
    {
        if (form.HasDraft)
        {
            await OpenAsync(form);
            return;
        }

        await _phone.DeclineReloadAsync();
    }

    /// <summary>Sends without a session, unless a read has already found it gone.</summary>
    private async Task ExpireAsync(Form form)
    {
        var button = await _phone.At(form.Send).ElementHandleAsync();
        await _phone.Context.ClearCookiesAsync();
        await button.EvaluateAsync("it => it.isConnected && it.click()");
        await _phone.At("text-held").WaitForAsync();
    }

    private async Task SignInAgainAsync(Person person)
    {
        await _phone.At("sign-in-number").FillAsync(person.Number);
        await _phone.At("sign-in-password").FillAsync(Person.Password);
        await _phone.TapAsync("sign-in-submit");
    }

    private Task<string> KeptOnDeviceAsync() =>
        _phone.Page.EvaluateAsync<string>("() => JSON.stringify([localStorage, sessionStorage])");

    private async Task<IEnumerable<string>> StoredAsync(Form form)
    {
        var names = form.Column.Split('.');
        var (table, column) = (Sql.Names(names[0]), Sql.Names(names[1]));
        var values = await hub
            .Services.GetRequiredService<HubDatabase>()
            .Query<string>($"select cast({column} as text) from {table} where {column} is not null");
        return values.Where(it =>
            it.Contains(form.First, StringComparison.Ordinal) || it.Contains(form.Second, StringComparison.Ordinal)
        );
    }

    private sealed record Form(
        Person Writer,
        string Page,
        string? Opener,
        string Field,
        string Send,
        string Column,
        bool HasDraft = true,
        string First = "weak-first",
        string Second = "weak-second"
    );
}
