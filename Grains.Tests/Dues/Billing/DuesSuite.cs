using Grains.Tests.Registry;
using Grains.Tests.Support;
using Modules.Dues;
using Modules.Registry;
using Platform.Core;
using Platform.Organisation;
using static Testing.DuesFixture;

namespace Grains.Tests.Dues;

public sealed class SqliteDuesTests(SqliteGrains hub) : DuesSuite(hub), IClassFixture<SqliteGrains>;

public sealed class PostgresDuesTests(PostgresGrains hub) : DuesSuite(hub), IClassFixture<PostgresGrains>;

/// <summary>
/// Dues and funds without a provider. This part: whose month it is, bases, and who sees what. Amounts are written as
/// yuan_fen.
/// </summary>
public abstract partial class DuesSuite(GrainsOverStorage hub) : IAsyncLifetime
{
    private readonly DuesFixture _scene = new(hub.Services, hub.Clock);

    private DuesUnit Branch => _scene.Branch;

    private DuesUnit Committee => _scene.Committee;

    public Task InitializeAsync() => _scene.SetAsync();

    public async Task DisposeAsync() => Assert.Empty(await LedgerCheck.FaultsAsync(hub.Database));

    [Fact]
    public async Task A_declared_base_stops_waiting_once_the_finance_officer_enters_a_new_one()
    {
        var member = await _scene.MemberAsync(null);
        await _scene.BaseAsync(member, 6_000_00, June);
        await AskAsync(member, new(NewId(), DuesRequestKind.Base, June, Income: IncomeKind.Monthly, Fen: 5_000_00));

        await _scene.BaseAsync(member, 6_000_00, June);
        Assert.Single((await _scene.WorklistAsync(Branch.Finance)).Requests);

        await _scene.BaseAsync(member, 5_200_00, June);
        Assert.Empty((await _scene.WorklistAsync(Branch.Finance)).Requests);
    }

    [Fact]
    public async Task In_new_books_a_rise_waits_for_January()
    {
        var member = await _scene.MemberAsync(null);
        await _scene.BaseAsync(member, 3_000_00, June);
        await _scene.BaseAsync(member, 9_000_00, June.AddMonths(1));

        await _scene.OnAsync("2026-07-02");

        Assert.Equal([15_00L, 15_00L], (await _scene.Dues.Own(member)).Months[..2].Select(static it => it.Fen!.Value));
    }

    [Fact]
    public async Task A_declared_base_asks_the_secretary_for_a_finance_officer_only_where_there_is_none()
    {
        var member = await _scene.MemberAsync(null);
        await AskAsync(member, new(NewId(), DuesRequestKind.Base, June, Income: IncomeKind.Monthly, Fen: 5_000_00));
        Assert.Empty(await VariantsAsync());

        await hub.Database.Execute(
            $"update office set ended_at = since where role = 'Finance' and node in ({Committee.Id}, {_scene.Root.Id})"
        );

        Assert.Equal(["noFinance"], await VariantsAsync());

        async Task<IEnumerable<string>> VariantsAsync() =>
            (
                await ((IWorklistSource)_scene.Get<DuesOverviews>()).GetWorkItems(
                    Committee.Secretary,
                    hub.Clock.GetUtcNow(),
                    default
                )
            )
                .Select(static it => it.Variant)
                .OfType<string>();
    }

    [Fact]
    public async Task Each_example_base_that_the_finance_officer_enters_is_billed_at_its_amount()
    {
        var (member, bases) = (await _scene.MemberAsync(null), _scene.Get<BaseService>());
        foreach (
            var (kind, pay, dues) in new[]
            {
                (IncomeKind.Monthly, 3_000_00, 15_00),
                (IncomeKind.Monthly, 3_000_01, 30_00),
                (IncomeKind.Monthly, 5_000_00, 50_00),
                (IncomeKind.Monthly, 5_000_01, 75_00),
                (IncomeKind.Monthly, 10_000_01, 200_00),
                (IncomeKind.Monthly, 4_500_50, 45_01),
                (IncomeKind.Annual, 245_000_00, 1_000_00),
                (IncomeKind.SelfEmployed, 9_000_00, 135_00),
                (IncomeKind.Retired, 5_000_00, 25_00),
                (IncomeKind.Retired, 5_000_01, 50_00),
                (IncomeKind.Farmer, 0, 20),
                (IncomeKind.Student, 0, 20),
                (IncomeKind.Jobless, 0, 20),
                (IncomeKind.OnRelief, 0, 20),
            }
        )
        {
            await _scene.BaseAsync(member, pay, June, kind);
            Assert.Equal(dues, (await _scene.MonthAsync(member)).Fen);
        }

        Done(await bases.Enter(Branch.Finance, member.Member, new(NewId(), IncomeKind.Monthly, 1_000_00, "USD", June)));
        Assert.Equal(DuesState.Unpriced, (await _scene.MonthAsync(member)).State);
        Done(await _scene.Get<DuesPolicies>().SetRate(_scene.Root.Secretary, new(NewId(), "USD", June, 7_050_000)));
        await _scene.CashAsync(member, 105_75);
    }

