using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace Modules.Dues;

/// <summary>
/// Amounts are integer fen everywhere. This is the only place that rounds them, reads them and writes them out.
/// </summary>
public static partial class Money
{
    public const string Currency = "CNY";

    /// <summary>A hundred billion yuan: far above any real amount, and far below where a sum could overflow.</summary>
    public const long Max = 10_000_000_000_000;
    private const string Digits = "零壹贰叁肆伍陆柒捌玖";

    /// <summary>So many parts of a whole, rounded half up.</summary>
    public static long Share(long fen, long parts, long whole) =>
        (long)((((Int128)fen * parts * 2) + whole) / (whole * 2));

    /// <summary>To the nearest multiple of a step. A credit rounds like a debit of the same size.</summary>
    public static long Round(long fen, long step) => Math.Sign(fen) * Share(Math.Abs(fen), 1, step) * step;

    public static decimal Yuan(long fen) => fen * 0.01m;

    /// <summary>Such as 50.00.</summary>
    public static string Text(long fen) => Yuan(fen).ToString("0.00", CultureInfo.InvariantCulture);

    /// <summary>
    /// Reads 5000, 5,000元 or ¥5000.50, also in full width. Null for anything negative or finer than a fen.
    /// </summary>
    public static long? Parse(string? yuan) =>
        Amount().Match(PlainText.HalfWidth(PlainText.Clean(yuan))) is { Success: true } match
            ? long.Parse(
                match.Groups[1].Value + match.Groups[2].Value.PadRight(2, '0'),
                NumberStyles.AllowThousands,
                CultureInfo.InvariantCulture
            )
            : null;

    /// <summary>大写, such as 伍拾元整.</summary>
    public static string Capitals(long fen)
    {
        var (yuan, jiao, rest) = (fen / 100, (int)(fen / 10 % 10), (int)(fen % 10));
        var text = new StringBuilder(yuan > 0 || fen == 0 ? $"{Whole(yuan)}元" : "");
        text.Append(
            jiao > 0 ? $"{Digits[jiao]}角"
            : rest > 0 && yuan > 0 ? "零"
            : ""
        );
        return text.Append(
                rest > 0 ? $"{Digits[rest]}分"
                : jiao == 0 ? "整"
                : ""
            )
            .ToString();
    }

    private static string Whole(long number)
    {
        if (number < 10)
        {
            return $"{Digits[(int)number]}";
        }

        var (unit, name) = number switch
        {
            >= 100_000_000 => (100_000_000, '亿'),
            >= 10_000 => (10_000, '万'),
            >= 1_000 => (1_000, '仟'),
            >= 100 => (100, '佰'),
            _ => (10, '拾'),
        };
        var rest = number % unit;
        return $"{Whole(number / unit)}{name}{(rest == 0 ? "" : rest < unit / 10 ? $"零{Whole(rest)}" : Whole(rest))}";
    }

    [GeneratedRegex(
        @"^(?:[¥￥]|RMB|CNY|人民币)?\s*([0-9]{1,12}|[1-9][0-9]{0,2}(?:,[0-9]{3}){1,3})(?:[.。]([0-9]{1,2})0*)?\s*(?:元整?)?$",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex Amount();
}
