using Modules.Dues;
using Modules.Registry;
using Modules.Supervision;

namespace Grains.Tests.Core;

/// <summary>Amounts and phone numbers as people type and paste them.</summary>
public sealed class TypedValueTests
{
    [Theory]
    [InlineData("¥5000", 5_000_00L)]
    [InlineData("￥5,000.00", 5_000_00L)]
    [InlineData("5000 元", 5_000_00L)]
    [InlineData("　￥５，０００．５０元", 5_000_50L)]
    [InlineData("\u202D12,345.50\u202C", 12_345_50L)]
    [InlineData("12.345,50", null)]
    [InlineData("0,500", null)]
    [InlineData("1,5", null)]
    [InlineData("5 000", null)]
    [InlineData("¥-5", null)]
    public void An_amount_is_read_as_it_is_meant_or_not_at_all(string typed, long? fen) =>
        Assert.Equal(fen, Money.Parse(typed));

    [Theory]
    [InlineData("￥12,345.50", "12345.5")]
    [InlineData("5000 元", "5000")]
    [InlineData("０．１２５", "0.125")]
    [InlineData("1,5", null)]
    public void The_number_in_a_report_may_be_an_amount(string typed, string? stored) =>
        Assert.Equal(stored, QuestionRules.Answer(QuestionKind.Number, typed));

    [Theory]
    [InlineData("\u202D139 0001 0001\u202C")]
    [InlineData("\u2066+86\u00A0139-0001-0001\u2069")]
    [InlineData("\u200E１３９０００１０００１")]
    public void A_pasted_phone_number_corrects_a_profile(string pasted) =>
        Assert.Equal("13900010001", CorrectionValue.Parse(CorrectionField.Phone, pasted, new DateOnly(2026, 1, 1)));
}
