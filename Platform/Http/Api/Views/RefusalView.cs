namespace Platform.Http;

/// <summary>A refusal on the wire; <paramref name="Fields"/> names the fields where several are wrong.</summary>
/// <param name="FaultId">Where a fault in the hub is the cause: the id that finds it in the log.</param>
/// <param name="Outside">Nobody in Hub can decide. The same request gets through with the decision of the level above.</param>
public sealed record RefusalView(
    string Rule,
    string Zh,
    string En,
    IReadOnlyDictionary<string, RuleView>? Fields = null,
    string? FaultId = null,
    FieldValues? Stored = null,
    bool? Outside = null
)
{
    public static RefusalView From(Refusal refusal, IReadOnlyDictionary<string, Refusal>? fields = null) =>
        new(
            refusal.Rule,
            refusal.GoesOutside
                ? "这件事与你本人有关，系统里又没有别人能办。请报上级党组织，再登记上级的决定。"
                : refusal.Zh,
            refusal.GoesOutside
                ? "This concerns you, and nobody else in Hub can decide it. Ask the level above, and then record its decision."
                : refusal.En,
            fields?.ToDictionary(static f => f.Key, static f => RuleView.From(f.Value), StringComparer.Ordinal),
            refusal.FaultId,
            refusal.Stored,
            refusal.GoesOutside ? true : null
        );
}

/// <summary>A rule with both its sentences.</summary>
public sealed record RuleView(string Rule, string Zh, string En)
{
    public static RuleView From(Refusal refusal) => new(refusal.Rule, refusal.Zh, refusal.En);
}
