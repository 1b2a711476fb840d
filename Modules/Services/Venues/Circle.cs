using Platform.Storage.Queries;

namespace Modules.Services;

/// <summary>How far the 15-minute circle reaches, for the whole hub.</summary>
/// <param name="Day">From which it applies.</param>
[method: ExplicitConstructor]
internal sealed record CirclePolicy(long Version, DateOnly Day, int Metres, string Source);

/// <param name="Version">The last one that the officer has seen; 0 for none.</param>
internal sealed record SetCirclePolicy(string? RequestId, long Version, int Metres, [Text(60)] string? Source);

internal sealed record SetRegisteredPlace(
    string? RequestId,
    [Text(60)] string? Address,
    Coordinates? Position,
    FieldValues? Was = null
) : IEdit;

/// <param name="Position">Null: its registered place is not known.</param>
/// <param name="Nearest">Of the venues that are open.</param>
internal sealed record CircleUnit(
    string Id,
    string Name,
    long Members,
    string? Address,
    Coordinates? Position,
    NearVenue? Nearest,
    bool IsOutside
);

/// <param name="Inside">Members, as <paramref name="Outside"/> and <paramref name="Unknown"/>.</param>
/// <param name="Units">Those outside first, then those without a place, and in the order of the tree.</param>
/// <param name="Policies">Every version, also one that has yet to begin.</param>
internal sealed record CircleView(
    int Metres,
    long Inside,
    long Outside,
    long Unknown,
    CircleUnit[] Units,
    IReadOnlyList<CirclePolicy> Policies,
    bool SetsPolicy
);

/// <summary>十五分钟党群服务圈: who has no venue within a walk of the place where their branch is registered.</summary>
internal sealed class Circle(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    VenueQueries venues,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    private const int UsualMetres = 1_000;
    private const int MinMetres = 100;
    private const int MaxMetres = 10_000;

    /// <param name="word">Narrows the list by name. The figures stay those of the whole node.</param>
    public async Task<CircleView?> View(Actor actor, string node, string? word)
    {
        if (await organisation.Node(node, default) is not { } top || !Hosts.Organises(actor, top.Path))
        {
            return null;
        }

        var (now, policies) = (clock.Now(), await Policies());
        var metres = policies.LastOrDefault(it => it.Day <= calendar.DateOf(now))?.Metres ?? UsualMetres;
        VenueRow[] open = [.. (await venues.Around(top.Path)).Where(it => !it.IsClosedAt(now))];
        var rows = await database.Query<(
            string Id,
            string Name,
            long Members,
            string? Address,
            long? Latitude,
            long? Longitude
        )>(
            $"""
            select u.id, u.name, c.members, p.address, p.latitude, p.longitude
            from (
                select case when n.kind = 'Group' then n.parent else n.id end as unit, count(*) as members from node n
                    join member m on m.node = n.id
                where n.path >= {top.Path} and n.path < {Paths.End(top.Path)}
                and m.category in ('Full', 'Probationary', 'Disciplined') group by 1) c
            join node u on u.id = c.unit left join registered_place p on p.node = u.id order by u.path
            """
        );
        CircleUnit[] units =
        [
            .. rows.Select(it =>
                Unit(
                    it.Id,
                    it.Name,
                    it.Members,
                    it.Address,
                    it.Address is null ? null : Position.OfStored(it.Latitude!.Value, it.Longitude!.Value)
                )
            ),
        ];
        return new CircleView(
            metres,
            Members(static it => it.Position is not null && !it.IsOutside),
            Members(static it => it.IsOutside),
            Members(static it => it.Position is null),
            [
                .. units
                    .Where(it => it.Name.Contains(word ?? "", StringComparison.OrdinalIgnoreCase))
                    .OrderBy(static it =>
                        it.IsOutside ? 0
                        : it.Position is null ? 1
                        : 2
                    )
                    .Take(Paging.Max),
            ],
            policies,
            Rights.AuthorizePolicy(actor) is null
        );

        long Members(Func<CircleUnit, bool> which) => units.Where(which).Sum(static it => it.Members);

        CircleUnit Unit(string id, string name, long members, string? address, Position? place)
        {
            var nearest = place is null ? null : VenueQueries.Nearest(place.Value, open);
            return new CircleUnit(
                id,
                name,
                members,
                address,
                place is { } at ? new Coordinates(CoordinateSystem.Wgs84, at.Latitude, at.Longitude) : null,
                nearest,
                place is not null && !(nearest?.Metres <= metres)
            );
        }
    }

    public Task<Refusal?> Set(Actor actor, string node, SetRegisteredPlace request) =>
        commands.Run(actor.Member, request.RequestId, $"registered place {node}", async _ =>
        {
            if (await organisation.Node(node, default) is not { } unit || !Hosts.Organises(actor, unit.Path))
            {
                return CommonRefusals.NotFound;
            }

            var (known, latitude, longitude) = await database.First<(string?, long, long)>(
                $"select address, latitude, longitude from registered_place where node = {node}"
            );
            var place = Position.OfStored(latitude, longitude);
            var position = known is null
                ? null
                : new Coordinates(CoordinateSystem.Wgs84, place.Latitude, place.Longitude);
            if (Edits.Merge(request, request with { Address = known, Position = position }, out var edit) is { } clash)
            {
                return clash;
            }

            Sql changed = $"""
                registered_place where node = {node}
                    and (address <> {known ?? ""} or latitude <> {latitude} or longitude <> {longitude})
                """;
            return (Texts.Required(() => edit.Address), Position.From(edit.Position)) is not ({ } address, { } at)
                ? VenueRefusals.Place
                : new Changes()
                    .Must($"update node set name = name where id = {node} and not {Sql.AnyRow(changed)}")
                    .Then(Place(node, address, at))
                    .Audit(VenueActions.Place, node);
        });

    /// <summary>It applies from the first day of the next month.</summary>
    public Task<Refusal?> Set(Actor actor, SetCirclePolicy request) =>
        commands.Run(actor.Member, request.RequestId, $"circle-policy {request.Version}", async now =>
            Rights.AuthorizePolicy(actor) is { } refusal ? refusal
            : request.Metres is < MinMetres or > MaxMetres || Texts.Required(() => request.Source) is not { } source
                ? VenueRefusals.Circle
            : request.Version != (await Policies()).Count ? VenueRefusals.Changed
            : new Changes()
                .Audit(VenueActions.Policy, actor.Offices.First(static it => Rights.IsRoot(it.Path)).Node)
                .Must(
                    $"""
                    insert into circle_policy (version, day, metres, source)
                    values ({request.Version + 1},
                        {calendar.DateOf(now).AddDays(1 - calendar.DateOf(now).Day).AddMonths(1)}, {request.Metres},
                        {source})
                    """
                )
        );

    public static Changes Place(string node, string address, Position at) =>
        new Changes().Must(
            $"""
            insert into registered_place (node, address, latitude, longitude)
                values ({node}, {address}, {at.StoredLatitude}, {at.StoredLongitude})
            on conflict (node) do update set address = excluded.address, latitude = excluded.latitude,
                longitude = excluded.longitude
            """
        );

    private Task<IReadOnlyList<CirclePolicy>> Policies() =>
        database.Query<CirclePolicy>($"select * from circle_policy order by version");
}