    [Fact]
    public async Task Full_probationary_and_disciplined_members_owe_the_branch_they_are_in_at_the_months_first_instant()
    {
        var target = await _scene.UnitAsync(Committee, name: "二支部");
        var (before, after) = (
            await _scene.MemberAsync(category: Category.Probationary),
            await _scene.MemberAsync(category: Category.Disciplined)
        );
        _scene.SetClock("2026-06-30 23:59");
        await ChangeAsync(before, target.Id, Category.Probationary);
        _scene.SetClock("2026-07-01 00:01");
        await ChangeAsync(after, target.Id, Category.Disciplined);
        Assert.True(await _scene.MonthAsync(before, 7) is { Branch: "二支部", Fen: 50_00 });
        Assert.True(await _scene.MonthAsync(after, 7) is { Branch: "一支部", Fen: 50_00 });
    }

    [Fact]
    public async Task Receipts_are_numbered_from_one_in_each_set_of_books_and_each_year()
    {
        var (_, other) = await WestAsync();
        var (member, stranger) = (await _scene.MemberAsync(), await _scene.MemberAsync(at: other));
        await _scene.CashAsync(member);
        await _scene.CashAsync(stranger, at: other);
        await _scene.CashAsync(member, upTo: July);
        _scene.SetClock("2027-01-01");
        await _scene.CashAsync(member, upTo: July.AddMonths(1));
        Assert.Equal(
            [(2027, 1L), (2026, 2L), (2026, 1L)],
            (await _scene.Dues.Own(member)).Receipts.Select(static it => (it.Year, it.Number))
        );
        Assert.Equal(1, Assert.Single((await _scene.Dues.Own(stranger)).Receipts).Number);
    }

    [Fact]
    public async Task Receipts_and_vouchers_count_on_past_32_bits_and_the_books_hold_the_whole_Partys_dues_to_the_fen()
    {
        const long year = Nation.Members * 12L * 50_00;
        var member = await _scene.MemberAsync();
        await _scene.CashAsync(member);
        await RenumberAsync(int.MaxValue);
        await _scene.CashAsync(member, upTo: July);
        await IncomeAsync(Branch, year);
        await IncomeAsync(Branch, year + 1);

        Assert.Equal(int.MaxValue + 2L, (await _scene.Dues.Own(member)).Receipts.Max(static it => it.Number));
        Assert.Equal(
            int.MaxValue + 4L,
            await hub.Database.First<long>($"select max(number) from voucher where books = {Committee.Id}")
        );
        Assert.Equal(105_351_600_000_01, (await _scene.BalancesAsync()).Get(Branch.Id, FundSource.Company));
        // The books are checked for gaps afterwards.
        await RenumberAsync(-int.MaxValue);

        async Task RenumberAsync(long by)
        {
            await hub.Database.Execute($"update dues_receipt set number = number + {by} where books = {Committee.Id}");
            await hub.Database.Execute($"update voucher set number = number + {by} where books = {Committee.Id}");
        }
    }

