namespace Platform.Core;

/// <summary>
/// Who asks: everything the rights function needs to know of a person, read from the database, never from the client.
/// </summary>
/// <param name="Member">Internal member id (<c>m-…</c>), never the registration number.</param>
/// <param name="Node">The node whose roster holds the member. It may be a 党小组: see <see cref="Branch"/>.</param>
/// <param name="Path">Path of the node whose roster holds the member, such as <c>/b-1/b-7/</c>.</param>
[GenerateSerializer, Immutable, Alias("actor")]
public sealed record Actor(
    [property: Id(0)] string Member,
    [property: Id(1)] string Name,
    [property: Id(2)] Category Category,
    [property: Id(3)] Relation Relation,
    [property: Id(4)] string Node,
    [property: Id(5)] string Path,
    [property: Id(6)] Office[] Offices
)
{
    /// <summary>Where the member belongs beside the home roster.</summary>
    [Id(7)]
    public Membership[] Memberships { get; init; } = [];

    /// <summary>The roster that holds the member is a 党小组's.</summary>
    [Id(8)]
    public bool IsInGroup { get; init; }

    /// <summary>Where the member's relation is, and whose committee answers for them.</summary>
    public HomeBranch Branch => HomeBranch.From(Node, Path, IsInGroup);

    /// <summary>An officer who has left the company, and whom nobody has cleared since. The posts run on.</summary>
    [Id(9)]
    public bool IsPaused { get; init; }

    /// <summary>An officer has reset the account, and nobody else has confirmed its owner since.</summary>
    [Id(10)]
    public bool AwaitsConfirmation { get; init; }

    /// <summary>
    /// For somebody who keeps the root's files: the other holders of posts from the root down to their own branch. Null for
    /// everybody else, since a level of Hub stands above them.
    /// </summary>
    [Id(11)]
    public Actor[]? Colleagues { get; init; }

    /// <summary>The posts that open private matters. Every right to one is asked of these, not of all the offices.</summary>
    public Office[] TrustedOffices => IsPaused ? [] : Offices;

    /// <summary>Refuses what only the account's owner may do: entering a 生活会, casting a ballot, confirming a count.</summary>
    public Refusal? CheckOwner() => AwaitsConfirmation ? RightRefusals.ResetAccount : null;

    /// <summary>Whether both would be allowed the same.</summary>
    public bool HasRightsOf(Actor other) =>
        (Category, Relation, Path, IsInGroup) == (other.Category, other.Relation, other.Path, other.IsInGroup)
        && (IsPaused, AwaitsConfirmation) == (other.IsPaused, other.AwaitsConfirmation)
        && Offices.SequenceEqual(other.Offices)
        && Memberships.SequenceEqual(other.Memberships);
}

/// <summary>A membership that runs beside the home roster, never <see cref="MembershipKind.Home"/> itself.</summary>
[GenerateSerializer, Immutable, Alias("membership")]
public sealed record Membership(
    [property: Id(0)] MembershipKind Kind,
    [property: Id(1)] string Node,
    [property: Id(2)] string Path
)
{
    /// <summary>How the virtual branch or life group lets the member take part; other kinds have none of it.</summary>
    [Id(3)]
    public MembershipTerms Terms { get; init; }
}

/// <summary>How a virtual branch or life group lets a member take part.</summary>
[Flags]
public enum MembershipTerms
{
    None = 0,

    /// <summary>Any member may summon.</summary>
    MaySummon = 1,

    /// <summary>A text in force is not signed: sign it before the next session.</summary>
    MustSign = 2,

    /// <summary>Suspended by the officers in charge.</summary>
    Suspended = 4,
}

/// <summary>An officer's post: one role on one node. It reaches the node and everything below it.</summary>
[GenerateSerializer, Immutable, Alias("office")]
public sealed record Office([property: Id(0)] Role Role, [property: Id(1)] string Node, [property: Id(2)] string Path)
{
    /// <summary>When the term ends by itself; null: no end is on record.</summary>
    [Id(3)]
    public DateTimeOffset? Until { get; init; }

    /// <summary>
    /// Calls and chairs meetings that vote: named by the secretary, or a deputy where there is no secretary.
    /// </summary>
    [Id(4)]
    public bool StandsIn { get; init; }

    /// <summary>For the secretary of a 中心企业: the path of its grid.</summary>
    [Id(5)]
    public string? CentreOf { get; init; }
}

/// <summary>Officers' roles (features A8). The names are stored; never rename one.</summary>
public enum Role
{
    /// <summary>书记</summary>
    Secretary,

    /// <summary>副书记</summary>
    Deputy,

    /// <summary>组织委员</summary>
    Organisation,

    /// <summary>宣传委员</summary>
    Publicity,

    /// <summary>纪检委员</summary>
    Discipline,

    /// <summary>委员 without a portfolio.</summary>
    CommitteeMember,

    /// <summary>财务</summary>
    Finance,

    /// <summary>运营</summary>
    Operations,

    /// <summary>宣传官: writes and releases items, without a seat on the committee.</summary>
    Publicist,

    /// <summary>党小组组长</summary>
    GroupLeader,

    /// <summary>党建指导员: assigned to a branch that is not the person's own; attends and suggests there.</summary>
    Instructor,

    /// <summary>党务干事: keeps the roster and prepares meetings and records. Signs nothing and reads no private matter.</summary>
    Clerk,

    /// <summary>纪委书记: of a 党委, with all that a 纪检委员 may do.</summary>
    DisciplineSecretary,
}
