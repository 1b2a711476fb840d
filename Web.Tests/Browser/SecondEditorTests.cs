using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using Platform.Storage;
using Web.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Web.Tests.Browser;

/// <summary>The same editor is open on two devices, and both save.</summary>
[Trait("Category", "Browser")]
public sealed class SecondEditorTests(SmallHub hub) : IClassFixture<SmallHub>, IAsyncLifetime
{
    private static readonly Dictionary<string, Editor> Editors = new()
    {
        ["enterprise"] = new(
            "/org/enterprises/$id",
            "enterprise-amend",
            (0, 2),
            $"select name, region from enterprise",
            (
                "/api/enterprises",
                $$""" "id":"{{Moves.NewId("e-")}}","name":"小满科技","region":"高新区","staff":9,"node":"b-one" """
            )
        ),
        ["member"] = new(
            "/org/members?node=b-one&member=m-member",
            "file-change",
            (3, 0),
            $"select department, name from member where id = 'm-member'"
        ),
        ["base"] = new(
            "/study/bases/$id",
            "base-edit",
            (0, 1),
            $"select name, address from training_base",
            ("/api/nodes/b-root/training/bases", """ "name":"纪念馆","address":"一号楼","hosts":["王芳"] """)
        ),
        ["venue"] = new(
            "/activities/venues/$id",
            "venue-edit",
            (0, 3),
            $"select name, address from venue",
            (
                "/api/venues",
                """
                "node":"b-root","plan":{"kind":"station","name":"活动室","address":"三号楼","phone":"","seats":20,"opens":540,
                "closes":1080,"daysOff":false,"approves":true,"position":{"system":"wgs84","latitude":39.98,"longitude":116.3}}
                """
            )
        ),
        ["policy"] = new(
            "/org/coverage-policy",
            "policy-change",
            (0, 3),
            $"select cast(ties_most as text), cast(mass_months as text) from coverage_policy order by version desc"
        )
        {
            Values = ["21", "22", "23", "24"],
            Source = "policy-source",
        },
    };

    private Visitor _first = null!;
    private Visitor _second = null!;

    public static TheoryData<string> Names() => new(Editors.Keys);

    public async Task InitializeAsync() => (_first, _second) = (await VisitAsync("first"), await VisitAsync("second"));

    public async Task DisposeAsync()
    {
        await _first.DisposeAsync();
        await _second.DisposeAsync();
    }

    [Theory]
    [MemberData(nameof(Names))]
    public async Task An_edit_never_undoes_another_unseen(string name)
    {
        var editor = Editors[name];
        var (path, (one, other), values) = (await MakeAsync(editor), editor.Inputs, editor.Values);

        await TypeAsync(_second, editor, path, other, values[1]);
        await TypeAsync(_first, editor, path, one, values[0]);
        await SaveAsync(_first);
        await SaveAsync(_second);
        Assert.Equal((values[0], values[1]), await StoredAsync(editor));

        await TypeAsync(_second, editor, path, one, values[3]);
        await TypeAsync(_first, editor, path, one, values[2]);
        await SaveAsync(_first);
        await SaveButton(_second).ClickAsync();
        await Expect(_second.At("clash-theirs")).ToContainTextAsync(values[2]);
        await Expect(_second.At("clash-mine")).ToContainTextAsync(values[3]);
        await Look.LookAsync(_second, $"clash-{name}");
        await _second.TapAsync("clash-back");
        await Expect(Input(_second, one)).ToHaveValueAsync(values[3]);
        Assert.Equal((values[2], values[1]), await StoredAsync(editor));

        await SaveButton(_second).ClickAsync();
        await _second.TapAsync("clash-mine", "clash-save");
        await Expect(_second.Page.Locator("dialog")).ToHaveCountAsync(0);
        Assert.Equal((values[3], values[1]), await StoredAsync(editor));
    }

    private static ILocator Input(Visitor visitor, int nth) => visitor.Page.Locator("dialog input").Nth(nth);

    private static ILocator SaveButton(Visitor visitor) => visitor.Page.Locator("dialog .foot .primary");

    private static async Task TypeAsync(Visitor visitor, Editor editor, string path, int input, string text)
    {
        await visitor.Page.GotoAsync(path);
        await visitor.TapAsync(editor.Opens);
        await Input(visitor, input).FillAsync(text);
        if (editor.Source is { } source)
        {
            await visitor.At(source).FillAsync("党委决定");
        }
    }

    private static async Task SaveAsync(Visitor visitor)
    {
        await SaveButton(visitor).ClickAsync();
        await Expect(visitor.Page.Locator("dialog")).ToHaveCountAsync(0);
    }

    private async Task<Visitor> VisitAsync(string name)
    {
        var visitor = await DemoHub.VisitAsync(hub.Origin, $"{name}-editor", phone: true, english: false);
        await visitor.ReturnAsync((Tenant.OfficerAbove.Number, Person.Password));
        return visitor;
    }

    private async Task<string> MakeAsync(Editor editor)
    {
        if (editor.Makes is not var (route, fields))
        {
            return editor.Path;
        }

        using var officer = await hub.CallAsync(Tenant.OfficerAbove);
        var made = await officer.PostAsync(route, $$"""{"requestId":"{{Moves.Request()}}",{{fields}}}""");
        Assert.True(made.Json.TryGetProperty("id", out var id), made.Text);
        return editor.Path.Replace("$id", id.GetString(), StringComparison.Ordinal);
    }

    private Task<(string, string)> StoredAsync(Editor editor) =>
        hub.Services.GetRequiredService<HubDatabase>().First<(string, string)>(editor.Stored);

    /// <param name="Inputs">The places in the form of the two fields that <paramref name="Stored"/> reads.</param>
    private sealed record Editor(
        string Path,
        string Opens,
        (int, int) Inputs,
        Sql Stored,
        (string Route, string Fields)? Makes = null
    )
    {
        public string[] Values { get; init; } = ["春分", "夏至", "秋分", "冬至"];

        public string? Source { get; init; }
    }
}
