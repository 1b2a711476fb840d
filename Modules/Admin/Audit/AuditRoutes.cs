using Platform.Storage.Audit;

namespace Modules.Admin;

/// <summary>
/// The audit for officers of the level above, and for members what concerns them. Reading others' is on record too.
/// </summary>
[Tags("Data")]
[OpenToUnconfirmed]
internal sealed class AuditRoutes : IRoutes
{
    private const int MaxKind = 60;
    private const int MaxLooks = 50;
    private const string Withheld = "—";

    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/audit", Read).Shows(Shown.Roster | Shown.Office, AuditActions.Look);
        api.MapLazyGet("/me/looks", Looks).Shows(Shown.Roster | Shown.Office);
    }

    private static async Task<Answer<AuditPageView>> Read(
        Acting acting,
        IOrganisationStore organisation,
        NodeArchive archive,
        AuditQueries audit,
        NameRule rule,
        Showing showing,
        string? node = null,
        string? kind = null,
        long? from = null,
        long? to = null,
        string? before = null,
        CancellationToken cancellation = default
    )
    {
        string[] own =
        [
            .. DataRights
                .Audits(acting)
                .Select(static path => path.Split('/', StringSplitOptions.RemoveEmptyEntries)[^1]),
        ];
        if (own.Length == 0)
        {
            return RightRefusals.DataAudit;
        }

        if (
            kind is { Length: > MaxKind }
            || (from is { } first && !Moments.Is(first))
            || (to is { } last && !Moments.Is(last))
        )
        {
            return CommonRefusals.Invalid;
        }

        if (
            await archive.Open(acting, node is { Length: > 0 } ? node : own[0], cancellation) is not var (row, reader)
            || DataRights.AuthorizeAudit(reader, row.Path) is not null
        )
        {
            return CommonRefusals.NotFound;
        }

        var position = before is null ? null : await audit.PositionOf(acting, row.Path, before, cancellation);
        if (before is not null && position is null)
        {
            return CommonRefusals.Invalid;
        }

        showing.LogAccessTo([row.Id], kind);

        var entries = await audit.OfSubtreeAsync(acting, row.Path, kind ?? "", from, to, position, cancellation);
        var nodes = await audit.NodesAsync(own, cancellation);
        var names = await audit.NamesAsync(
            [.. entries.SelectMany(static e => Words(e.Detail)).Distinct()],
            row.Path,
            cancellation
        );
        // Who holds an office answers for what was done in it; anyone else is named where any list would name them.
        var people = await organisation.Actors(
            [
                .. entries
                    .SelectMany(static e => new[] { e.ActorId, e.SubjectId })
                    .Concat(names.Select(static n => n.Id))
                    .Where(static id => id.StartsWith("m-", StringComparison.Ordinal))
                    .Distinct(),
            ],
            cancellation
        );
        var hidden = await rule.Withheld(
            new ListReader(acting),
            people.Values.Where(static it => it.Offices.Length == 0).Select(static it => it.Member)
        );
        return new AuditPageView(
            row.Id,
            row.Name,
            nodes,
            [.. entries.Select(entry => WithholdNames(entry, hidden))],
            names
                .DistinctBy(static n => n.Id)
                .Where(n => !hidden.Contains(n.Id))
                .ToDictionary(static n => n.Id, static n => n.Name),
            entries.Count == AuditQueries.Page ? await audit.MarkOf(acting, row.Path, entries[^1], cancellation) : null
        );
    }

    private static async Task<Answer<AccessLogView>> Looks(
        HttpContext context,
        AuditQueries audit,
        long? before = null,
        CancellationToken cancellation = default
    )
    {
        var looks = await audit.LooksAtAsync(context.User.Member(), before, MaxLooks, cancellation);
        return new AccessLogView(looks, looks.Count == MaxLooks ? looks[^1].Id : null);
    }

    // Of members whom the reader may not see by name neither name nor id is told.
    private static AuditEntry WithholdNames(AuditEntry entry, HashSet<string> hidden) =>
        entry with
        {
            Actor = hidden.Contains(entry.ActorId) || IsAboutMoney(entry) ? Withheld : entry.Actor,
            Place = IsAboutMoney(entry) ? "" : entry.Place,
            Subject = hidden.Contains(entry.SubjectId) ? Withheld : entry.Subject,
            Detail = string.Join(' ', entry.Detail.Split(' ').Where(word => !hidden.Contains(word))),
        };

    // The books and the member's notices name the officer. The audit has other readers.
    private static bool IsAboutMoney(AuditEntry entry) => entry.Action.Split('.')[0] is "dues" or "funds";

    private static string[] Words(string detail) => detail.Split([' ', ','], StringSplitOptions.RemoveEmptyEntries);
}

/// <summary>A page of the audit of one organisation and all below it, newest first.</summary>
/// <param name="Nodes">Organisations whose audit the reader may choose.</param>
/// <param name="Names">What the ids in the details stand for, as far as the reader may know.</param>
/// <param name="Next">Ask with it as <c>before</c> for the next page; absent on the last.</param>
internal sealed record AuditPageView(
    string Node,
    string NodeName,
    IReadOnlyList<AuditName> Nodes,
    AuditEntry[] Entries,
    Dictionary<string, string> Names,
    string? Next
);

/// <summary>Who looked at lists with the member on them, newest first.</summary>
internal sealed record AccessLogView(IReadOnlyList<AccessLogEntry> Looks, long? Next);
