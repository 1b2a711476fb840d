using Grains.Tests.Support;
using Modules.Cases;
using Platform.Core;

namespace Grains.Tests.Cases;

public abstract partial class DisclosureSuite
{
    [Fact]
    public async Task The_reporter_learns_within_15_days_whether_it_is_accepted_and_within_15_after_the_end_what_came_of_it()
    {
        var code = Code();
        var id = await FileAsync(code: code);
        Assert.Equal(new DateOnly(2026, 11, 9), (await ListAsync(_organsReader)).Own[0].Due);
        Assert.Equal(new DateOnly(2026, 11, 23), (await Box.Open(code))!.Due);
        Assert.Equal(DisclosureRefusals.State, await DoAsync(id, DeskAct.End));
        Assert.Null(await DoAsync(id, DeskAct.Accept, request: "r-twice"));
        Assert.Null(await DoAsync(id, DeskAct.Accept, request: "r-twice"));
        Assert.Equal(DisclosureRefusals.State, await DoAsync(id, DeskAct.Decline, "不归我们管"));

        _clock.Advance(TimeSpan.FromDays(28));
        Assert.Null(await DoAsync(id, DeskAct.End));
        Assert.Equal(new DateOnly(2026, 12, 21), (await Box.Open(code))!.Due);
        Assert.Equal(DisclosureRefusals.Text, await DoAsync(id, DeskAct.Answer));
        Assert.Null(await DoAsync(id, DeskAct.Answer, "属实，已退款"));
        var own = (await Box.Open(code))!;
        Assert.Equal((DisclosureState.Answered, "属实，已退款", 4), (own.State, own.Texts[^1].Text, own.Texts.Length));
    }

    [Fact]
    public async Task Holidays_are_not_counted()
    {
        // 1 to 7 October are days off, and Saturday the 10th is worked.
        _clock.Set(TimeSpan.FromDays(-33));
        await Database.Execute($"update office set since = 0");
        var report = await OpenAsync(_organsReader, await FileAsync());
        Assert.Equal(
            (new DateOnly(2026, 9, 30), new DateOnly(2026, 10, 13), new DateOnly(2026, 10, 27)),
            (report.Day, report.PassOnBy, report.DecideBy)
        );
    }

    [Fact]
    public async Task The_desk_above_hears_of_a_late_report_and_can_take_it_over_only_then()
    {
        var id = await FileAsync();
        await OpenAsync(_organsReader, id);
        _clock.Advance(TimeSpan.FromDays(21));
        using var reading = await UnlockAsync(_groupReader);
        Assert.Empty(await WaitsAsync(_groupReader));
        Assert.Equal(DisclosureRefusals.State, await Desk.TakeOver(reading, id));
        _clock.Advance(TimeSpan.FromDays(1));
        Assert.Single(await WaitsAsync(_groupReader));
        Assert.Null(await Desk.TakeOver(reading, id));
        Assert.Equal(Said, (await OpenAsync(_groupReader, id)).Texts[0].Text);
        await SeesNothingAsync(_organsReader);
    }

