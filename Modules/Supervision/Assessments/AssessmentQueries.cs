using System.Text.Json;
using Platform.Storage.Queries;

namespace Modules.Supervision;

/// <summary>An organisation's assessment in one half-year: frozen once it is confirmed, until then as the facts stand.</summary>
/// <param name="Stars">What it holds now; 0 before its first assessment.</param>
/// <param name="Earned">The stars that this score is worth.</param>
/// <param name="Rises">Confirming it would give more stars.</param>
/// <param name="ProposesAudit">The confirmed score was worth fewer stars than it held, and nobody has announced or declined an audit yet.</param>
internal sealed record Assessed(
    string Node,
    string Name,
    int Stars,
    Score Score,
    int? Earned,
    bool Rises,
    bool ProposesAudit,
    string? ConfirmedBy,
    DateTimeOffset? ConfirmedAt,
    int OpenFindings
);

/// <summary>A score by the criteria of an office on the sector line. It gives no stars.</summary>
internal sealed record SectorScore(string Sector, string SectorName, string Node, string Name, Score Score);

/// <summary>A node's own assessment, and those that it gives, by name and never by score.</summary>
/// <param name="Total">How many it assesses; <paramref name="Below"/> is one page of them.</param>
/// <param name="Waiting">How many of them the reader can confirm now, and how many of those rise.</param>
internal sealed record AssessmentView(
    string Node,
    string Name,
    string? Parent,
    string Period,
    DateTimeOffset AsOf,
    DateTimeOffset ConfirmBy,
    Assessed? Own,
    bool MayJudge,
    bool MayAudit,
    SectorScore[] Sectors,
    Assessed[] Below,
    int Total,
    int Waiting,
    int Rising
)
{
    /// <summary>What was corrected or taken back.</summary>
    public Amendment[] Amendments { get; init; } = [];

    /// <summary>The reader can take back the confirmation of <see cref="Own"/>.</summary>
    public bool MayReopen { get; init; }
}

/// <summary>The scores that an office on the sector line gives.</summary>
internal sealed record SectorView(string Period, DateTimeOffset AsOf, bool MayJudge, int Total, SectorScore[] Scores);

/// <summary>An organisation with its stars, and its assessment if that is confirmed.</summary>
/// <param name="LostAt">When it last lost a star.</param>
[method: ExplicitConstructor]
internal sealed record AssessedRow(
    string Id,
    string Name,
    string Path,
    DateTimeOffset CreatedAt,
    int Stars,
    long StarVersion,
    DateTimeOffset? LostAt,
    string? Body,
    bool ProposesAudit,
    string? ConfirmedBy,
    DateTimeOffset? ConfirmedAt,
    int OpenFindings
);

