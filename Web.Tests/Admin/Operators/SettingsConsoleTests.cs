using System.Net;
using System.Text.Json;
using Grains.VirtualBranches;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;
using Modules;
using Modules.Admin;
using Modules.Cases;
using Platform.Core;
using Platform.Notifications;
using Platform.Storage;
using Silo.Settings;
using Web.Tests.Support;

namespace Web.Tests.Admin;

/// <summary>
/// Operators set in the console what the server leaves open. Each test changes settings that no other test of this hub
/// reads.
/// </summary>
[Trait("Database", "Both")]
public sealed class SettingsConsoleTests(HubServer hub) : IClassFixture<HubServer>
{
    private const string Route = "/api/admin/settings";

    private HubDatabase Database => hub.Services.GetRequiredService<HubDatabase>();

    [Fact]
    public async Task A_saved_setting_holds_at_once_has_a_history_and_can_be_undone()
    {
        const string Key = "VirtualBranch:ElectionLength";
        using var wang = await hub.OperatorAsync(Duty.System);
        var running = hub.Services.GetRequiredService<IOptions<VirtualBranchOptions>>().Value;
        (await SaveAsync(wang, (Key, "3.00:00:00"))).Expect(HttpStatusCode.NoContent);
        (await SaveAsync(wang, (Key, "5.00:00:00"))).Expect(HttpStatusCode.NoContent);
        Assert.Equal((5, 1000), (running.ElectionLength.Days, running.Most));

        var view = await ViewAsync(wang, Key);
        var (last, first) = (view.GetProperty("history")[0], view.GetProperty("history")[1]);
        Assert.Equal("5.00:00:00 console 7.00:00:00 False", Of(view, "value", "source", "default", "awaitsRestart"));
        Assert.Equal(
            $"3.00:00:00 5.00:00:00 {(await wang.GetAsync("/api/admin/me")).Json.GetProperty("name")}",
            Of(last, "before", "after", "by")
        );
        (await UndoAsync(wang, first)).Expect(HttpStatusCode.Conflict, "setting.changed");
        (await UndoAsync(wang, last)).Expect(HttpStatusCode.NoContent);
        Assert.Equal(3, running.ElectionLength.Days);

        (await SaveAsync(wang, (Key, ""))).Expect(HttpStatusCode.NoContent);
        Assert.Equal((7, "default"), (running.ElectionLength.Days, Of(await ViewAsync(wang, Key), "source")));
        Assert.Equal(
            4,
            await Database.First<long>(
                $"select count(*) from audit where action = {SettingActions.Change} and subject = {Key}"
            )
        );
    }

    [Fact]
    public async Task Of_two_operators_who_save_at_once_the_second_is_refused_and_sees_what_the_first_did()
    {
        const string Key = "Units:CommitteeFrom";
        using var wang = await hub.OperatorAsync(Duty.System);
        using var li = await hub.OperatorAsync(Duty.System);
        var replies = await Task.WhenAll(PostAsync(wang, [new(Key, "101", 0)]), PostAsync(li, [new(Key, "102", 0)]));

        Assert.Equal([null, "setting.changed"], replies.Select(static reply => reply.Rule).Order());
        Assert.Equal(
            replies[0].Rule is null ? "101" : "102",
            Of(Assert.Single((await ViewAsync(li, Key)).GetProperty("history").EnumerateArray()), "after")
        );
    }

    [Theory]
    [InlineData("Room:AttendedShare", "60", "setting.value")]
    [InlineData("Room:MemberBurst", "0", "setting.value")]
    [InlineData("Calendar:Holidays", "10月1日", "setting.value")]
    [InlineData("DingTalk:Secret", "•••", "setting.value")]
    [InlineData("DingTalk:Secret", "alone", "setting.incomplete")]
    [InlineData("DingTalk:Base", "https://elsewhere.example.cn", "setting.locked")]
    [InlineData("Mail:Host", "elsewhere.example.cn", "setting.locked")]
    [InlineData("Outside:Trusted", "127.0.0.1", "setting.locked")]
    [InlineData("Room:Nothing", "1", "request.not-found")]
    public async Task The_console_takes_nothing_that_would_stop_the_hub_or_send_its_secrets_elsewhere(
        string key,
        string value,
        string rule
    )
    {
        using var wang = await hub.OperatorAsync(Duty.System);
        Assert.Equal(rule, (await PostAsync(wang, [new(key, value, 0)])).Rule);
    }