    [Fact]
    public async Task After_a_transfer_on_15_June_June_is_the_sources_and_July_the_targets_even_if_paid_ahead()
    {
        var (west, target) = await WestAsync();
        var (late, early) = (await _scene.MemberAsync(), await _scene.MemberAsync());
        await _scene.CashAsync(early, 150_00, June.AddMonths(2));
        _scene.SetClock("2026-06-15");
        await ChangeAsync(late, target.Id);
        await ChangeAsync(early, target.Id);
        await _scene.OnAsync("2026-07-02");
        Assert.Equal(
            ("一支部", "二支部"),
            ((await _scene.MonthAsync(late, 6)).Branch, (await _scene.MonthAsync(late, 7)).Branch)
        );

        await _scene.CashAsync(late, 100_00, June.AddMonths(1), target);
        var (source, other) = (await _scene.BalancesAsync(), await _scene.BalancesAsync(west));
        Assert.Equal((100_00, 150_00), (source.DuesOf(2026), other.DuesOf(2026)));
        Assert.Equal(
            (-100_00, -50_00),
            (source.On(FundAccount.HeldForBooks, west.Id), other.On(FundAccount.HeldForBooks, Committee.Id))
        );
    }

    [Fact]
    public async Task Admitted_on_30_June_and_approved_on_20_August_owes_June_to_August_by_30_September()
    {
        var member = await _scene.MemberAsync(null, category: Category.Candidate, relation: Relation.Unknown);
        await _scene.OnAsync("2026-08-21");
        Assert.Empty((await _scene.Dues.Own(member)).Months);
        // Both votes are entered from paper, which is allowed only for the time before the hub knew the person.
        await hub.Database.Execute(
            $"update member set created_at = {hub.Clock.GetUtcNow()} where id = {member.Member}"
        );
        Done(
            await _scene
                .Get<DevelopmentService>()
                .Take(
                    Committee.Secretary,
                    member.Member,
                    new(
                        NewId(),
                        DevelopmentStep.Admitted,
                        new DateOnly(2026, 6, 30),
                        "支部大会决议",
                        Paper: new(new(9, 9, 9), new(5, 5, 5), new DateOnly(2026, 8, 20))
                    )
                )
        );
        await _scene.BaseAsync(member, 5_000_00, June);
        Assert.Equal(
            [6, 7, 8],
            (await _scene.Dues.Own(member))
                .Months.Where(static it => it is { State: DuesState.Due, Fen: 50_00, Due: { Month: 9, Day: 30 } })
                .Select(static it => it.Month.Month)
        );
    }

    [Fact]
    public async Task Without_a_base_a_month_is_neither_zero_nor_overdue_and_is_due_the_month_after_it_is_priced()
    {
        var member = await _scene.MemberAsync(null);
        await _scene.OnAsync("2026-09-05");
        Assert.True(await _scene.MonthAsync(member) is { State: DuesState.Unpriced, Fen: null, Due: null });
        Assert.Equal(June, (await _scene.Dues.Own(member)).Months[0].Month);
        Assert.Equal(1, (await _scene.WorklistAsync(Branch.Finance)).MissingBases);

        var proposal = await AskAsync(
            member,
            new(NewId(), DuesRequestKind.Base, June, Income: IncomeKind.Monthly, Fen: 5_000_00)
        );
        Assert.Equal(CommonRefusals.NotFound, await DecideAsync(Branch.Secretary, proposal));
        Done(await DecideAsync(Branch.Finance, proposal));
        Assert.True(
            await _scene.MonthAsync(member) is { State: DuesState.Due, Fen: 50_00, Due: { Month: 10, Day: 31 } }
        );
        Assert.Contains((await _scene.Dues.Own(member)).Notices, static it => it.Kind == DuesNoticeKind.Base);
    }

    [Theory]
    [InlineData(6_000_00, 130_00, 90_00)]
    [InlineData(4_000_00, 30_00, 40_00)]
    [InlineData(3_000_00, 0, 0)]
    public async Task A_correction_reprices_unpaid_months_and_puts_the_difference_of_paid_ones_on_the_next_bill(
        long pay,
        long july,
        long august
    )
    {
        var member = await _scene.MemberAsync();
        await _scene.CashAsync(member);
        await _scene.OnAsync("2026-07-02");
        await _scene.BaseAsync(member, pay, June);
        await _scene.CashAsync(member, july, June.AddMonths(1));
        var dues = await _scene.Dues.Own(member);
        Assert.Equal(
            (DuesState.Paid, DuesState.Paid, august),
            (dues.Months[0].State, dues.Months[1].State, dues.Bills[0].Fen)
        );
    }

