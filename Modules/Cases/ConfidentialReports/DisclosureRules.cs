namespace Modules.Cases;

/// <summary>Limits and pure rules of reports, after 《纪检监察机关处理检举控告工作规则》 (2020).</summary>
internal static class DisclosureRules
{
    public const int MaxNames = 5;
    public const int MaxLine = 100;

    /// <summary>Of each side, so that neither can use up the other's.</summary>
    public const int MaxTexts = 100;
    public const int MaxPictures = 20;
    public const int PictureBytes = 10 * 1024 * 1024;

    /// <summary>
    /// In the whole hub until the next full hour. A flood then fills no disk, and texts still get through.
    /// </summary>
    public const int MaxPicturesWaiting = 400;
    public const int PassOnDays = 5;
    public const int DecideDays = 15;
    public const int AnswerDays = 15;
    public const int CountedFrom = 5;

    /// <summary>15 Chinese characters or 45 letters in a row are a quotation.</summary>
    private const int QuotedWeight = 45,
        ChineseWeight = 3;

    /// <summary>The next full hour, or the next of every <paramref name="hours"/> from midnight.</summary>
    public static DateTimeOffset NextRound(DateTimeOffset now, int hours, HubCalendar calendar)
    {
        var midnight = calendar.At(calendar.DateOf(now), TimeOnly.MinValue);
        return midnight.AddHours((((int)(now - midnight).TotalHours / hours) + 1) * hours);
    }

    /// <summary>The day at whose end a limit of working days runs out.</summary>
    public static DateOnly LastDay(WorkingDays days, DateOnly from, int count) =>
        days.Calendar.DateOf(days.EndOf(days.Calendar.At(from, TimeOnly.MinValue), count)).AddDays(-1);

    /// <summary>Null where it is empty or too long.</summary>
    /// <summary>Whether a fact sheet would give the reporter away, by their name or by their own words.</summary>
    internal static bool GivesAway(string sheet, Dossier file)
    {
        var text = Folded.Get(sheet);
        if (
            new[] { file.Reporter, file.Contact }
                .Select(Folded.Get)
                .Any(it => it.Length > 1 && text.Contains(it, StringComparison.Ordinal))
        )
        {
            return true;
        }

        // The name of a unit can be as long as a sentence.
        var rest = Folded.Get(file.Accused.UnitName) is { Length: > 0 } unit
            ? text.Replace(unit, "|", StringComparison.Ordinal)
            : text;
        var own = Runs(rest).ToHashSet();
        return file
            .Texts.Where(static it => it is { Act: null, Waiting: false })
            .SelectMany(static it => Runs(Folded.Get(it.Text)))
            .Any(own.Contains);
    }

    private static IEnumerable<string> Runs(string text)
    {
        for (int start = 0, end = 0, weight = 0; start < text.Length; weight -= WeightOf(text[start++]))
        {
            while (weight < QuotedWeight && end < text.Length)
            {
                weight += WeightOf(text[end++]);
            }

            if (weight >= QuotedWeight)
            {
                yield return text[start..end];
            }
        }
    }

    private static int WeightOf(char letter) => char.IsAscii(letter) ? 1 : ChineseWeight;
}
