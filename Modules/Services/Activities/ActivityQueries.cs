using Grains.Gatherings;
using Platform.Storage.Queries;

namespace Modules.Services;

/// <param name="Placed">Whether the reader has a place or waits; absent for who has not signed up.</param>
internal sealed record ActivityBrief(
    string Id,
    ActivityKind Kind,
    string Title,
    string NodeName,
    string[] Hosts,
    DateTimeOffset StartsAt,
    DateTimeOffset EndsAt,
    ActivityState State,
    HostingMode? Way,
    bool MembersOnly,
    int Places,
    int Taken,
    bool? Placed
);

/// <summary>The next 分享会 or 参访 for a new enterprise that the reader is of, or covers.</summary>
internal sealed record ActivityOffer(
    string Enterprise,
    string Activity,
    ActivityKind Kind,
    string Title,
    DateTimeOffset StartsAt,
    DateTimeOffset At
);

/// <param name="Units">To whom the reader may propose one.</param>
internal sealed record ActivitiesView(
    ActivityBrief[] Coming,
    ActivityBrief[] Past,
    ActivityOffer[] Offers,
    IReadOnlyList<HostUnit> Units
);

/// <summary>What the reader may do.</summary>
/// <param name="Host">The unit in whose name they host it.</param>
/// <param name="Units">The units for which they may claim it or bid.</param>
/// <param name="Answers">The hosts for which they may agree or decline.</param>
internal sealed record ActivityRights(
    bool Organises,
    bool Manages,
    bool Joins,
    string? Host,
    HostUnit[] Units,
    string[] Answers
);

/// <param name="Hosts">Who was asked or has declined is shown to the organisers and to those who were asked.</param>
/// <param name="Line">For the organisers: the first on the rota.</param>
/// <param name="Room">The live part while it is open, for those who come in.</param>
internal sealed record ActivityPage(
    ActivityBrief Brief,
    string About,
    string Place,
    string Reason,
    long Revision,
    DateTimeOffset? DueAt,
    string? Proposer,
    IReadOnlyList<OptionView> Options,
    OwnSignUp? Own,
    ActivityHost[] Hosts,
    HostUnit[] Line,
    ContestView? Contest,
    string? Room,
    ActivityRights May
)
{
    public Amendment[]? Amendments { get; init; }

    /// <summary>The ways back that are open to the reader.</summary>
    public AmendmentKind[]? MayAmend { get; init; }
}