    [Theory]
    [InlineData("Backups:At", "25:00", "Backups:At 请填：00:00 到 23:59 之间的时间")]
    [InlineData("WeCom:Secret", "alone", "缺少 WeCom:Corp。它只能在服务器上设置")]
    public async Task A_refusal_names_the_setting_and_the_remedy(string key, string value, string expected)
    {
        using var wang = await hub.OperatorAsync(Duty.System);
        var answer = await PostAsync(wang, [new(key, value, 0)]);
        Assert.Contains(expected, answer.Json.GetProperty("zh").GetString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_channel_set_in_the_console_says_that_it_needs_a_restart_and_its_secret_is_never_shown()
    {
        using var wang = await hub.OperatorAsync(Duty.System);
        (await SaveAsync(wang, ("Feishu:App", "cli_1"), ("Feishu:Secret", "hush-hush"))).Expect(
            HttpStatusCode.NoContent
        );

        var view = await ViewAsync(wang, "Feishu:Secret");
        Assert.Equal("••• afterRestart True", Of(view, "value", "applies", "awaitsRestart"));
        Assert.DoesNotContain("hush", (await wang.GetAsync(Route)).Text + hub.Logs.Text, StringComparison.Ordinal);
        Assert.Equal(
            ["hush-hush"],
            await Database.Query<string>(
                $"select secret from setting_change where name = 'Feishu:Secret' and value is null"
            )
        );
        Assert.Null(
            Assert.Single(
                await Database.Query<string>($"select fingerprint from command where subject like '%Feishu:Secret%'")
            )
        );
        Assert.Equal("", hub.Services.GetRequiredService<IOptions<FeishuOptions>>().Value.App);
        await using (var restarted = await NodeAsync(new ServerSettings(), new FakeClock()))
        {
            Assert.Equal("hush-hush", restarted.Services.GetRequiredService<IOptions<FeishuOptions>>().Value.Secret);
        }

        Assert.Equal(
            ["Feishu:App", "Feishu:Secret"],
            await SettingHistory.Reset(Database, SettingKeys.Sections, "feishu", hub.Clock.GetUtcNow(), default)
        );
        Assert.Equal(" default False", Of(await ViewAsync(wang, "Feishu:Secret"), "value", "source", "awaitsRestart"));
    }

    [Theory]
    [InlineData("WeCom:Corp")]
    [InlineData("DingTalk:Key")]
    [InlineData("Feishu:Tenant")]
    [InlineData("Oidc:StaffClaim")]
    [InlineData("Directory:File")]
    [InlineData("Sms:Gateway")]
    public async Task The_console_cannot_change_whose_word_signs_members_in(string key)
    {
        using var wang = await hub.OperatorAsync(Duty.System);
        Assert.Equal(SettingRefusals.Locked.Rule, (await SaveAsync(wang, (key, "https://mine.example.cn"))).Rule);
    }

    [Fact]
    public async Task Another_node_follows_within_5_seconds_except_where_its_server_has_set_the_value()
    {
        const string Open = "Consultation:FirstReplyLimit",
            Locked = "VirtualBranch:SilentAfter";
        var (clock, server) = (
            new FakeClock(),
            new ServerSettings { Given = { [Locked] = new("9.00:00:00", SettingSource.File, "hub.json") } }
        );
        await using var node = await NodeAsync(server, clock);
        var timer = node.Services.GetServices<IHostedService>().OfType<Silo.Hosting.ClockTimer>().Single();
        var consultations = node.Services.GetRequiredService<IOptions<ConsultationOptions>>().Value;
        await timer.StartAsync(default);
        await clock.Armed(1);
        using var wang = await hub.OperatorAsync(Duty.System);
        (await SaveAsync(wang, (Open, "02:00:00"), (Locked, "20.00:00:00"))).Expect(HttpStatusCode.NoContent);

        clock.Advance(TimeSpan.FromSeconds(5));
        using var patience = new CancellationTokenSource(Timing.Hang);
        while (consultations.FirstReplyLimit != TimeSpan.FromHours(2))
        {
            await SettingHistory.Read(Database, patience.Token);
            await Task.Yield();
        }

        await timer.StopAsync(default);
        Assert.Equal(9, node.Services.GetRequiredService<IOptions<VirtualBranchOptions>>().Value.SilentAfter.Days);
        var refusal = await node
            .Services.GetRequiredService<SettingService>()
            .Save("op", new SaveSettings(RequestId(), [new(Locked, "", 0)]));
        Assert.Equal("setting.locked", refusal?.Rule);
    }

    [Fact]
    public async Task Security_txt_and_the_accessibility_page_name_whom_the_operators_have_named()
    {
        using var anybody = hub.Anonymous();
        Assert.Matches(
            $@"^Contact: {hub.Origin}/accessibility#contact\nExpires: \d{{4}}-\d\d-\d\dT00:00:00Z\nPreferred-Languages: zh, en\nCanonical: {hub.Origin}/.well-known/security.txt\n$",
            (await anybody.GetAsync("/.well-known/security.txt")).Text
        );

        using var wang = await hub.OperatorAsync(Duty.System);
        (await SaveAsync(wang, ("Contact:Security", "soc@example.cn"), ("Contact:Accessibility", "王工 8001"))).Expect(
            HttpStatusCode.NoContent
        );
        Assert.StartsWith(
            "Contact: mailto:soc@example.cn\n",
            (await anybody.GetAsync("/.well-known/security.txt")).Text,
            StringComparison.Ordinal
        );
        Assert.Equal("王工 8001", Of((await anybody.GetAsync("/api/contact")).Json, "accessibility"));
    }

    [Fact]
    public async Task A_certificate_with_under_30_days_left_is_a_trouble_until_it_is_renewed_or_its_node_is_gone()
    {
        // Long ago, so that the hub's own alarms take the node for gone.
        var (watch, now) = (
            new CertificateWatch(Database, new()),
            new DateTimeOffset(2020, 1, 1, 0, 0, 0, TimeSpan.Zero)
        );
        await watch.Note("web-1:443", now.AddDays(30), now);
        Assert.Empty(await watch.Troubles(now, default));
        Assert.Contains(
            "2020-01-31",
            Assert.Single(await watch.Troubles(now.AddSeconds(1), default)).Zh,
            StringComparison.Ordinal
        );
        Assert.Empty(await watch.Troubles(now.AddHours(1), default));
        await watch.Note("web-1:443", now.AddDays(90), now.AddSeconds(2));
        Assert.Empty(await watch.Troubles(now.AddSeconds(2), default));
    }

    [Fact]
    public void Every_setting_has_words_on_the_page()
    {
        var server = new ServerSettings();
        Silo.Commands.RunCommand.Create(server);
        var words = File.ReadAllText(
                Path.Combine(Repository.Root(), "Web", "ClientApp", "src", "admin", "admin", "settings", "words.zh.ts")
            )
            .Replace("'", "", StringComparison.Ordinal);
        Assert.Equal(
            [],
            SettingKeys
                .Sections.SelectMany(static section => section.Settings)
                .Concat(server.Options)
                .Select(static setting => setting.Key.Replace(":#", "", StringComparison.Ordinal))
                .Concat(SettingKeys.Sections.Select(static section => section.Name))
                .Where(key => !words.Contains($"\n    {key}:", StringComparison.Ordinal))
        );
    }

    /// <summary>The settings of another process on the same database.</summary>
    private async Task<WebApplication> NodeAsync(ServerSettings server, TimeProvider clock)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        SettingLayers.AddServer(builder.Configuration, server);
        await SettingLayers.AddConsoleAsync(builder, server, Database, default);
        builder
            .Services.AddSingleton(clock)
            .AddSingleton(Database)
            .AddSingleton(hub.Services.GetRequiredService<CommandRunner>())
            .AddSingleton<IOperatorDirectory, OperatorDirectory>()
            .AddSingleton<SettingService>()
            .AddSingleton<RestoreHold>()
            .AddSingleton<JobStore>()
            .AddSingleton(hub.GrainFactory)
            .AddSingleton(hub.Services.GetRequiredService<Microsoft.AspNetCore.Hosting.Server.IServer>())
            .AddSections(HubModules.Types);
        return builder.Build();
    }

    private static string RequestId() => $"r-{Guid.NewGuid():N}"[..24];

    private static string Of(JsonElement view, params string[] fields) =>
        string.Join(' ', fields.Select(view.GetProperty));

    private static async Task<JsonElement> ViewAsync(HubCaller by, string key) =>
        (await by.GetAsync(Route)).Json.EnumerateArray().Single(it => Of(it, "key") == key);

    private static Task<Reply> PostAsync(HubCaller by, SettingEdit[] edits) =>
        by.PostAsync(Route, JsonSerializer.Serialize(new SaveSettings(RequestId(), edits), JsonSerializerOptions.Web));

    private static Task<Reply> UndoAsync(HubCaller by, JsonElement change) =>
        by.PostAsync($"{Route}/undo", $$"""{"requestId":"{{RequestId()}}","save":{{Of(change, "save")}}}""");

    private async Task<Reply> SaveAsync(HubCaller by, params (string Key, string Value)[] values)
    {
        var history = await SettingHistory.Read(Database);
        return await PostAsync(
            by,
            [.. values.Select(it => new SettingEdit(it.Key, it.Value, history.PositionOf(it.Key)))]
        );
    }
}
