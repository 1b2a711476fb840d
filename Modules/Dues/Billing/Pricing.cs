using System.Text.Json.Serialization;

namespace Modules.Dues;

/// <summary>Kinds of income. The names are stored; never rename one.</summary>
public enum IncomeKind
{
    Monthly,
    Annual,
    SelfEmployed,
    Retired,
    Farmer,
    Student,
    Jobless,
    OnRelief,
}

/// <summary>What dues are worked out from, from a month until it is replaced.</summary>
/// <param name="EnteredBy">The name of the finance officer who entered or confirmed it.</param>
[method: ExplicitConstructor]
public sealed record DuesBase(
    [property: JsonIgnore] string Member,
    DateOnly Since,
    IncomeKind Kind,
    long Fen,
    string Currency,
    string EnteredBy,
    DateTimeOffset At
);

/// <summary>The central parity of the last trading day before a month, in millionths of a yuan.</summary>
[method: ExplicitConstructor]
public sealed record ExchangeRate(string Currency, DateOnly Month, long Millionths, DateTimeOffset At);

/// <summary>The values that the root's secretary sets.</summary>
/// <param name="Yearly">A rise waits for January.</param>
/// <param name="Foreign">Bases may be in a foreign currency.</param>
/// <param name="AbroadRests">Months abroad may rest.</param>
/// <param name="RetiredByBranch">The branch alone decides on relief for retired members.</param>
/// <param name="ReportMonth">The yearly report is presented by the end of this month.</param>
public sealed record DuesPolicy(
    int Version,
    DateOnly Since,
    [Text(200)] string Source,
    long FarmerFen,
    long LeastFen,
    bool Yearly,
    bool Foreign,
    bool AbroadRests,
    bool RetiredByBranch,
    int RemitPercent,
    int ReportMonth,
    int BaseYears,
    int VoucherYears,
    AccountRule[]? Accounts = null
)
{
    public static readonly DuesPolicy Regulation = new(
        0,
        new DateOnly(2017, 4, 1),
        "中组发〔2008〕3号，组电明字〔2017〕5号",
        FarmerFen: 20,
        LeastFen: 20,
        Yearly: true,
        Foreign: true,
        AbroadRests: true,
        RetiredByBranch: true,
        RemitPercent: 20,
        ReportMonth: 3,
        BaseYears: 3,
        VoucherYears: 30
    );

    public bool IsClosed(FundAccount? account) =>
        Accounts?.FirstOrDefault(it => it.Account == account)?.Closed ?? AccountRule.IsAdded(account);
}

/// <summary>Why a month costs what it does, before relief.</summary>
/// <param name="Permille">The bracket's rate; 0 for a flat amount.</param>
/// <param name="Article">Of the 2008 regulation.</param>
public sealed record DuesPrice(long Fen, DuesBase Base, int Permille, int Article, ExchangeRate? Rate);

/// <summary>What a month costs. Pure rules.</summary>
internal static class Pricing
{
    public const long MaxMonth = 100_000;
    private const long FlatFen = 20;
    private const long MaxBase = 10_000_000_000;

    /// <summary>The last day of this month, or of one so many months later.</summary>
    public static DateOnly EndOfMonth(this DateOnly day, int later = 0) =>
        day.FirstOfMonth().AddMonths(later + 1).AddDays(-1);

    public static bool IsFlat(IncomeKind kind) => kind >= IncomeKind.Farmer;

    /// <summary>The base of the self-employed: last quarter's monthly average.</summary>
    public static long Average(params long[] months) => Money.Share(months.Sum(), 1, months.Length);

    public static bool IsValid(DuesBase it, DuesPolicy policy, DateOnly today) =>
        it.Fen is >= 0 and <= MaxBase
        && it.Since >= today.AddYears(-policy.BaseYears)
        && it.Since <= today.AddYears(1)
        && (it.Currency == Money.Currency || (policy.Foreign && IsCurrency(it.Currency)));

    public static bool IsCurrency(string? code) => code is { Length: 3 } && code.All(char.IsAsciiLetterUpper);

    /// <summary>Null without a base, or without the month's exchange rate.</summary>
    public static DuesPrice? Find(
        DateOnly month,
        IEnumerable<DuesBase> bases,
        Func<DateOnly, DuesPolicy> policyOf,
        IEnumerable<ExchangeRate> rates
    )
    {
        var policy = policyOf(month);
        DuesBase? applies = null;
        foreach (var next in bases.Where(it => it.Since <= month).OrderBy(static it => it.Since))
        {
            var waits =
                policy.Yearly
                && policyOf(next.Since).Yearly
                && next.Since.Year == month.Year
                && next.Since.Month > 1
                && applies is not null
                && (next.Kind, next.Currency) == (applies.Kind, applies.Currency)
                && next.Fen > applies.Fen;
            applies = waits ? applies : next;
        }

        if (applies is null)
        {
            return null;
        }

        if (IsFlat(applies.Kind))
        {
            return new DuesPrice(
                Math.Max(applies.Kind == IncomeKind.Farmer ? policy.FarmerFen : FlatFen, policy.LeastFen),
                applies,
                0,
                6,
                null
            );
        }

        ExchangeRate? rate = null;
        if (
            applies.Currency != Money.Currency
            && (rate = rates.FirstOrDefault(it => it.Month == month && it.Currency == applies.Currency)) is null
        )
        {
            return null;
        }

        var income = rate is null ? applies.Fen : Money.Share(applies.Fen, rate.Millionths, 1_000_000);
        var permille =
            applies.Kind == IncomeKind.Retired
                ? income <= 500_000
                    ? 5
                    : 10
                : income switch
                {
                    <= 300_000 => 5,
                    <= 500_000 => 10,
                    <= 1_000_000 => 15,
                    _ => 20,
                };
        var article = applies.Kind switch
        {
            IncomeKind.Monthly => 2,
            IncomeKind.Annual => 3,
            IncomeKind.SelfEmployed => 4,
            _ => 5,
        };
        return new DuesPrice(
            Math.Clamp(Money.Share(income, permille, 1_000), policy.LeastFen, MaxMonth),
            applies,
            permille,
            article,
            rate
        );
    }

    /// <summary>So many quarters of the normal dues. None means waived.</summary>
    public static long Relieved(long fen, int quarters, DuesPolicy policy) =>
        quarters == 0 ? 0 : Math.Max(Money.Share(fen, quarters, 4), policy.LeastFen);
}
