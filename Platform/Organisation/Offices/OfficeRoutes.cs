using Platform.Http;

namespace Platform.Organisation;

/// <summary>Posts: who holds what, appointing and ending, terms that end soon.</summary>
[Tags("Offices")]
[OpenToUnconfirmed]
public sealed class OfficeRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/nodes/{id}/offices", Read).Shows(Shown.Office);
        api.MapLazyPost(
            "/nodes/{id}/offices",
            async (string id, Appoint request, Acting acting, OfficeService offices) =>
                Answers.Done(await offices.Appoint(acting, id, request))
        );
        api.MapLazyPost(
            "/nodes/{id}/offices/end",
            async (string id, EndOffice request, Acting acting, OfficeService offices) =>
                Answers.Done(await offices.End(acting, id, request))
        );
        api.MapLazyPost(
            "/nodes/{id}/offices/term",
            async (string id, CorrectTerm request, Acting acting, TermCorrections terms) =>
                Answers.Done(await terms.Correct(acting, id, request))
        );
        api.MapLazyGet("/offices/due", Due).Shows(Shown.Office);
        api.MapLazyGet("/desk/nodes", Nodes);
    }

    private static async Task<Answer<OfficesView>> Read(
        string id,
        Acting acting,
        NodeAccess access,
        Amendments amendments,
        OfficeService offices,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        if (await access.OpenOnRecordAsync(id, acting, cancellation) is not { } place)
        {
            return Answers.Refused(CommonRefusals.NotFound);
        }

        var now = clock.Now();
        Role[] may =
        [
            .. Enum.GetValues<Role>()
                .Where(role =>
                    place.Node.EndedAt is null
                    && OfficeRules.Has(place.Node.Kind, role)
                    && Rights.AuthorizeAppoint(place.Actor, role, place.Node.Kind, place.Node.Path) is null
                ),
        ];
        var files = Rights.AuthorizePersonnel(place.Actor, place.Node.Path) is null;
        var reach = OfficeRules.Reach(place.Actor, place.Node.Path);
        return Answers.Ok(
            new OfficesView(
                id,
                place.Node.Name,
                place.Node.Kind,
                may,
                Array.FindAll(may, role => Rights.IsElected(role, place.Node.Kind)),
                [
                    .. (await offices.Running(id, now, cancellation)).Select(line =>
                        files ? line : line with { Reason = null }
                    ),
                ],
                files ? await offices.Past(id, now, cancellation) : [],
                reach == place.Node.Path ? null : reach.Split('/')[^2]
            )
            {
                Amendments = files ? await amendments.GetAll(TermCorrections.Subject(id)) : null,
            }
        );
    }

    private static async Task<Answer<DueOfficesView>> Due(
        Acting acting,
        OfficeService offices,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        if (OfficerScope.PathsOf(acting) is not { Length: > 0 } paths)
        {
            return Answers.Refused(RightRefusals.PersonnelOnly);
        }

        var lines = await OfficerScope.Read(paths, path => offices.Due(path, clock.Now(), cancellation));
        return Answers.Ok(new DueOfficesView([.. lines.OrderBy(static line => line.Until)]));
    }

    /// <summary>The nodes whose roster the caller keeps: those of the offices, and those directly below.</summary>
    private static async Task<Answer<DeskNodeView[]>> Nodes(
        Acting acting,
        NodeQueries pages,
        CancellationToken cancellation
    ) =>
        OfficerScope.NodesOf(acting, DataRights.AuthorizeRolls) is { Length: > 0 } nodes
            ? Answers.Ok<DeskNodeView[]>([
                .. (await pages.WithBelow(nodes, cancellation))
                    .OrderBy(n => nodes.Contains(n.Id) ? "" : UnitOrder.KeyOf(n.Name), StringComparer.Ordinal)
                    .Select(static n => new DeskNodeView(n.Id, n.Name, n.Kind)),
            ])
            : Answers.Refused(RightRefusals.PersonnelOnly);
}

/// <summary>The posts of a node. <paramref name="May"/>: roles to which the caller may appoint here.</summary>
/// <param name="NeedReason">Those of them that are normally elected.</param>
/// <param name="Past">The last posts that are over; only for who keeps the node's files.</param>
/// <param name="SendsFrom">The node above from whose whole subtree the caller may send somebody in.</param>
public sealed record OfficesView(
    string Node,
    string Name,
    NodeKind Kind,
    Role[] May,
    Role[] NeedReason,
    IReadOnlyList<OfficeLine> Running,
    IReadOnlyList<OfficeLine> Past,
    string? SendsFrom
)
{
    /// <summary>Corrected terms; only for who keeps the node's files.</summary>
    public Amendment[]? Amendments { get; init; }
}

/// <summary>Terms that end within 90 days, the first first.</summary>
public sealed record DueOfficesView(OfficeLine[] Lines);

/// <summary>A node whose files the caller keeps.</summary>
public sealed record DeskNodeView(string Id, string Name, NodeKind Kind);
