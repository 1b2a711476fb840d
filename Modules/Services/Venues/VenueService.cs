namespace Modules.Services;

internal sealed record AddVenue(string? RequestId, string? Node, VenuePlan? Plan);

/// <param name="Version">The one that the officer has seen.</param>
internal sealed record ChangeVenue(string? RequestId, long Version, VenuePlan? Plan);

/// <param name="From">The first day on which it is closed. Without one, closures are lifted.</param>
/// <param name="Until">The last day. Without one, until further notice.</param>
/// <param name="ForGood">It leaves the list, now.</param>
/// <param name="Lifts">The closure that is lifted. Without one, all are.</param>
internal sealed record CloseVenue(
    string? RequestId,
    [Optional] DateOnly? From,
    [Optional] DateOnly? Until,
    [Optional, Text(60)] string? Reason,
    bool ForGood = false,
    string? Lifts = null
);

/// <summary>Keeps the directory of venues: for the officers of a venue's node and of those above it.</summary>
internal sealed class VenueService(
    CommandRunner commands,
    VenueQueries venues,
    VenueBookings bookings,
    HubCalendar calendar
) : IFeature, INodeEnds
{
    internal const int DayMinutes = 24 * 60;
    private const int MaxSeats = 10_000;
    private const int MaxClosedYears = 5;

    /// <summary>
    /// Ids are a fifth of the list, so these have 60 random bits. If one is taken, the command is decided again.
    /// </summary>
    private const int IdLength = 13;

    /// <summary>Answers the venue's id.</summary>
    public Task<CommandOutcome> Add(Actor actor, AddVenue request) =>
        commands.RunFor(actor.Member, request.RequestId, $"add venue {request.Node}", _ =>
        {
            var id = NewId();
            return Task.FromResult(
                !Hosts.ActsFor(actor, request.Node) ? CommonRefusals.NotFound
                : Clean(request.Plan) is not { } plan ? VenueRefusals.Plan
                : Insert(id, request.Node!, plan)
                    .Answer(id)
                    .Audit(VenueActions.Save, request.Node!, id)
                    .NotifyOpenPages(VenueRow.Notice, id)
            );
        });

    /// <summary>Bookings that were made stay, also outside the new hours.</summary>
    public Task<Refusal?> Change(Actor actor, string id, ChangeVenue request) =>
        commands.Run(actor.Member, request.RequestId, $"change {id} {request.Version}", async _ => await venues.Visible(
                actor,
                id
            )
                is not { } row
            || !row.IsKeptBy(actor)
                ? CommonRefusals.NotFound
            : Clean(request.Plan) is not { } plan ? VenueRefusals.Plan
            : request.Version != row.Version ? VenueRefusals.Changed
            : Update(row, plan).Audit(VenueActions.Save, row.Node, id).NotifyOpenPages(VenueRow.Notice, id));

    /// <summary>Cancels what is booked for those days in the same commit. Other closures stay.</summary>
    public Task<Refusal?> Close(Actor actor, string id, CloseVenue request) =>
        commands.Run(actor.Member, request.RequestId, $"close {id}", async now =>
        {
            if (await venues.Visible(actor, id) is not { } row || !row.IsKeptBy(actor))
            {
                return CommonRefusals.NotFound;
            }

            var (today, changes) = (calendar.DateOf(now), row.Lock().Audit(VenueActions.Close, row.Node, id));
            var (first, last) = request.ForGood ? (today, null) : (request.From, request.Until);
            if (first is null)
            {
                return changes
                    .May(
                        $"delete from venue_closure where venue = {id} and ({request.Lifts is null} = 1 or id = {request.Lifts ?? ""})"
                    )
                    .Must($"update venue set version = version + 1 where id = {id}");
            }

            if (
                first < today
                || last < first
                || (last ?? first) > today.AddYears(MaxClosedYears)
                || Texts.Required(() => request.Reason) is not { } reason
            )
            {
                return VenueRefusals.Closure;
            }

            DateTimeOffset? until = last is { } day ? calendar.At(day.AddDays(1), TimeOnly.MinValue) : null;
            var from = calendar.At(first.Value, TimeOnly.MinValue);
            var lost = new TimeRange(from > now ? from : now, until ?? now.AddYears(MaxClosedYears + 1));
            foreach (
                var booking in await venues.Bookings(
                    $"b.venue = {id} and b.ends_at > {lost.From} and b.state in ('Held', 'Booked')",
                    int.MaxValue
                )
            )
            {
                changes.Then(await bookings.Release(booking, lost.Overlaps, actor, reason, now) ?? new Changes());
            }

            changes
                .May($"delete from venue_closure where venue = {id} and ends_at <= {now}")
                .Then(InsertClosure(id, from, until, reason));

            // Finds no row if somebody has booked meanwhile, who has to be told too.
            return changes.Must(
                $"""
                update venue set removed_at = {(request.ForGood ? now : (DateTimeOffset?)null)}, version = version + 1
                where id = {id} and not exists (select 1 from venue_time where venue = {id} and holds = 1
                    and ends_at > {lost.From} and starts_at < {lost.To})
                """
            );
        });

    public static Changes Insert(string id, string node, VenuePlan plan)
    {
        var at = Position.From(plan.Position)!.Value;
        return new Changes().Must(
            $"""
            insert into venue (id, node, kind, name, address, phone, seats, opens, closes, days_off, approves, latitude,
                longitude)
            values ({id}, {node}, {plan.Kind}, {plan.Name}, {plan.Address}, {plan.Phone}, {plan.Seats}, {plan.Opens},
                {plan.Closes}, {plan.DaysOff}, {plan.Approves},
                {at.StoredLatitude}, {at.StoredLongitude})
            """
        );
    }

    public static Changes InsertClosure(string venue, DateTimeOffset from, DateTimeOffset? until, string reason) =>
        new Changes().Must(
            $"insert into venue_closure (id, venue, starts_at, ends_at, reason) values ({Ids.New("vc-")}, {venue}, {from}, {until}, {reason})"
        );

    void INodeEnds.Merges(Changes changes, string node, string into, TreeEvent change) =>
        changes
            .May($"update venue set node = {into}, version = version + 1 where node = {node}")
            .May($"update venue_booking set unit = {into}, version = version + 1 where unit = {node}")
            .May($"delete from registered_place where node = {node}");

    /// <summary>A room outlasts the unit that kept it. What that unit had booked is free again.</summary>
    void INodeEnds.Ends(Changes changes, string node, TreeEvent change) =>
        changes
            .May(
                $"update venue set node = (select coalesce(parent, id) from node where id = {node}), version = version + 1 where node = {node}"
            )
            .May(
                $"update venue_time set holds = 0 where booking in (select id from venue_booking where unit = {node} and ends_at > {change.At})"
            )
            .May(
                $"update venue_booking set state = 'Cancelled', held_until = null, version = version + 1 where unit = {node} and ends_at > {change.At} and state in ('Held', 'Booked')"
            )
            .May($"delete from registered_place where node = {node}");

    internal static string NewId() => Ids.New("vn-")[..IdLength];

    internal static Changes Update(VenueRow row, VenuePlan plan)
    {
        var at = Position.From(plan.Position)!.Value;
        return new Changes().Must(
            $"""
            update venue set kind = {plan.Kind}, name = {plan.Name}, address = {plan.Address}, phone = {plan.Phone},
                seats = {plan.Seats}, opens = {plan.Opens}, closes = {plan.Closes},
                days_off = {plan.DaysOff}, approves = {plan.Approves}, latitude = {at.StoredLatitude},
                    longitude = {at.StoredLongitude}, version = version + 1
            where id = {row.Id} and version = {row.Version}
            """
        );
    }

    /// <summary>The plan with its texts cleaned; null where something is wrong with it.</summary>
    internal static VenuePlan? Clean(VenuePlan? plan) =>
        plan is { Seats: >= 0 and <= MaxSeats, Opens: >= 0, Closes: <= DayMinutes }
        && plan.Opens < plan.Closes
        && Position.From(plan.Position) is not null
        && (Texts.Required(() => plan.Name), Texts.Required(() => plan.Address), Texts.Optional(() => plan.Phone))
            is ({ } name, { } address, { } phone)
            ? plan with
            {
                Name = name,
                Address = address,
                Phone = phone,
            }
            : null;
}
