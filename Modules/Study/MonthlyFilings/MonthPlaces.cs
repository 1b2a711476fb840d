namespace Modules.Study;

/// <summary>A membership at home or by an activity card, with the times between which it ran.</summary>
[method: ExplicitConstructor]
internal sealed record MonthStay(
    string Member,
    string Node,
    MembershipKind Kind,
    DateTimeOffset Since,
    DateTimeOffset? Until
);

/// <summary>Where a member took part from one day to another, both included.</summary>
internal readonly record struct MonthSpan(DateOnly Since, DateOnly Until, string Node);

/// <summary>A node as filings need it.</summary>
[method: ExplicitConstructor]
internal sealed record MonthNode(string Id, NodeKind Kind, string Path, string? Region, bool Dissolved);

/// <summary>Where members took part in a month, and who gets their lines. Pure.</summary>
internal static class MonthPlaces
{
    /// <summary>
    /// A day belongs to where the member stood at its end. Whoever holds an activity card takes part at the host's. A member
    /// who moved has a span for each place.
    /// </summary>
    public static IReadOnlyList<MonthSpan> Spans(
        Month month,
        IReadOnlyCollection<MonthStay> stays,
        HubCalendar calendar
    )
    {
        var turns = stays
            .SelectMany(static stay => new[] { stay.Since, stay.Until })
            .OfType<DateTimeOffset>()
            .Select(calendar.DateOf)
            .Where(day => day > month.First && day <= month.Last)
            .Append(month.First)
            .Distinct()
            .Order()
            .ToList();
        var spans = new List<MonthSpan>();
        foreach (var (nth, day) in turns.Index())
        {
            var end = calendar.At(day.AddDays(1), TimeOnly.MinValue);
            var until = nth + 1 < turns.Count ? turns[nth + 1].AddDays(-1) : month.Last;
            if (
                stays
                    .Where(stay =>
                        stay.Since < end
                        && (stay.Until is null || stay.Until >= end)
                        && stay.Node != OutsideFounded.Node
                    )
                    .OrderBy(static stay => stay.Kind == MembershipKind.Card ? 0 : 1)
                    .ThenByDescending(static stay => stay.Since)
                    .FirstOrDefault()
                is not { } stay
            )
            {
                continue;
            }

            if (spans.Count > 0 && spans[^1].Node == stay.Node && spans[^1].Until.AddDays(1) == day)
            {
                spans[^1] = spans[^1] with { Until = until };
            }
            else
            {
                spans.Add(new MonthSpan(day, until, stay.Node));
            }
        }

        return spans;
    }

    /// <summary>
    /// The centre, and the county's committee above the node; where there are no counties, the nearest committee.
    /// </summary>
    public static (string Centre, string Office) Addressees(string node, IReadOnlyDictionary<string, MonthNode> nodes)
    {
        var line = nodes[node].Path.Split('/', StringSplitOptions.RemoveEmptyEntries);
        var committees = line.Reverse()
            .Select(nodes.GetValueOrDefault)
            .Where(static it => it is { Kind: NodeKind.Committee, Dissolved: false })
            .ToList();
        return (
            line[0],
            (committees.Find(static it => it!.Region is not null) ?? committees.FirstOrDefault())?.Id ?? line[0]
        );
    }
}