    [Fact]
    public async Task A_policy_starts_in_a_coming_month_and_each_month_keeps_the_version_that_priced_it()
    {
        var (member, policies) = (await _scene.MemberAsync(), _scene.Get<DuesPolicies>());
        await _scene.BaseAsync(member, 0, June, IncomeKind.Farmer);
        var next = DuesPolicy.Regulation with
        {
            Version = (await policies.Read(member)).Policies.Count,
            Since = June.AddMonths(1),
            FarmerFen = 1_00,
        };
        Assert.Equal(RightRefusals.PolicyOnly, await policies.Set(Committee.Secretary, new(NewId(), next)));
        Assert.Equal(
            DuesRefusals.Policy,
            await policies.Set(_scene.Root.Secretary, new(NewId(), next with { Since = June.AddDays(20) }))
        );
        Assert.Equal(
            DuesRefusals.Policy,
            await policies.Set(_scene.Root.Secretary, new(NewId(), next with { FarmerFen = 1_01 }))
        );
        Done(await policies.Set(_scene.Root.Secretary, new(NewId(), next)));
        await _scene.OnAsync("2026-07-02");
        var dues = await _scene.Dues.Own(member);
        Assert.Equal([(20, 0), (1_00, next.Version)], dues.Months[..2].Select(static it => ((int)it.Fen!, it.Policy)));
        Assert.Contains(dues.Notices, static it => it.Kind == DuesNoticeKind.Amount);
    }

    [Fact]
    public async Task A_guest_pays_the_host_by_their_own_base_and_the_books_settle_it()
    {
        var (west, host) = await WestAsync();
        var (member, card, cards) = (await _scene.MemberAsync(), Town.NewId("c-"), _scene.Get<CardService>());
        Assert.Equal(CommonRefusals.NotFound, (await _scene.Dues.Look(host.Finance, member.Member)).Item1);
        Done(await cards.Request(member, new(NewId(), card, host.Id, June.AddMonths(3))));
        Done(await cards.Give(Branch.Secretary, card, new(NewId())));
        Assert.Empty((await _scene.Dues.Look(host.Finance, member.Member)).Item2!.Bases);
        await _scene.CashAsync(member, at: host);
        Assert.Equal(
            DuesRefusals.Nothing,
            await _scene.Dues.TakeCash(host.Finance, member.Member, new(NewId(), June, 50_00))
        );
        Assert.Equal("二支部", Assert.Single((await _scene.Dues.Own(member)).Receipts).Branch);
        Assert.True(Assert.Single(await cards.Months((await cards.Open(member, card))!, hub.Clock.Now())).Paid);

        Done(
            await _scene.SignAsync(
                Committee.Finance,
                await _scene.EnterAsync(west, new(NewId(), FundKind.Settle, Target: Committee.Id)),
                FundState.InTransit
            )
        );
        var home = await _scene.BalancesAsync();
        Assert.Equal(
            (50_00, 50_00, 0, 0),
            (
                home.DuesOf(2026),
                home.On(FundAccount.Bank),
                home.On(FundAccount.InTransit),
                (await _scene.BalancesAsync(west)).On(FundAccount.HeldForBooks)
            )
        );
    }

    [Fact]
    public async Task A_host_keeps_the_dues_of_a_guest_from_outside_and_other_unregistered_members_pay_elsewhere()
    {
        var guest = await _scene.MemberAsync(relation: Relation.ActivityCard);
        await _scene.OnAsync("2026-08-02");
        Assert.Equal(DuesState.Due, (await _scene.MonthAsync(guest)).State);
        Assert.Equal(
            DuesRefusals.Channel,
            (await _scene.Dues.Pay(guest, new(PayChannel.WeChat, June, 50_00), "")).Item1
        );
        await _scene.CashAsync(guest);
        Assert.Equal(50_00, (await _scene.BalancesAsync()).DuesOf(2026));
        Assert.True(
            await _scene.Dues.Own(await _scene.MemberAsync(relation: Relation.Pocket))
                is { Elsewhere: true, Months: [] }
        );
    }

