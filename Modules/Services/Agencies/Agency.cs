namespace Modules.Services;

/// <summary>The names are stored; never rename one.</summary>
internal enum AgencyKind
{
    /// <summary>A body outside the organisation, such as 公安 or 物业.</summary>
    Agency,

    /// <summary>A desk of the organisation's own, such as 就业.</summary>
    Desk,

    /// <summary>The organisation itself, with what it offers to attached units: a speaker, a lesson, a room.</summary>
    Unit,
}

/// <summary>An entry of the directory.</summary>
/// <param name="MayKeep">The reader can change it.</param>
/// <param name="Units">Of an organisation's offers: the attached units for which the reader can order them.</param>
internal sealed record AgencyView(
    string Id,
    string Node,
    string NodeName,
    AgencyKind Kind,
    string Name,
    bool MayKeep,
    AgencyUnit[] Units,
    OfferedService[] Services,
    AgencyContact[] Contacts
);

/// <param name="UsualDays">Working days.</param>
/// <param name="Partners">Further agencies that have to agree.</param>
/// <param name="AskedBy">How many people have asked for it lately, where they are enough to be pooled.</param>
internal sealed record OfferedService(
    string Id,
    string Name,
    string[] Papers,
    int UsualDays,
    string[] Partners,
    int? AskedBy
);

/// <param name="LinkedAt">Since when their personal link works. Only for those who keep the directory.</param>
internal sealed record AgencyContact(string Id, string Name, string Phone, DateTimeOffset? LinkedAt)
{
    /// <summary>When that link ends.</summary>
    public DateTimeOffset? LinkUntil { get; init; }
}

[method: ExplicitConstructor]
internal sealed record AgencyUnit(string Id, string Name);

/// <param name="Agencies">In the directory's order, the nearest committee's first.</param>
/// <param name="Keeps">The organisations whose directory the reader keeps.</param>
internal sealed record AgenciesView(AgencyView[] Agencies, AgencyUnit[] Keeps);

/// <summary>The audit's names for what is done here. They are stored: never rename one.</summary>
internal static class AgencyActions
{
    public const string Change = "agency.change";
    public const string Link = "agency.link";
    public const string Unlink = "agency.unlink";
    public const string Use = "agency.use";
    public const string Pool = "agency.pool";
}
