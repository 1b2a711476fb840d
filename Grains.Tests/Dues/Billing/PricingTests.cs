using Modules.Dues;
using static Testing.DuesFixture;

namespace Grains.Tests.Dues;

/// <summary>What a month costs, and how money is read and written. Amounts are fen, written as yuan_fen.</summary>
public sealed class PricingTests
{
    [Theory]
    [InlineData(3_000_00, 15_00)]
    [InlineData(3_000_01, 30_00)]
    [InlineData(5_000_00, 50_00)]
    [InlineData(5_000_01, 75_00)]
    [InlineData(10_000_00, 150_00)]
    [InlineData(10_000_01, 200_00)]
    public void The_rate_of_the_bracket_applies_to_the_whole_base(long pay, long dues) =>
        Assert.Equal(dues, Price(Base(pay)));

    [Fact]
    public void An_annual_salary_of_245000_is_capped_at_1000() =>
        Assert.Equal(1_000_00, Price(Base(245_000_00, IncomeKind.Annual)));

    [Fact]
    public void The_self_employed_with_12000_9000_and_6000_pay_135() =>
        Assert.Equal(135_00, Price(Base(Pricing.Average(12_000_00, 9_000_00, 6_000_00), IncomeKind.SelfEmployed)));

    [Theory]
    [InlineData(5_000_00, 25_00)]
    [InlineData(5_000_01, 50_00)]
    public void A_pension_has_two_brackets(long pension, long dues) =>
        Assert.Equal(dues, Price(Base(pension, IncomeKind.Retired)));

    [Theory]
    [InlineData(IncomeKind.Farmer, 1_00)]
    [InlineData(IncomeKind.Student, 20)]
    [InlineData(IncomeKind.Jobless, 20)]
    [InlineData(IncomeKind.OnRelief, 20)]
    public void Flat_dues_are_20_fen_and_a_policy_raises_only_the_farmers(IncomeKind kind, long raised) =>
        Assert.Equal(
            (20, raised),
            (Price(Base(0, kind)), Price(Base(0, kind), DuesPolicy.Regulation with { FarmerFen = 1_00 }))
        );

    [Fact]
    public void USD_1000_at_7_05_costs_105_75_and_has_no_price_without_the_months_rate()
    {
        var dollars = Base(1_000_00) with { Currency = "USD" };
        Assert.Equal(105_75, Price(dollars, null, new ExchangeRate("USD", June, 7_050_000, default)));
        Assert.Null(Price(dollars, null, new ExchangeRate("USD", June.AddMonths(-1), 7_050_000, default)));
    }

    [Theory]
    [InlineData(4_500_50, 45_01)]
    [InlineData(4_500_49, 45_00)]
    [InlineData(10_00, 20)]
    public void Dues_are_rounded_half_up_and_are_at_least_20_fen(long pay, long dues) =>
        Assert.Equal(dues, Price(Base(pay)));

    [Theory]
    [InlineData(false, 8_000_00, IncomeKind.Monthly, 120_00, 120_00)]
    [InlineData(true, 8_000_00, IncomeKind.Monthly, 50_00, 120_00)]
    [InlineData(true, 4_000_00, IncomeKind.Monthly, 40_00, 40_00)]
    [InlineData(true, 8_000_00, IncomeKind.Retired, 80_00, 80_00)]
    public void New_pay_counts_from_its_month_and_only_a_rise_waits_for_January_under_the_yearly_policy(
        bool yearly,
        long pay,
        IncomeKind kind,
        long july,
        long january
    )
    {
        long At(int later) =>
            Pricing
                .Find(
                    June.AddMonths(later),
                    [Base(5_000_00), Base(pay, kind) with { Since = June.AddMonths(1) }],
                    _ => DuesPolicy.Regulation with { Yearly = yearly },
                    []
                )!
                .Fen;
        Assert.Equal((50_00, july, january), (At(0), At(1), At(7)));
    }

    [Theory]
    [InlineData(50_00, "伍拾元整")]
    [InlineData(20, "贰角")]
    [InlineData(45_01, "肆拾伍元零壹分")]
    [InlineData(105_75, "壹佰零伍元柒角伍分")]
    [InlineData(100_010_00, "壹拾万零壹拾元整")]
    public void Amounts_are_written_in_capitals(long fen, string text) => Assert.Equal(text, Money.Capitals(fen));

    [Fact]
    public void A_voucher_that_is_a_fen_off_or_balances_across_sources_is_not_posted()
    {
        var debit = new Posting("b", "b", FundSource.Dues, FundAccount.Bank, 50_00);
        Assert.All(
            [
                debit with
                {
                    Account = FundAccount.Dues,
                    Fen = -49_99,
                },
                debit with
                {
                    Source = FundSource.State,
                    Fen = -50_00,
                },
            ],
            credit =>
                Assert.Throws<InvalidOperationException>(() =>
                    new Voucher("v", "b", June, "").Add(debit, credit).Post()
                )
        );
    }

    [Fact]
    public void An_order_is_queried_after_3_6_15_and_60_seconds_then_every_ten_minutes_and_when_it_expires()
    {
        var order = new Order("o", "m", "b", "b", PayChannel.WeChat, 1, "", OrderState.Open, DateTimeOffset.UnixEpoch);
        var at = order.At;
        Assert.Equal(
            [3, 6, 15, 60, 660, 900, 1_500],
            Enumerable.Range(0, 7).Select(_ => (at = Orders.NextQuery(order, at)).ToUnixTimeSeconds()).ToList()
        );
    }

    private static DuesBase Base(long fen, IncomeKind kind = IncomeKind.Monthly) =>
        new("m", June, kind, fen, Money.Currency, "", default);

    private static long? Price(DuesBase it, DuesPolicy? policy = null, params ExchangeRate[] rates) =>
        Pricing.Find(June, [it], _ => policy ?? DuesPolicy.Regulation, rates)?.Fen;
}