    [Fact]
    public async Task A_file_of_bases_is_imported_whole_or_not_at_all_and_a_second_time_changes_nothing()
    {
        var member = await _scene.MemberAsync(null);
        var (twin, _) = (await _scene.MemberAsync(null, name: "王芳"), await _scene.MemberAsync(null, name: "王芳"));
        var stranger = await _scene.MemberAsync(null, (await WestAsync()).Branch);
        const string Path = "市委/东区党委/一支部";
        var good =
            $"登记号码,组织路径,姓名,类别,基数,起始月份,奖金\n,{Path},顾心萱,,\"5,000元\",2026-06,9\n{await NumberAsync(twin)},,,个体,12000/9000/6000,2026年6月\n";
        var bad = await ImportAsync(
            $"{good},{Path},顾心萱,,\"5,000.005\",2026-07\n,{Path},顾心萱,,-1,2026-08\n3.30106201107E+18,,,,1,2026-06\n,{Path},王芳,,1,2026-06\n{await NumberAsync(stranger)},,,,1,2026-06"
        );
        Assert.Equal([4, 5, 6, 7, 8], bad.Problems.Select(static it => it.Line));
        Assert.Contains("请把该列设为文本", bad.Problems[2].Zh, StringComparison.Ordinal);
        Assert.True(await ImportAsync(good, write: false) is { People: 2, Fen: 14_000_00, Imported: false });
        Assert.Null((await _scene.MonthAsync(member)).Fen);

        await ImportAsync(good);
        _scene.SetClock("2026-06-11");
        await ImportAsync(good);
        Assert.Equal((50_00, 135_00), ((await _scene.MonthAsync(member)).Fen, (await _scene.MonthAsync(twin)).Fen));
        Assert.Single((await _scene.Dues.Own(member)).Notices);

        Task<string?> NumberAsync(Actor it) =>
            hub.Database.First<string>($"select number from member where id = {it.Member}");

        async Task<BaseImport> ImportAsync(string csv, bool write = true)
        {
            var bases = _scene.Get<BaseService>();
            return (
                await bases.Import(
                    Committee.Finance,
                    (await bases.People(Committee.Finance, Committee.Id))!,
                    TableFile.From(csv),
                    write
                )
            ).Item2!;
        }
    }

    [Fact]
    public async Task Only_the_finance_officer_of_the_books_sees_a_base_and_the_member_is_notified_of_each_look()
    {
        var member = await _scene.MemberAsync();
        foreach (
            var other in new[]
            {
                Branch.Secretary,
                Committee.Secretary,
                _scene.Root.Finance,
                await _scene.MemberAsync(null, category: Category.Guest, roles: Role.Finance),
            }
        )
        {
            Assert.Equal((CommonRefusals.NotFound, null), await _scene.Dues.Look(other, member.Member));
        }

        Assert.Equal(
            5_000_00,
            Assert.Single((await _scene.Dues.Look(Committee.Finance, member.Member)).Item2!.Bases).Fen
        );
        Assert.Single((await _scene.Dues.Own(member)).Notices, static it =>
            it is { Kind: DuesNoticeKind.Look, Officer: "Finance" }
        );
    }

    [Fact]
    public async Task Books_without_a_finance_officer_are_served_by_the_nearest_one_above()
    {
        var member = await _scene.MemberAsync();
        await ChangeAsync(Committee.Finance, Committee.Id, Category.Guest);
        await _scene.CashAsync(member, at: _scene.Root);
        Assert.Equal(
            [_scene.Root.Id, Committee.Id],
            (await _scene.Funds.Desks(_scene.Root.Finance)).Desks.Select(static it => it.Id)
        );
        Assert.Equal(50_00, (await _scene.BalancesAsync()).On(FundAccount.Cash));
    }

    [Fact]
    public async Task The_post_of_finance_officer_does_not_open_the_tree()
    {
        var tree = _scene.Get<TreeQueries>();
        Assert.NotNull(await tree.Seen(Committee.Secretary, Branch.Id));
        Assert.Null(await tree.Seen(Committee.Finance, Branch.Id));
    }

