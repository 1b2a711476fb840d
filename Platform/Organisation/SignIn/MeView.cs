namespace Platform.Organisation;

/// <summary>The signed-in member. The only answer anywhere that holds a registration number: the member's own.</summary>
/// <param name="MustChange">The session can do nothing until the member has set a new password or, with <paramref name="MustEnrol"/>, a second factor.</param>
public sealed record MeView(
    string Member,
    string Name,
    string Number,
    Category Category,
    Relation Relation,
    string Node,
    IReadOnlyList<TreeStep> NodePath,
    bool MustChange,
    bool MustEnrol,
    OfficeView[] Offices,
    RightView[] Rights,
    PointTotals Points,
    string Locale,
    bool Operator
)
{
    /// <summary>The member's branch. <c>node</c> is the same, or a 党小组 of it.</summary>
    public string Branch { get; init; } = "";

    /// <summary>True for an officer who has left the company and reads no private matters for now.</summary>
    public bool? Paused { get; init; }

    /// <summary>True for an account that an officer has reset, until somebody else confirms its owner.</summary>
    public bool? AwaitsConfirmation { get; init; }

    /// <summary>The optional parts that are switched off.</summary>
    public OptionalPart[] Off { get; init; } = [];
}

/// <summary>A post that the member holds.</summary>
public sealed record OfficeView(Role Role, string Node, string NodeName, NodeKind Kind);

/// <summary>Whether the member has a right; where not, the rule that refuses with its sentences.</summary>
public sealed record RightView(Right Right, bool Allowed, string? Rule, string? Zh, string? En)
{
    /// <summary>Every right, asked for this place.</summary>
    public static RightView[] All(Belonging place) =>
        [
            .. Enum.GetValues<Right>()
                .Select(right =>
                    Rights.Authorize(place, right) is { } refusal
                        ? new RightView(right, false, refusal.Rule, refusal.Zh, refusal.En)
                        : new RightView(right, true, null, null, null)
                ),
        ];
}

/// <summary>One of the member's sign-in sessions.</summary>
public sealed record SessionView(
    string Id,
    string Device,
    DateTimeOffset OpenedAt,
    DateTimeOffset SeenAt,
    bool Current
);