    [Fact]
    public async Task A_report_is_never_passed_on_to_a_barred_body_and_one_outside_gets_a_sheet_in_the_desks_own_words()
    {
        var (first, second) = (await FileAsync(), await FileAsync());
        var beside = await ReaderAsync("纪五", _factory, _factory);
        await ReaderAsync("纪六", _finance, _personnel);
        Assert.Equal(DisclosureRefusals.Barred, await DoAsync(first, DeskAct.PassOn, node: _personnel.Id));
        Assert.Equal(DisclosureRefusals.Barred, await DoAsync(first, DeskAct.PassOn, body: "人事"));
        Assert.Equal(DisclosureRefusals.NoDesk, await DoAsync(first, DeskAct.PassOn, node: _finance.Id));
        Assert.Null(await DoAsync(first, DeskAct.PassOn, node: _factory.Id));
        Assert.Equal(first, Assert.Single((await ListAsync(beside)).Own).Id);
        Assert.Equal(second, Assert.Single((await ListAsync(_organsReader)).Own).Id);

        await PostAsync(_accused, _factory, Role.Instructor);
        Assert.Equal(DisclosureRefusals.Barred, await DoAsync(second, DeskAct.PassOn, node: _factory.Id));
        Assert.Equal(DisclosureRefusals.Sheet, await DoAsync(second, DeskAct.PassOn, body: "区市场监管局"));
        Assert.Equal(DisclosureRefusals.Quoted, await DoAsync(second, DeskAct.Sheet, $"据反映：{Said}"));
        Assert.Equal(DisclosureRefusals.Quoted, await DoAsync(second, DeskAct.Sheet, "郝仁反映有虚报"));
        Assert.Null(await DoAsync(second, DeskAct.Sheet, "核查人事支部十一月活动经费"));
        Assert.Null(await DoAsync(second, DeskAct.PassOn, body: "区市场监管局"));
    }

    [Fact]
    public async Task Keys_are_destroyed_2_years_after_the_end_whatever_the_policy_says_later_and_the_quarter_keeps_its_number()
    {
        var (code, rounds) = (Code(), Get<DisclosureRounds>());
        var id = await FileAsync(code: code);
        await Box.AddPicture(code, [1]);
        Assert.Null(await DoAsync(id, DeskAct.Decline, "请向劳动监察反映"));
        var secretary = await ActorAsync(await OfficerAsync("甄书记", _factory, _group, Role.Secretary));
        var shorter = new SetDisclosurePolicy("r-1", 0, 2, 1, "试行", "党委会决议", new DateOnly(2026, 11, 2));
        Assert.Equal(DisclosureRefusals.Policy, await Get<DisclosurePolicies>().Set(secretary, shorter));
        Assert.Null(await Get<DisclosurePolicies>().Set(secretary, shorter with { Since = new DateOnly(2026, 11, 3) }));
        for (var nth = 0; nth < 3; nth++)
        {
            await FileAsync();
        }

        Assert.DoesNotContain(await rounds.Quarters(), static it => it.Quarter == "2026-Q4");
        _clock.Set(TimeSpan.FromDays(70));
        Assert.Equal(new QuarterCount("2026-Q4", null), (await rounds.Quarters())[0]);
        _clock.Set(TimeSpan.FromDays(-70));
        await FileAsync();

        _clock.Advance(new DateTimeOffset(2028, 11, 1, 15, 59, 0, TimeSpan.Zero) - _clock.GetUtcNow());
        Assert.NotNull(await Box.Open(code));
        _clock.Advance(TimeSpan.FromMinutes(1));
        await rounds.Tick();
        Assert.Null(await Box.Open(code));
        Assert.Equal(
            0,
            await Database.First<long>(
                $"select (select count(*) from disclosure_key where disclosure = {id}) + (select count(*) from disclosure_picture)"
            )
        );
        Assert.Contains(new QuarterCount("2026-Q4", 5), await rounds.Quarters());
        Assert.Equal(
            _clock.GetUtcNow().AddHours(2),
            await Database.First<DateTimeOffset>($"select next from disclosure_round")
        );
    }

    [Fact]
    public async Task An_inspector_without_a_passphrase_is_asked_for_one()
    {
        var keyless = await OfficerAsync("纪七", _finance, _organs, Role.Discipline);
        await FileAsync();
        Assert.Equal(WorkItemKind.Passphrase, Assert.Single(await WaitsAsync(keyless)).Kind);
    }

    private async Task<Refusal?> DoAsync(
        string id,
        DeskAct act,
        string? text = null,
        string? node = null,
        string? body = null,
        string? request = null
    )
    {
        using var reading = await UnlockAsync(_organsReader);
        return await Desk.Do(reading, id, new DeskStep(request ?? Scene.Id("r-"), act, text, node, body));
    }
}
