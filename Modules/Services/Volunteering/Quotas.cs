using Platform.Storage.Queries;

namespace Modules.Services;

/// <summary>一线 stints a year for the people of a node, and of those below it that have no quota of their own.</summary>
/// <param name="Year">From which it applies.</param>
[method: ExplicitConstructor]
internal sealed record VolunteerQuota(string Node, string Name, long Version, int Year, int Stints, string Source);

/// <summary>How long a stint has to be, for the whole hub.</summary>
[method: ExplicitConstructor]
internal sealed record StintPolicy(long Version, int Year, int Minutes, string Source);

/// <param name="Version">The last one that the officer has seen; 0 for none.</param>
internal sealed record SetQuota(
    string? RequestId,
    string? Node,
    long Version,
    int Year,
    int Stints,
    [Text(60)] string? Source
);

/// <param name="Version">The last one that the officer has seen; 0 for none.</param>
internal sealed record SetStintPolicy(
    string? RequestId,
    long Version,
    int Year,
    int Minutes,
    [Text(60)] string? Source
);

/// <param name="Quotas">Every version, of the nodes that the reader has a post at or above.</param>
/// <param name="Units">The first of those for which the reader can set one, among the names that were searched for.</param>
internal sealed record QuotasView(
    int Year,
    IReadOnlyList<VolunteerQuota> Quotas,
    StintPolicy Policy,
    IReadOnlyList<HostUnit> Units,
    bool SetsPolicy
);

/// <summary>
/// Keeps every version of the quotas and of a stint's least length, and works out what somebody owes.
/// </summary>
internal sealed class Quotas(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    private const int MaxStints = 24;
    private const int MinMinutes = 30;
    private const int MaxMinutes = 480;
    private static readonly StintPolicy Default = new(0, 0, 120, "");

    public async Task<StintPolicy> PolicyOf(int year) =>
        await database.First<StintPolicy>(
            $"select * from volunteer_policy where year <= {year} order by version desc limit 1"
        ) ?? Default;

    public async Task<QuotasView> View(Actor actor, string? word = null) =>
        new(
            calendar.DateOf(clock.Now()).Year,
            await database.Query<VolunteerQuota>(
                $"select q.*, n.name from volunteer_quota q join node n on n.id = q.node where n.dissolved_at is null and {Hosts.Organised(actor)} order by n.path, q.version"
            ),
            await PolicyOf(int.MaxValue),
            await Units(actor, word),
            Rights.AuthorizePolicy(actor) is null
        );

    /// <summary>
    /// The level above sets it. A quota changes from the next year; only where there is none yet may it begin with this
    /// one.
    /// </summary>
    public Task<Refusal?> Set(Actor actor, SetQuota request) =>
        commands.Run(actor.Member, request.RequestId, $"quota {request.Node} {request.Version}", async now =>
        {
            if (
                await organisation.Node(request.Node ?? "", default) is not { Kind: not NodeKind.Group } node
                || (
                    Rights.IsRoot(node.Path)
                        ? Rights.AuthorizePersonnel(actor, node.Path)
                        : Rights.AuthorizeSuperior(actor, node.Path)
                )
                    is not null
            )
            {
                return CommonRefusals.NotFound;
            }

            var year = calendar.DateOf(now).Year;
            var first = QuotaOf(node.Path, await InForce(year)) is null ? year : year + 1;
            return request.Stints is < 0 or > MaxStints || Texts.Required(() => request.Source) is not { } source
                    ? StintRefusals.QuotaFigures
                : request.Year < first || request.Year > year + 1 ? StintRefusals.QuotaYear
                : request.Version
                != await database.First<long>($"select count(*) from volunteer_quota where node = {node.Id}")
                    ? StintRefusals.QuotaChanged
                : new Changes()
                    .Audit(VolunteeringActions.Quota, node.Id)
                    .Must(
                        $"""
                        insert into volunteer_quota (node, version, year, stints, source)
                        values ({node.Id}, {request.Version + 1}, {request.Year}, {request.Stints}, {source})
                        """
                    );
        });

    public Task<Refusal?> Set(Actor actor, SetStintPolicy request) =>
        commands.Run(actor.Member, request.RequestId, $"stint-policy {request.Version}", async now =>
            Rights.AuthorizePolicy(actor) is { } refusal ? refusal
            : request.Minutes is < MinMinutes or > MaxMinutes || Texts.Required(() => request.Source) is not { } source
                ? StintRefusals.QuotaFigures
            : request.Year != calendar.DateOf(now).Year + 1 ? StintRefusals.QuotaYear
            : request.Version != (await PolicyOf(int.MaxValue)).Version ? StintRefusals.QuotaChanged
            : new Changes()
                .Audit(VolunteeringActions.Policy, actor.Offices.First(static it => Rights.IsRoot(it.Path)).Node)
                .Must(
                    $"insert into volunteer_policy (version, year, minutes, source) values ({request.Version + 1}, {request.Year}, {request.Minutes}, {source})"
                )
        );

    /// <summary>
    /// ⌊quota × months ÷ 12⌋ for each of the people, with the months that count. A month belongs to the branch where the person is at
    /// the end of its first day; those to come belong to the present one.
    /// </summary>
    internal async Task<Dictionary<string, (int Stints, int Months)>> Owed(string[] members, int year)
    {
        var quotas = await InForce(year);
        var homes = await database.Query<(string Member, string Path, long Since, long? Until)>(
            $"""
            select s.member, n.path, s.since, s.until from membership s join node n on n.id = s.node
                where s.member in {members} and s.kind = {MembershipKind.Home}
            """
        );
        long[] ends =
        [
            .. Enumerable
                .Range(1, 12)
                .Select(month => calendar.At(new DateOnly(year, month, 2), TimeOnly.MinValue).Ms()),
        ];
        var months = homes
            .SelectMany(home =>
                ends.Where(end => home.Since < end && !(home.Until < end))
                    .Select(_ => (home.Member, Quota: QuotaOf(home.Path, quotas) ?? 0))
            )
            .ToLookup(static it => it.Member, static it => it.Quota);
        return members.ToDictionary(
            static it => it,
            it => (months[it].Sum() / 12, months[it].Count(static quota => quota > 0))
        );
    }

    /// <summary>A group has its branch's quota, else a branch could set its own by way of its groups.</summary>
    private Task<IReadOnlyList<HostUnit>> Units(Actor actor, string? word)
    {
        string[] posts =
        [
            .. actor
                .Offices.Where(it => Rights.AuthorizePersonnel(actor, it.Path) is null)
                .Select(static it => it.Node),
        ];
        return database.Query<HostUnit>(
            $"""
            select n.id, n.name from node n
            where n.dissolved_at is null and n.kind <> 'Group'
                and lower(n.name) like {Like.Holding(PlainText.Clean(word))} escape '!' and exists (
                select 1 from node above where above.id in {posts}
                    and substr(n.path, 1, length(above.path)) = above.path and (n.id <> above.id or n.parent is null))
            order by length(n.path), n.name, n.id limit {Hosts.Found}
            """
        );
    }

    private async Task<Dictionary<string, int>> InForce(int year) =>
        (
            await database.Query<(string Node, int Stints)>(
                $"select node, stints from volunteer_quota where year <= {year} order by year desc, version desc"
            )
        )
            .DistinctBy(static it => it.Node)
            .ToDictionary(static it => it.Node, static it => it.Stints);

    private static int? QuotaOf(string path, Dictionary<string, int> quotas) =>
        path.Split('/').LastOrDefault(quotas.ContainsKey) is { } node ? quotas[node] : null;
}
