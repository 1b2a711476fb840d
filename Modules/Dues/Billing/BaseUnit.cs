using System.Text.RegularExpressions;

namespace Modules.Dues;

/// <summary>What the heading of the bases, or a line 单位：… above it, says about their amounts.</summary>
/// <param name="Times">10,000 for 万元.</param>
/// <param name="Currency">Null where it names no foreign one.</param>
internal sealed record BaseUnit(int Times, string? Currency, bool IsYearly)
{
    private static readonly (string Word, string Code)[] Currencies =
    [
        ("美元", "USD"),
        ("美金", "USD"),
        ("港元", "HKD"),
        ("港币", "HKD"),
        ("欧元", "EUR"),
        ("日元", "JPY"),
        ("英镑", "GBP"),
        ("澳门元", "MOP"),
    ];

    public static BaseUnit From(string heading, IEnumerable<string> titles)
    {
        var said = string.Join(
            ' ',
            titles
                .SelectMany(static it => Unit.Matches(TableText.Squeeze(it)))
                .Select(static it => it.Value)
                .Prepend(TableText.Squeeze(heading))
        );
        return new BaseUnit(
            said.Contains('万') ? 10_000
                : said.Contains("千元", StringComparison.Ordinal) ? 1_000
                : 1,
            CodeIn(said),
            Yearly.IsMatch(said)
        );
    }

    /// <summary>The code of the foreign currency that a text names.</summary>
    public static string? CodeIn(string text) =>
        Array
            .Find(Currencies, it =>
                text.Contains(it.Word, StringComparison.Ordinal)
                || text.Contains(it.Code, StringComparison.OrdinalIgnoreCase)
            )
            .Code;

    private static Regex Unit =>
        field ??= Regexes.Compile("(?<=(单位|币种):)(人民币)?[万千]?(元|美元|美金|港元|港币|欧元|日元|英镑)(/[年月])?");

    /// <summary>2026年基数 is that year's monthly base.</summary>
    private static Regex Yearly =>
        field ??= Regexes.Compile("/年|每年|全年|(?<![0-9本上当今新去])年(薪|缴|交|收入|计算|基数|党费)");
}
