namespace Platform.Organisation;

/// <summary>Reads what an officer has typed into a person's file, in the same forms as a roster's cells.</summary>
internal static class EditedValues
{
    internal const int MaxName = 50;
    internal const int MaxDepartment = 100;
    private const int MaxTyped = 200;

    /// <summary>The fields that were given, as they are stored, and what is wrong with the first malformed one.</summary>
    public static (Refusal? Refusal, List<(RosterChangeKind Kind, string Value)> Values) Get(
        EditMember request,
        RosterEntry entry,
        DateOnly today
    )
    {
        // A field that is not sent stays as it is.
        var stored = request with
        {
            Name = request.Name is null ? null : entry.Person.Name,
            Phone = request.Phone is null ? null : entry.Phone,
            Joined = request.Joined is null ? null : entry.Joined?.Text(),
            Department = request.Department is null ? null : entry.Department,
            Arrived = request.Arrived is null ? null : entry.Arrived?.Text(),
            Confirmed = request.Confirmed is null ? null : entry.Confirmed?.Text(),
            Category = request.Category is null ? null : entry.Person.Category,
            Relation = request.Relation is null ? null : entry.Person.Relation,
        };
        if (Edits.Merge(request, stored, out var edit) is not null)
        {
            // Without the stored values, because a look at a person's file is audited.
            return (CommonRefusals.EditClash, []);
        }

        (RosterChangeKind Kind, string? Typed, Refusal Refusal)[] fields =
        [
            (RosterChangeKind.Name, edit.Name, RosterChangeRefusals.Name),
            (RosterChangeKind.Phone, edit.Phone, RosterChangeRefusals.Phone),
            (RosterChangeKind.Joined, edit.Joined, RosterChangeRefusals.Day),
            (RosterChangeKind.Arrived, edit.Arrived, RosterChangeRefusals.Arrived),
            (RosterChangeKind.Confirmed, edit.Confirmed, RosterChangeRefusals.Confirmed),
            (RosterChangeKind.Department, edit.Department, RosterChangeRefusals.Department),
            (RosterChangeKind.Category, edit.Category?.ToString(), CommonRefusals.Invalid),
            (RosterChangeKind.Relation, edit.Relation?.ToString(), CommonRefusals.Invalid),
        ];
        var values = new List<(RosterChangeKind, string)>();
        foreach (var (kind, typed, refusal) in fields.Where(static it => it.Typed is not null))
        {
            var latest = kind switch
            {
                RosterChangeKind.Arrived => HubCalendar.Usual.DateOf(entry.EnteredAt),
                RosterChangeKind.Confirmed when (edit.Category ?? entry.Person.Category) == Category.Probationary =>
                    today.AddYears(RosterCategories.MaxProbationYears),
                _ => today,
            };
            if (typed!.Length > MaxTyped || Stored(kind, PlainText.Clean(typed), latest) is not { } value)
            {
                return (refusal, []);
            }

            values.Add((kind, value));
        }

        var given = values.ToDictionary();
        var (joined, confirmed) = (
            given.GetValueOrDefault(RosterChangeKind.Joined),
            given.GetValueOrDefault(RosterChangeKind.Confirmed)
        );
        var fits =
            (joined ?? confirmed) is null
            || AreInOrder(joined ?? entry.Joined?.Text(), confirmed ?? entry.Confirmed?.Text());
        return fits
            ? (null, values)
            : (confirmed is null ? RosterChangeRefusals.DayOrder : RosterChangeRefusals.Confirmed, []);
    }

    /// <summary>Of the days of joining and of 转正 as they are stored. An unknown one fits any other.</summary>
    public static bool AreInOrder(string? joined, string? confirmed) =>
        string.IsNullOrEmpty(confirmed) || string.CompareOrdinal(joined, confirmed) <= 0;

    private static string? Stored(RosterChangeKind kind, string text, DateOnly latest) =>
        kind switch
        {
            RosterChangeKind.Name => RosterWords.ToName(TableText.Tidy(text)) is { } name
            && PlainText.CodePoints(name) is > 0 and <= MaxName
                ? name
                : null,
            _ when text.Length == 0 => "",
            RosterChangeKind.Phone => RosterWords.ToTypedPhone(TableText.Tidy(text)),
            RosterChangeKind.Arrived when TableDate.Read(TableText.Tidy(text)) is not { IsDay: true } => null,
            RosterChangeKind.Joined or RosterChangeKind.Arrived or RosterChangeKind.Confirmed => RosterWords.ToDate(
                TableText.Tidy(text)
            )
                is { } day
            && day <= latest
            && day >= RosterWords.Earliest
                ? day.Text()
                : null,
            RosterChangeKind.Department => PlainText.CodePoints(text) <= MaxDepartment && !IdentityCard.IsWholeIn(text)
                ? text
                : null,
            RosterChangeKind.Category => Enum.GetNames<Category>().Contains(text) ? text : null,
            _ => Enum.GetNames<Relation>().Contains(text) ? text : null,
        };
}
