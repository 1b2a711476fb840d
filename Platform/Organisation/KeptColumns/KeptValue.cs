namespace Platform.Organisation;

/// <summary>What a further column of the office's roster says about a member. It decides nothing in the hub.</summary>
[method: ExplicitConstructor]
public sealed record KeptValue(string Heading, string Text)
{
    public const int MaxHeading = 50;
    public const int MaxText = 500;

    /// <summary>Before the heading in an export, so that an import keeps the column again and reads nothing else from it.</summary>
    public const string Mark = "附加信息";

    /// <summary>The first, with the texts and further headings of the second. It is the same list where nothing changes.</summary>
    public static IReadOnlyList<KeptValue> Merged(IReadOnlyList<KeptValue> values, IReadOnlyList<KeptValue> newer) =>
        newer.All(values.Contains)
            ? values
            :
            [
                .. values.Select(it => newer.FirstOrDefault(other => other.Heading == it.Heading) ?? it),
                .. newer.ExceptBy(values.Select(static it => it.Heading), static it => it.Heading),
            ];
}
