using System.Text.RegularExpressions;

namespace Platform.Organisation;

/// <summary>
/// Recognises the number of an identity card (GB 11643) by its shape, so that none is stored. The check digit is not asked: a
/// mistyped number gives away as much.
/// </summary>
public static class IdentityCard
{
    private const string Day = "(0[1-9]|1[0-2])(0[1-9]|[12][0-9]|3[01])";

    /// <summary>A text holds one in any form: of 18 or 15 digits, spaced, partly masked, or rounded by a spreadsheet.</summary>
    public static bool IsIn(string text) =>
        text.Length >= 8 && TableText.Tidy(text) is var tidy && (Whole.IsMatch(tidy) || Older.IsMatch(tidy));

    /// <summary>Only today's 18 digits, for cells in which other long numbers are at home.</summary>
    public static bool IsWholeIn(string text) => text.Length >= 18 && Whole.IsMatch(TableText.Tidy(text));

    private static Regex Whole =>
        field ??= Regexes.Compile(
            "(?<![0-9])[1-9]([ -]?[0-9]){5}[ -]?(19|20)[ -]?[0-9]{2}[ -]?(0[1-9]|1[0-2])[ -]?(0[1-9]|[12][0-9]|3[01])([ -]?[0-9]){3}[ -]?[0-9Xx×](?![0-9])"
        );

    private static Regex Older =>
        field ??= Regexes.Compile(
            $@"(?<![0-9])([1-9][0-9]{{7}}{Day}[0-9]{{3}}|[1-9](\.[0-9]+)?[Ee]\+17|(?=[0-9*]{{17}}[0-9Xx*](?![0-9*]))[1-9][0-9]+\*+[0-9Xx]*)(?![0-9])"
        );
}
