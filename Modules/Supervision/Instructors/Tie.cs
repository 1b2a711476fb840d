using System.Text.Json.Serialization;

namespace Modules.Supervision;

/// <summary>By virtue of which post somebody looks after an enterprise. The names are stored; never rename one.</summary>
internal enum TieKind
{
    Instructor,
    Committee,
}

/// <summary>Ties an enterprise to the holder of a post on <paramref name="Node"/>. Ties of that kind whose post has ended are handed on by it.</summary>
internal sealed record TieEnterprise(string? RequestId, string? Member, TieKind? Kind, string? Node);

internal sealed record EndTie(string? RequestId);

/// <summary>The sender visited the enterprise today. With <paramref name="Withdraw"/>: the tick was a mistake.</summary>
internal sealed record RecordVisit(string? RequestId, [Optional] DateOnly? Withdraw);

/// <summary>An enterprise and who looks after it.</summary>
/// <param name="Node">Of the post; <paramref name="Held"/>: the post still runs.</param>
/// <param name="LastVisit">By anybody; <paramref name="OwnVisit"/>: by this person.</param>
[method: ExplicitConstructor]
internal sealed record Tie(
    string Id,
    string Enterprise,
    string EnterpriseName,
    UnitKind UnitKind,
    bool Large,
    [property: JsonIgnore] string EnterprisePath,
    string Member,
    string Name,
    TieKind Kind,
    string Node,
    [property: JsonIgnore] string Path,
    DateTimeOffset Since,
    bool Held,
    DateOnly? LastVisit,
    DateOnly? OwnVisit,
    [property: JsonIgnore] DateTimeOffset? PostEndedAt
);

/// <summary>The holder of a post who can look after enterprises, with how many they have by all their posts.</summary>
/// <param name="Visited">In the running period.</param>
[method: ExplicitConstructor]
internal sealed record TieHolder(
    string Member,
    string Name,
    TieKind Kind,
    string Node,
    string NodeName,
    [property: JsonIgnore] string Path,
    int Enterprises,
    int Visited,
    int Large,
    int Social
)
{
    /// <summary>Has more enterprises than the policy wants.</summary>
    public bool Overloaded { get; init; }

    /// <summary>The ties to 规模以上 enterprises, and <see cref="MissingSocial"/> those to 社会组织, that a committee member still lacks.</summary>
    public int MissingLarge { get; init; }

    public int MissingSocial { get; init; }
}

/// <summary>A tie whose post has ended, and those nearby who have the fewest.</summary>
internal sealed record Handover(Tie Tie, TieHolder[] OfferedTo);

/// <summary>Parts of statements about a tie <c>t</c> and a post <c>o</c>.</summary>
internal static class TieSql
{
    public static readonly string[] Roles =
    [
        .. Rights.CommitteeRoles.Append(Role.Instructor).Select(static role => role.ToString()),
    ];

    public static Sql KindOfPost => $"case when o.role = 'Instructor' then 'Instructor' else 'Committee' end";

    public static Sql Post(DateTimeOffset at) => $"o.role in {Roles} and (o.until is null or o.until > {at})";

    /// <summary>
    /// A post carries the tie at that moment or later. So an election that confirms its holder changes nothing.
    /// </summary>
    public static Sql Held(DateTimeOffset at) =>
        $"exists (select 1 from office o where o.member = t.member and o.node = t.node and {Post(at)} and {KindOfPost} = t.kind)";

    public static TieKind? KindOf(Role role) =>
        role == Role.Instructor ? TieKind.Instructor
        : Rights.CommitteeRoles.Contains(role) ? TieKind.Committee
        : null;
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
internal static class InstructorActions
{
    public const string Look = "instructor.look";
    public const string Tie = "instructor.tie";
    public const string Untie = "instructor.untie";
    public const string Unvisit = "instructor.unvisit";
    public const string Visit = "instructor.visit";
    public const string Worker = "instructor.worker";
    public const string WorkerEnd = "instructor.worker-end";
}