[PartOf(OptionalPart.Assessment)]
internal sealed class AssessmentQueries(
    HubDatabase database,
    Oversight oversight,
    NodeArchive archive,
    Schemes schemes,
    Scoring scoring,
    Amendments amendments,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, IWorklistSource
{
    private const int ConfirmDays = 45;

    /// <param name="request">
    /// By default the last half-year while it waits or is confirmed, else the one that runs.
    /// </param>
    public async Task<AssessmentView?> Read(
        Actor actor,
        string id,
        Period? request,
        int from,
        CancellationToken cancellation = default
    )
    {
        if (
            await archive.Open(actor, id, cancellation) is not var (node, reader)
            || !Oversight.Reads(reader, node.Path)
        )
        {
            return null;
        }

        var last = schemes.Running.Previous;
        var period = request
            ?? (
                await database.First<long>($"select created_at from node where id = {id}", cancellation)
                <= last.Begins(calendar).Ms()
                    ? last
                    : schemes.Running
            );
        var rows = await Rows(id, period, cancellation);
        var (asOf, all) = await Assess(node, rows, period, exact: false, cancellation);
        var (own, below) = (all.FirstOrDefault(it => it.Node == id), all.Where(it => it.Node != id).ToArray());
        var waiting =
            period == last && Rights.AuthorizePersonnel(actor, node.Path) is null
                ? below.Where(static it => it.ConfirmedAt is null).ToArray()
                : [];
        var isAbove = own is not null && node.EndedAt is null && Rights.AuthorizeSuperior(actor, node.Path) is null;
        return new AssessmentView(
            id,
            node.Name,
            node.Parent is { } parent && await oversight.Open(actor, parent) is not null ? parent : null,
            period.Id,
            asOf,
            ConfirmBy(period),
            own,
            isAbove && own!.ConfirmedAt is null && IsOpen(period) && actor.Offices.All(it => it.Node != id),
            isAbove,
            await Sectors(node, period, cancellation),
            [.. below.Skip(from).Take(Paging.Default)],
            below.Length,
            waiting.Length,
            waiting.Count(static it => it.Rises)
        )
        {
            Amendments = await amendments.GetAll(AssessmentReopening.Subject(id, period)),
            MayReopen =
                isAbove
                && own!.ConfirmedAt is not null
                && period == last
                && AssessmentReopening.Validate(actor, node) is null,
        };
    }

    public async Task<SectorView?> ReadSector(
        Actor actor,
        string sector,
        Period? request,
        int from,
        CancellationToken cancellation = default
    )
    {
        if (await oversight.Open(actor, sector) is not { } office)
        {
            return null;
        }

        var period = request ?? schemes.Running;
        var scheme = await schemes.Find(sector, period);
        var named = scheme is null ? [] : await Named(sector, scheme);
        var scores = new List<SectorScore>();
        foreach (var node in named.Skip(from).Take(Paging.Default))
        {
            scores.Add(await Score(office.Id, office.Name, node, scheme!, period, cancellation));
        }

        return new SectorView(
            period.Id,
            clock.Now(),
            IsOpen(period) && OfficerScope.NodesOf(actor).Contains(sector),
            named.Count,
            [.. scores]
        );
    }

    /// <summary>The last half-year to confirm, and the audits that lower scores propose.</summary>
    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var last = schemes.Running.Previous;
        var items = new List<WorkItem>();
        foreach (var office in OfficerScope.NodesOf(officer))
        {
            var rows = await database.Query<(string Id, string Name, long? ConfirmedAt)>(
                $"""
                select n.id, n.name, a.confirmed_at from node n left join assessment a on a.node = n.id
                    and a.period = {last.Id}
                where n.id in ({OfficerScope.Near([office])}) and n.id <> {office} and {Oversight.IsAssessed}
                    and n.created_at <= {last.Begins(calendar)}
                    and (a.node is null or a.proposes_audit = 1)
                order by n.name, n.id
                """,
                cancellation
            );
            if (rows.Any(static it => it.ConfirmedAt is null))
            {
                items.Add(
                    new WorkItem(
                        WorkItemKind.Assessment,
                        office,
                        (await oversight.Node(office))?.Name,
                        last.Ends(calendar),
                        ConfirmBy(last)
                    )
                );
            }

            items.AddRange(
                rows.Where(static it => it.ConfirmedAt is not null)
                    .Select(static it => new WorkItem(
                        WorkItemKind.AuditProposal,
                        it.Id,
                        it.Name,
                        it.ConfirmedAt!.Value.Moment(),
                        null
                    ))
            );
        }

        return items;
    }

    /// <summary>Judgements are taken while the half-year runs, and in the one after it.</summary>
    internal bool IsOpen(Period period) => period == schemes.Running || period == schemes.Running.Previous;

    /// <summary>
    /// The node and those that it assesses. A half-year that is over counts only for who was there all through it.
    /// </summary>
    internal async Task<AssessedRow[]> Rows(string node, Period period, CancellationToken cancellation = default) =>
        [
            .. (
                await database.Query<AssessedRow>(
                    $"""
                    select n.id, n.name, n.path, n.created_at, {StarQueries.OfNode} as stars,
                        coalesce((select max(s.version) from star s where s.node = n.id), 0) as star_version,
                        (select max(s.at) from star s where s.node = n.id and s.finding is not null) as lost_at,
                        a.body, coalesce(a.proposes_audit, 0) as proposes_audit, m.name as confirmed_by, a.confirmed_at,
                        (select count(*) from finding f where f.node = n.id and f.closed_at is null) as open_findings
                    from node n left join assessment a on a.node = n.id and a.period = {period.Id}
                        left join member m on m.id = a.confirmed_by
                    where n.id in ({OfficerScope.Near([node])}) and {Oversight.IsAssessed} order by n.name, n.id
                    """,
                    cancellation
                )
            ).Where(it => period == schemes.Running || it.Body is not null || it.CreatedAt <= period.Begins(calendar)),
        ];

    internal async Task<(DateTimeOffset AsOf, Assessed[] All)> Assess(
        NodeRow above,
        AssessedRow[] rows,
        Period period,
        bool exact,
        CancellationToken cancellation = default
    )
    {
        var scheme = (await schemes.Find(Schemes.Territorial, period))!;
        var (asOf, live) = await scoring.Get(
            [.. rows.Where(static it => it.Body is null).Select(static it => (it.Id, it.Path))],
            above.Path,
            scheme,
            Schemes.Territorial,
            period,
            exact,
            cancellation
        );
        return (asOf, Array.ConvertAll(rows, it =>
            {
                var score = it.Body is null ? live[it.Id] : JsonSerializer.Deserialize<Score>(it.Body)!;
                int? earned = score.Tenths is { } tenths ? scheme.StarsFor(tenths) : null;
                // A star that was taken since is not given back by a half-year that was over before.
                var rises =
                    it.Body is null
                    && period == schemes.Running.Previous
                    && earned > it.Stars
                    && !(it.LostAt >= period.Ends(calendar));
                return new Assessed(
                    it.Id,
                    it.Name,
                    it.Stars,
                    score,
                    earned,
                    rises,
                    it.ProposesAudit,
                    it.ConfirmedBy,
                    it.ConfirmedAt,
                    it.OpenFindings
                );
            }));
    }

    /// <summary>Those that a version names and that are still on the office's line.</summary>
    internal Task<IReadOnlyList<NodeRow>> Named(string sector, Scheme scheme) =>
        database.Query<NodeRow>(
            $"""
            select n.id, n.parent, n.kind, n.name, n.path {Schemes.Attached(sector)}
                and n.id in (select node from assessment_named where sector = {sector} and version = {scheme.Version})
            order by n.name, n.id
            """
        );

    private DateTimeOffset ConfirmBy(Period period) => period.Ends(calendar).AddDays(ConfirmDays);

    private async Task<SectorScore[]> Sectors(NodeRow node, Period period, CancellationToken cancellation)
    {
        var scores = new List<SectorScore>();
        foreach (
            var (sector, name, version) in await database.Query<(string, string, long)>(
                $"""
                select a.sector, n.name, a.version from assessment_named a join node n on n.id = a.sector
                    where a.node = {node.Id} and n.dissolved_at is null order by n.name, n.id
                """,
                cancellation
            )
        )
        {
            if (await schemes.Find(sector, period) is { } scheme && scheme.Version == version)
            {
                scores.Add(await Score(sector, name, node, scheme, period, cancellation));
            }
        }

        return [.. scores];
    }

    private async Task<SectorScore> Score(
        string sector,
        string name,
        NodeRow node,
        Scheme scheme,
        Period period,
        CancellationToken cancellation
    ) =>
        new(
            sector,
            name,
            node.Id,
            node.Name,
            (
                await scoring.Get([(node.Id, node.Path)], node.Path, scheme, sector, period, cancellation: cancellation)
            ).Scores[node.Id]
        );
}
