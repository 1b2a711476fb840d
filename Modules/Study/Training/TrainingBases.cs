using System.Text.Json.Serialization;
using Platform.Storage.Queries;

namespace Modules.Study;

/// <summary>Creates or changes a training base. <paramref name="Hosts"/> are the names of the people who receive visitors.</summary>
internal sealed record SaveBase(
    string? RequestId,
    [Text(60)] string? Name,
    [Text(200)] string? Address,
    [Text(2_000, Lines = true)] string? About,
    [Text(ClassRules.MaxTitle)] string[]? Hosts,
    FieldValues? Was = null
) : IEdit;

/// <summary>Offers a visit with one of the base's hosts. <paramref name="StartsAt"/> is in Unix milliseconds.</summary>
internal sealed record AddVisit(string? RequestId, long StartsAt, string? Host, int Places);

/// <summary>Books places for the member and their party, replacing any earlier booking. 0 cancels it.</summary>
internal sealed record BookVisit(string? RequestId, [property: JsonRequired] int People);

/// <summary>A training base (培训基地) in a list.</summary>
[method: ExplicitConstructor]
internal sealed record BaseBrief(string Id, string Name, string Address);

/// <summary>A booking, for the organiser. The name is absent if the person hides it from this officer.</summary>
internal sealed record VisitBooking([property: NameOf("Member")] string? Name, int People)
{
    [JsonIgnore]
    public string? Member { get; init; }
}

/// <summary>A visit that can be booked. <paramref name="Mine"/> is the size of the reader's own party.</summary>
internal sealed record BaseVisit(
    string Id,
    DateTimeOffset StartsAt,
    string Host,
    int Places,
    int Booked,
    int Mine,
    VisitBooking[] Bookings
);

/// <summary>A training base with its visits from today on.</summary>
internal sealed record BaseView(
    string Id,
    string Node,
    string NodeName,
    string Name,
    string Address,
    string About,
    string[] Hosts,
    bool CanManage,
    BaseVisit[] Visits
);