    [Fact]
    public async Task A_sum_over_fewer_than_five_payers_can_be_neither_read_nor_found_by_subtraction()
    {
        var leader = await LeaderOfAllAsync();
        await PayersAsync(3, Branch);
        Assert.Equal([null, null], await SumsAsync());
        Assert.Null((await _scene.Funds.Read(Committee.Secretary, Committee.Id))!.Balances[0].Dues);
        Assert.DoesNotContain(
            (await _scene.Funds.Report(Committee.Secretary, Committee.Id, 2026))!.Reports[0].Sources,
            static it => it.Source == FundSource.Dues
        );

        var large = await _scene.UnitAsync(Committee, name: "二支部");
        await PayersAsync(5, large);
        Assert.Equal([300_00, null, 300_00], await SumsAsync());
        Assert.Null(await _scene.Get<DuesOverviews>().Read(Committee.Secretary, large.Id, June));
        await PayersAsync(2, await _scene.UnitAsync(Committee, name: "五支部"));
        Assert.Equal([500_00, null, 300_00, null], await SumsAsync());

        async Task<IEnumerable<long?>> SumsAsync() =>
            (await _scene.Get<DuesOverviews>().Read(leader, Committee.Id, June))!.Sums.Select(static it => it.Fen);
    }

    [Fact]
    public async Task Months_that_an_overpayment_covers_are_paid_from_it_and_bring_no_reminder()
    {
        var member = await _scene.MemberAsync();
        await _scene.CashAsync(member);
        await _scene.BaseAsync(member, 3_000_00, June);
        await _scene.OnAsync("2026-09-01");
        Assert.Empty(await ArrearsAsync());
        Assert.Empty(await DigestsAsync(member));
        Assert.True((await _scene.Dues.Own(member)).Bills[0] is { UpTo.Month: 9, Fen: 10_00 });
    }

    [Fact]
    public async Task A_base_is_deleted_three_years_after_it_was_replaced()
    {
        _scene.SetClock("2023-06-10");
        var member = await _scene.MemberAsync(null);
        await _scene.BaseAsync(member, 3_000_00, June.AddYears(-3));
        await _scene.BaseAsync(member, 5_000_00, June.AddYears(-3).AddMonths(1));
        // The rise took effect in January.
        await _scene.OnAsync("2026-12-31");
        await _scene.Get<RetentionJob>().Delete(DataKind.DuesBases, hub.Clock.GetUtcNow());
        Assert.Equal(2, (await _scene.Dues.Look(Branch.Finance, member.Member)).Item2!.Bases.Count);
        await _scene.OnAsync("2027-01-01");
        await _scene.Get<RetentionJob>().Delete(DataKind.DuesBases, hub.Clock.GetUtcNow());
        Assert.Equal(5_000_00, Assert.Single((await _scene.Dues.Look(Branch.Finance, member.Member)).Item2!.Bases).Fen);
    }

    [Fact]
    public async Task A_voucher_is_deleted_after_thirty_years()
    {
        await hub.Database.Execute(
            $"""
            insert into voucher (id, books, month, number, day, memo)
            values ({NewId()}, {Committee.Id}, '1996-06-01', 1, '1996-06-30', ''), ({NewId()}, {Committee.Id}, '1996-07-01', 1, '1996-07-01', '')
            """
        );
        await _scene.OnAsync("2026-07-01");
        await _scene.Get<RetentionJob>().Delete(DataKind.Vouchers, hub.Clock.GetUtcNow());
        Assert.Equal(
            ["1996-07-01"],
            await hub.Database.Query<string>($"select month from voucher where books = {Committee.Id}")
        );
    }

    private async Task PayersAsync(int count, DuesUnit at, long extra = 0)
    {
        foreach (var member in await MembersAsync(count, at))
        {
            await _scene.CashAsync(member, 50_00 + extra, at: at, extra: extra);
        }
    }

    private async Task<(DuesUnit Committee, DuesUnit Branch)> WestAsync()
    {
        var west = await _scene.UnitAsync(_scene.Root, NodeKind.Committee, "西区党委");
        return (west, await _scene.UnitAsync(west, name: "二支部"));
    }

    private async Task ChangeAsync(Actor member, string node, Category category = Category.Full) =>
        Done(
            await _scene
                .Get<CommandRunner>()
                .Run(
                    new Changes().Write(
                        new StandingChange(
                            member.Member,
                            0,
                            node,
                            category,
                            Relation.Registered,
                            hub.Clock.Now(),
                            "transfer",
                            "",
                            ""
                        )
                    )
                )
        );
}