/// <summary>Lists and pages of activities, and what of them waits for officers.</summary>
[PartOf(OptionalPart.Activities)]
internal sealed class ActivityQueries(
    HubDatabase database,
    ActivityStore store,
    ActivityService activities,
    ActivityPlaces places,
    Hosts hosts,
    HostSearch hosting,
    ActivityAmendments waysBack,
    Amendments amendments,
    TimeProvider clock
) : IFeature, IWorklistSource
{
    private const int LineShown = 5;
    private static readonly TimeSpan New = TimeSpan.FromDays(180);

    public async Task<ActivitiesView> List(Actor actor)
    {
        var now = clock.Now();
        Sql own = $"({ActivityStore.Involves(actor)} or {ActivityStore.IsFor(actor)})";
        return new ActivitiesView(
            await Briefs(actor, await store.Read($"a.ends_at > {now} and {own}")),
            await Briefs(
                actor,
                await store.Read(
                    $"a.ends_at <= {now} and a.ends_at > {now.AddYears(-1)} and a.state = {ActivityState.Open} and {own}",
                    latestFirst: true,
                    Hosts.Found
                )
            ),
            await Offers(actor),
            await hosts.Over(actor)
        );
    }

    public async Task<ActivityPage?> View(Actor actor, string id)
    {
        if (await store.Visible(actor, id) is not { } row)
        {
            return null;
        }

        var (all, organises) = (await store.HostsOf(id), row.IsOrganiser(actor));
        var may = new ActivityRights(
            organises,
            await activities.Manages(actor, row),
            !row.MembersOnly || Rights.IsPartyMember(actor.Category),
            await store.HostedBy(actor, row),
            row.State == ActivityState.Seeking ? await hosts.Below(actor, row.Node) : [],
            [.. all.Select(static it => it.Node).Where(unit => Hosts.ActsFor(actor, unit))]
        );
        var room = await database.First<string>(
            $"""
            select g.id from gathering g join member m on m.id = {actor.Member}
            where g.activity = {id} and g.state = 'Open'
                and ({may.Host is not null} = 1 or m.id in ({ActivityRoster.Placed($"g.activity", $"g.opens_at")}))
            """
        );
        return new ActivityPage(
            (await Briefs(actor, [row]))[0],
            row.About,
            row.Place,
            row.Reason,
            row.Revision,
            row.DueAt,
            // Whoever proposes gives their name to the organisation that they ask, not to those above it.
            Hosts.ActsFor(actor, row.Node)
                ? await database.First<string>($"select name from member where id = {row.Proposer}")
                : null,
            await places.Options(id),
            await places.Find(actor.Member, id),
            [
                .. all.Where(it =>
                    organises
                    || may.Answers.Length > 0
                    || (row.State == ActivityState.Open && it.State == HostState.Agreed)
                ),
            ],
            organises && row.State == ActivityState.Proposed
                ? [.. (await hosting.Line(row.Node, row.Path, clock.Now())).Take(LineShown)]
                : [],
            row.Way == HostingMode.Bid ? (await Contest.Read(database, id)).View(actor, row) : null,
            room,
            may
        )
        {
            Amendments = await amendments.GetAll(id),
            MayAmend = await waysBack.OpenTo(actor, row, clock.Now()),
        };
    }

    /// <summary>
    /// Worked out when they are read, so an offer follows a cancellation. Once one has begun, the enterprise has had
    /// its turn.
    /// </summary>
    public async Task<ActivityOffer[]> Offers(Actor actor)
    {
        var (now, offers) = (clock.Now(), new List<ActivityOffer>());
        var enterprises = await database.Query<(string Name, DateTimeOffset At)>(
            $"select name, registered_at from {NewEnterprises(actor, now)} order by registered_at desc, id limit {LineShown}"
        );
        var rows =
            enterprises.Count == 0
                ? []
                : await store.Read(
                    $"a.kind in ('Sharing', 'Visit') and a.state = {ActivityState.Open} and a.starts_at > {enterprises[^1].At} and {ActivityStore.IsFor(actor)}"
                );
        foreach (var (name, at) in enterprises)
        {
            offers.AddRange(
                rows.Where(it => it.StartsAt > at)
                    .DistinctBy(static it => it.Kind)
                    .Where(it => it.StartsAt > now)
                    .Select(it => new ActivityOffer(
                        name,
                        it.Id,
                        it.Kind,
                        it.Title,
                        it.StartsAt,
                        at > it.At ? at : it.At
                    ))
            );
        }

        return [.. offers];
    }

    /// <summary>The table and its condition.</summary>
    internal static Sql NewEnterprises(Actor actor, DateTimeOffset now) =>
        $"""
            enterprise where id in (
                select id from enterprise where holder = {actor.Member}
                union all select enterprise from enterprise_member where member = {actor.Member} and ended_at is null
                union all select id from enterprise where node in {Hosts.UnitsOf(actor)})
            and state = 'Active' and registered_at > {now - New}
            """;

    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var units = Hosts.UnitsOf(officer);
        Sql unmarked = $"""
            select j.member from activity_juror j join activity_bid b on b.activity = j.activity
            where j.activity = a.id and not exists (select 1 from activity_mark k where k.activity = a.id
                and k.node = b.node and k.member = j.member)
            """;
        var rows = await database.Query<(
            string Id,
            string Title,
            DateTimeOffset At,
            DateTimeOffset Due,
            string Variant
        )>(
            $"""
            select a.id, a.title, a.at, a.starts_at, case when a.state = 'Proposed' then 'seek' else 'award' end
                from activity a
            where a.node in {units} and a.ends_at > {now}
                and (a.state in ('Proposed', 'Judged')
                    or (a.state = 'Judging' and (a.due_at <= {now} or not exists ({unmarked}))))
            union all
            select a.id, a.title, h.at, a.starts_at, 'asked' from activity_host h join activity a on a.id = h.activity
            where h.node in {units} and h.state = {HostState.Asked} and a.state = {ActivityState.Seeking}
                and a.ends_at > {now}
            union all
            select a.id, a.title, a.at, a.due_at, 'mark' from activity a where a.state = {ActivityState.Judging}
                and a.due_at > {now} and {officer.Member} in ({unmarked})
            limit {Paging.Max}
            """,
            cancellation
        );
        return rows.Select(static it => new WorkItem(WorkItemKind.Activity, it.Id, it.Title, it.At, it.Due)
        {
            Variant = it.Variant,
            To = $"/activities/all/{it.Id}",
        });
    }

    private async Task<ActivityBrief[]> Briefs(Actor actor, IReadOnlyList<ActivityRow> rows)
    {
        string[] ids = [.. rows.Select(static it => it.Id)];
        var names = (
            await database.Query<(string Activity, string Name)>(
                $"""
                select h.activity, n.name from activity_host h join node n on n.id = h.node where h.activity in {ids}
                    and h.state = {HostState.Agreed} order by n.name, n.id
                """
            )
        ).ToLookup(static it => it.Activity, static it => it.Name);
        var figures = (
            await database.Query<(string Id, long Places, long Taken, long? Placed)>(
                $"""
                select a.id, (select cast(sum(places) as bigint) from activity_option where activity = a.id),
                    (select count(*) from activity_place where activity = a.id and placed = 1),
                    (select placed from activity_place where activity = a.id and member = {actor.Member})
                from activity a where a.id in {ids}
                """
            )
        ).ToDictionary(static it => it.Id);
        return
        [
            .. rows.Select(it => new ActivityBrief(
                it.Id,
                it.Kind,
                it.Title,
                it.NodeName,
                it.State == ActivityState.Open ? [.. names[it.Id]] : [],
                it.StartsAt,
                it.EndsAt,
                it.State,
                it.Way,
                it.MembersOnly,
                (int)figures[it.Id].Places,
                (int)figures[it.Id].Taken,
                figures[it.Id].Placed is { } placed ? placed == 1 : null
            )),
        ];
    }
}