/// <summary>Training bases, their hosts and their visits.</summary>
internal sealed class TrainingBases(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    TrainingNotices notices,
    ShownPeople shown,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    private const int MaxHosts = 20;

    public Task<IReadOnlyList<BaseBrief>> For(Actor actor) => List(NodeLines.Get(actor));

    /// <summary>The bases where a node can hold classes: its own and those above it.</summary>
    public async Task<IReadOnlyList<BaseBrief>?> OfNode(Actor actor, string node) =>
        await Organises(actor, node) ? await List(NodeLines.Get([node])) : null;

    public async Task<BaseView?> View(Actor actor, string id)
    {
        if (await Find(actor, id) is not { } row)
        {
            return null;
        }

        Sql upcoming =
            $"v.base = {id} and v.cancelled_at is null and v.starts_at >= {calendar.At(calendar.DateOf(clock.Now()), TimeOnly.MinValue)}";
        var visits = await database.Query<VisitRow>(
            $"select id, base, starts_at, host, places from training_visit v where {upcoming} order by starts_at, id limit {Paging.Max}"
        );
        var bookings = await database.Query<(string Visit, string Member, string Name, int People)>(
            $"""
            select k.visit, m.id, m.name, k.people from training_visit v
                join training_booking k on k.visit = v.id
            join member m on m.id = k.member where {upcoming} order by k.at, m.id
            """
        );
        var view = new BaseView(
            id,
            row.Node,
            row.NodeName,
            row.Name,
            row.Address,
            row.About,
            row.Hosts.Split('\n'),
            row.CanManage,
            [.. visits.Select(Show)]
        );
        return await shown.To(TrainingRights.ReaderOf(actor, row.Node), view);

        BaseVisit Show(VisitRow visit)
        {
            var parties = bookings.Where(it => it.Visit == visit.Id).ToList();
            var named = parties.Select(it => new VisitBooking(it.Name, it.People) { Member = it.Member });
            return new BaseVisit(
                visit.Id,
                visit.StartsAt,
                visit.Host,
                visit.Places,
                parties.Sum(static it => it.People),
                parties.Find(it => it.Member == actor.Member).People,
                row.CanManage ? [.. named] : []
            );
        }
    }

    public Task<CommandOutcome> Create(Actor actor, string node, SaveBase request) =>
        commands.RunFor(actor.Member, request.RequestId, $"create base {node}", async _ =>
            await Organises(actor, node) ? Write(Ids.New("tb-"), node, request) : CommonRefusals.NotFound
        );

    public Task<Refusal?> Save(Actor actor, string id, SaveBase request) =>
        commands.Run(actor.Member, request.RequestId, $"save {id}", async _ =>
        {
            if (await Find(actor, id) is not { CanManage: true } row)
            {
                return CommonRefusals.NotFound;
            }

            var stored = request with
            {
                Name = row.Name,
                Address = row.Address,
                About = row.About,
                Hosts = row.Hosts.Split('\n'),
            };
            return Edits.Merge(request, stored, out var edit)
                ?? new Changes()
                    .Must(
                        $"""
                        update training_base set name = name where id = {id} and name = {row.Name}
                            and address = {row.Address} and about = {row.About} and hosts = {row.Hosts}
                        """
                    )
                    .Then(Write(id, row.Node, edit));
        });

    /// <summary>Earlier classes and visits keep its name.</summary>
    public Task<Refusal?> Remove(Actor actor, string id, TrainingRequest request) =>
        commands.Run(actor.Member, request.RequestId, $"remove {id}", async now =>
        {
            Sql coming = $"""
                select (select count(*) from training_visit where base = {id} and cancelled_at is null
                        and starts_at > {now})
                    + (select count(*) from training_class where base = {id}
                        and (state = 'Draft' or (state = 'Open' and ends_at > {now})))
                """;
            return await Find(actor, id) is not { CanManage: true } row ? CommonRefusals.NotFound
                : await database.First<long>(coming) > 0 ? TrainingRefusals.BaseUsed
                : new Changes()
                    .Must($"update training_base set removed_at = {now} where id = {id} and ({coming}) = 0")
                    .Audit(TrainingActions.RemoveBase, row.Node, id);
        });

    public Task<CommandOutcome> AddVisit(Actor actor, string id, AddVisit request) =>
        commands.RunFor(actor.Member, request.RequestId, $"add visit {id}", async now =>
        {
            var visit = Ids.New("tv-");
            return await Find(actor, id) is not { CanManage: true } row ? CommonRefusals.NotFound
                : request.StartsAt <= now.Ms()
                || !ClassRules.IsPlausible(request.StartsAt, now)
                || !row.Hosts.Split('\n').Contains(request.Host)
                    ? TrainingRefusals.Visit
                : request.Places is < 1 or > ClassRules.MaxPlaces ? TrainingRefusals.Places
                : new Changes()
                    .Audit(TrainingActions.Base, row.Node, id)
                    .Answer(visit)
                    .Must(
                        $"insert into training_visit (id, base, starts_at, host, places) values ({visit}, {id}, {request.StartsAt}, {request.Host}, {request.Places})"
                    );
        });

    public Task<Refusal?> CancelVisit(Actor actor, string id, TrainingRequest request) =>
        commands.Run(actor.Member, request.RequestId, $"cancel {id}", async now => await FindVisit(id) is not { } visit
            || await Find(actor, visit.Base) is not { CanManage: true } row
                ? CommonRefusals.NotFound
            : visit.StartsAt <= now ? TrainingRefusals.Closed
            : new Changes()
                .Must($"update training_visit set cancelled_at = {now} where id = {id} and cancelled_at is null")
                .Audit(TrainingActions.Base, row.Node, visit.Base)
                .Then(await notices.SendAll(TrainingNoticeKind.VisitCancelled, visit.Base, VisitorsOf(id), now)));

    public Task<Refusal?> Book(Actor actor, string id, BookVisit request) =>
        commands.Run(actor.Member, request.RequestId, $"book {id} {request.People}", async now =>
        {
            Sql others =
                $"select cast(coalesce(sum(people), 0) as bigint) from training_booking where visit = {id} and member <> {actor.Member}";
            return await FindVisit(id) is not { } visit || await Find(actor, visit.Base) is null
                    ? CommonRefusals.NotFound
                : request.People < 0 ? CommonRefusals.Invalid
                : visit.StartsAt <= now ? TrainingRefusals.Closed
                : await database.First<long>(others) + request.People > visit.Places ? TrainingRefusals.VisitFull
                : new Changes()
                    .Must(
                        $"update training_visit set places = places where id = {id} and cancelled_at is null and ({others}) + {request.People} <= places"
                    )
                    .May($"delete from training_booking where visit = {id} and member = {actor.Member}")
                    .May(
                        $"insert into training_booking (visit, member, people, at) select {id}, {actor.Member}, {request.People}, {now} where {request.People} > 0"
                    );
        });

    private static Changes Write(string id, string node, SaveBase request)
    {
        var about = Texts.Optional(() => request.About);
        var hosts = (request.Hosts ?? [])
            .Select(static it => PlainText.Line(it, ClassRules.MaxTitle))
            .Distinct()
            .ToList();
        return
            Texts.Required(() => request.Name) is not { } name
            || Texts.Required(() => request.Address) is not { } address
            || about is null
            || hosts.Count is 0 or > MaxHosts
            || hosts.Contains(null)
            ? TrainingRefusals.Base
            : new Changes()
                .Audit(TrainingActions.Base, node, id)
                .Answer(id)
                .Must(
                    $"""
                    insert into training_base (id, node, name, address, about, hosts)
                    values ({id}, {node}, {name}, {address}, {about}, {string.Join('\n', hosts)})
                    on conflict (id) do update set name = excluded.name, address = excluded.address,
                        about = excluded.about, hosts = excluded.hosts
                    """
                );
    }

    private async Task<bool> Organises(Actor actor, string node) =>
        await organisation.Node(node, default) is { } found && TrainingRights.Organises(actor, found.Path);

    private Task<IReadOnlyList<BaseBrief>> List(Sql nodes) =>
        database.Query<BaseBrief>(
            $"""
            select id, name, address from training_base where node in ({nodes}) and removed_at is null
            order by name, id limit {Paging.Max}
            """
        );

    private async Task<BaseRow?> Find(Actor actor, string id)
    {
        var row = await database.First<BaseRow>(
            $"""
            select b.node, n.name as node_name, n.path, b.name, b.address, b.about, b.hosts,
                case when b.node in ({NodeLines.Get(actor)}) then 1 else 0 end as can_visit
            from training_base b join node n on n.id = b.node where b.id = {id} and b.removed_at is null
            """
        );
        return row is null ? null
            : TrainingRights.Organises(actor, row.Path) ? row with { CanManage = true }
            : row.CanVisit ? row
            : null;
    }

    private Task<VisitRow?> FindVisit(string id) =>
        database.First<VisitRow>(
            $"select id, base, starts_at, host, places from training_visit where id = {id} and cancelled_at is null"
        );

    [method: ExplicitConstructor]
    private sealed record BaseRow(
        string Node,
        string NodeName,
        string Path,
        string Name,
        string Address,
        string About,
        string Hosts,
        bool CanVisit
    )
    {
        public bool CanManage { get; init; }
    }

    [method: ExplicitConstructor]
    private sealed record VisitRow(string Id, string Base, DateTimeOffset StartsAt, string Host, int Places);

    private static Sql VisitorsOf(string id) => $"select member from training_booking where visit = {id}";
}
