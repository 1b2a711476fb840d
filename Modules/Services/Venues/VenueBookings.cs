using System.Text.Json.Serialization;

namespace Modules.Services;

/// <param name="Times">More than one make a series, with <paramref name="EveryDays"/> from one to the next.</param>
internal sealed record BookVenue(
    string? RequestId,
    string? Unit,
    [Text(60)] string? Purpose,
    [property: JsonRequired] long From,
    [property: JsonRequired] long To,
    int Times = 1,
    int EveryDays = 7
);

/// <param name="Reason">Is needed to decline.</param>
internal sealed record DecideBooking(
    string? RequestId,
    [property: JsonRequired] bool Approve,
    [Optional, Text(4_000, Lines = true)] string? Reason
);

/// <param name="From">The one time of a series that is given up; without it, all that have not begun.</param>
/// <param name="Reason">Is needed where the venue cancels.</param>
internal sealed record CancelBooking(
    string? RequestId,
    [Optional] long? From,
    [Optional, Text(4_000, Lines = true)] string? Reason
);

/// <summary>
/// Books venues. Whether a time is free and how many bookings a unit has is decided inside the transaction.
/// </summary>
[PartOf(OptionalPart.Activities)]
internal sealed class VenueBookings(
    CommandRunner commands,
    HubDatabase database,
    VenueQueries venues,
    ActivityNotices notices,
    WorkingDays days
) : IFeature, IJob, IExpiring
{
    /// <summary>For appointments too.</summary>
    internal static readonly Kept Kept = new(1, KeptUnit.Years);

    private const int DaysAhead = 90;
    private const int MaxOpen = 3;
    private const int HeldDays = 2;
    private const int MinMinutes = 15;

    public JobInfo Info { get; } = new("venue-bookings", "释放超时未确认的场地", "Release unconfirmed venue bookings");

    /// <summary>Answers the booking's id. A series is one booking.</summary>
    public Task<CommandOutcome> Book(Actor actor, string id, BookVenue request) =>
        commands.RunFor(actor.Member, request.RequestId, $"book {id}", async now =>
        {
            if (
                await venues.Visible(actor, id) is not { } venue
                || (await venues.UnitsFor(actor)).All(it => it.Id != request.Unit)
            )
            {
                return CommonRefusals.NotFound;
            }

            if ((Texts.Required(() => request.Purpose), TimesOf(request, now)) is not ({ } purpose, { } times))
            {
                return Texts.Required(() => request.Purpose) is null ? VenueRefusals.Purpose : VenueRefusals.Time;
            }

            // A second tap under another request id asks for what the person has already.
            if (
                await database.First<string>(
                    $"""
                    select b.id from venue_booking b join venue_time t on t.booking = b.id
                    where b.member = {actor.Member} and b.venue = {id} and b.unit = {request.Unit}
                        and b.ends_at = {times[^1].To} and t.starts_at = {times[0].From} and t.holds = 1
                        and (select count(*) from venue_time where booking = b.id and holds = 1) = {times.Length}
                    """
                ) is
                { } same
            )
            {
                return new Changes().Answer(same);
            }

            Sql open =
                $"select count(*) from venue_booking b where b.unit = {request.Unit} and b.ends_at > {now} and exists (select 1 from venue_time where booking = b.id and holds = 1 and ends_at > {now})";
            if (
                (
                    await Conflicts(venue, times)
                    ?? (await database.First<long>(open) >= MaxOpen ? VenueRefusals.VenuesOpen : null)
                ) is
                { } refusal
            )
            {
                return refusal;
            }

            // Nobody needs approval for a room that they keep themselves.
            var (booking, limit) = (Ids.New("vb-"), days.EndOf(now, HeldDays));
            DateTimeOffset? heldUntil =
                !venue.Approves || Hosts.ActsFor(actor, venue.Node) ? null
                : limit < times[0].From ? limit
                : times[0].From;
            var changes = venue
                .Lock()
                .Must($"update node set name = name where id = {request.Unit} and dissolved_at is null")
                .Then(Insert(booking, id, request.Unit!, actor.Member, purpose, times, heldUntil, now))
                .Must($"update venue_booking set version = version where id = {booking} and ({open}) <= {MaxOpen}")
                .Answer(booking);
            return heldUntil is null ? changes : changes.NotifyWorklist(venue.Node);
        });

    public Task<Refusal?> Decide(Actor actor, string id, DecideBooking request) =>
        commands.Run(actor.Member, request.RequestId, $"decide {id} {request.Approve}", async now =>
            await venues.Bookings($"b.id = {id}") is not [var row] ? CommonRefusals.NotFound
            : row.Approval.Check(actor) is { } refusal ? refusal
            : row.State != BookingState.Held || row.HeldUntil <= now ? VenueRefusals.Decided.After(row.DeciderName)
            : Texts.Read(() => request.Reason, required: !request.Approve) is not { } reason ? ActivityRefusals.Reason
            : row.Becomes(request.Approve ? BookingState.Booked : BookingState.Declined, actor.Member, reason)
                .Audit(VenueActions.Decide, row.Node, row.Venue)
                .Then(
                    await Notify(
                        row,
                        request.Approve ? ActivityNews.VenueApproved : ActivityNews.VenueDeclined,
                        await venues.TimesOf(id),
                        reason,
                        now
                    )
                )
        );

    public Task<Refusal?> Cancel(Actor actor, string id, CancelBooking request) =>
        commands.Run(actor.Member, request.RequestId, $"cancel {id} {request.From}", async now =>
        {
            if (
                await venues.Bookings($"b.id = {id}") is not [var row]
                || !(row.IsOurs(actor) || row.Approval.Admits(actor))
            )
            {
                return CommonRefusals.NotFound;
            }

            return Texts.Read(() => request.Reason, required: !row.IsOurs(actor)) is not { } reason
                    ? ActivityRefusals.Reason
                : await Release(
                    row,
                    it => it.From > now && it.From.Ms() == (request.From ?? it.From.Ms()),
                    actor,
                    reason,
                    now
                )
                    is not { } changes
                    ? VenueRefusals.Over
                : row.IsOurs(actor) ? changes
                : changes.Audit(VenueActions.Cancel, row.Node, row.Venue);
        });

    public Task RecountDeadlines()
    {
        Sql begins = $"(select min(t.starts_at) from venue_time t where t.booking = venue_booking.id)";
        return new StoredDeadline($"venue_booking", $"held_until", $"at", $"state = 'Held'")
        {
            Latest = begins,
        }.Recount(database, days, HeldDays);
    }

    public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        var due = await venues.Bookings($"b.held_until <= {now}");
        await JobTurn.Each(due, async row =>
            await commands.Run(
                row.Becomes(BookingState.Lapsed, null, "")
                    .Then(await Notify(row, ActivityNews.VenueLapsed, await venues.TimesOf(row.Id), "", now))
            )
        );
    }

    public Task<IEnumerable<Expiry>> Expiries(DateTimeOffset now) =>
        Task.FromResult(
            ((string[])["venue_time", "venue_booking"]).Select(table =>
                Expiry.Rows(database, DataKind.Bookings, Kept, table, "ends_at", $"ends_at < {Kept.Before(now)}")
            )
        );

    /// <summary>Each time is written only if nothing else holds any part of it.</summary>
    public static Changes Insert(
        string id,
        string venue,
        string unit,
        string member,
        string purpose,
        TimeRange[] times,
        DateTimeOffset? heldUntil,
        DateTimeOffset now
    ) =>
        times.Aggregate(
            new Changes().Must(
                $"""
                insert into venue_booking (id, venue, unit, member, purpose, state, at, ends_at, held_until)
                values ({id}, {venue}, {unit}, {member}, {purpose},
                    {(heldUntil is null ? BookingState.Booked : BookingState.Held)}, {now}, {times[^1].To},
                    {heldUntil})
                """
            ),
            (changes, it) =>
                changes.Must(
                    $"""
                    insert into venue_time (booking, venue, starts_at, ends_at) select {id}, {venue}, {it.From}, {it.To}
                    where not exists (select 1 from venue_time where venue = {venue} and holds = 1
                        and ends_at > {it.From} and starts_at < {it.To})
                    """
                )
        );

    /// <summary>Frees some times of a booking, and tells whoever made it. Null: it has none of them.</summary>
    internal async Task<Changes?> Release(
        BookingRow row,
        Func<TimeRange, bool> which,
        Actor actor,
        string reason,
        DateTimeOffset now
    )
    {
        var times = await venues.TimesOf(row.Id);
        if (times.Where(which).ToArray() is not { Length: > 0 } lost)
        {
            return null;
        }

        var changes = lost.Aggregate(
            row.Becomes(lost.Length == times.Count ? BookingState.Cancelled : row.State, actor.Member, reason),
            (all, it) => all.May($"update venue_time set holds = 0 where booking = {row.Id} and starts_at = {it.From}")
        );
        return row.Member == actor.Member
            ? changes
            : changes.Then(await Notify(row, ActivityNews.VenueCancelled, lost, reason, now));
    }

    private TimeRange[]? TimesOf(BookVenue request, DateTimeOffset now)
    {
        if (
            !Moments.Is(request.From)
            || !Moments.Is(request.To)
            || request.Times is < 1 or > DaysAhead + 1
            || request.EveryDays is < 1 or > DaysAhead
            || request.From <= now.Ms()
            || request.From > now.AddDays(DaysAhead + 1).Ms()
            || (request.To.Moment() - request.From.Moment()).TotalMinutes is < MinMinutes or > VenueService.DayMinutes
        )
        {
            return null;
        }

        TimeRange[] times =
        [
            .. Enumerable
                .Range(0, request.Times)
                .Select(nth => new TimeRange(
                    request.From.Moment().AddDays(nth * request.EveryDays),
                    request.To.Moment().AddDays(nth * request.EveryDays)
                )),
        ];
        return times[^1].From < days.EndOf(now, Limit.CalendarDays(DaysAhead)) ? times : null;
    }

    /// <summary>
    /// Lists every time that cannot be had. Where the venue is closed, it names the nearest one that has them all free.
    /// </summary>
    private async Task<Refusal?> Conflicts(VenueRow venue, TimeRange[] times)
    {
        var taken = await Taken($"venue = {venue.Id}");
        if (
            times.Where(it => !venue.IsOpenFor(it, days) || taken[venue.Id].Any(it.Overlaps)).ToArray()
            is not { Length: > 0 } lost
        )
        {
            return null;
        }

        string[] listed = [.. lost.Select(it => it.Text(days.Calendar))];
        var isClosed = !lost.All(it => venue.IsOpenFor(it, days));
        var refusal = (isClosed ? VenueRefusals.Closed : VenueRefusals.Taken).And(
            $"有冲突的时段：{string.Join('、', listed)}。",
            $"In conflict: {string.Join(", ", listed)}."
        );
        var others = isClosed ? await Taken($"venue <> {venue.Id}") : null;
        return
            others is not null
            && await venues.Nearest(venue, other =>
                times.All(it => other.IsOpenFor(it, days) && !others[other.Id].Any(it.Overlaps))
            )
                is { } near
            ? refusal.And(
                $"最近的可用场地是{near.Name}，相距 {near.Metres} 米。",
                $"The nearest one that is free then is {near.Name}, {near.Metres} m away."
            )
            : refusal;

        async Task<ILookup<string, TimeRange>> Taken(Sql which) =>
            (
                await database.Query<(string Venue, DateTimeOffset From, DateTimeOffset To)>(
                    $"""
                    select venue, starts_at, ends_at from venue_time
                    where {which} and holds = 1 and ends_at > {times[0].From} and starts_at < {times[^1].To}
                    """
                )
            ).ToLookup(static it => it.Venue, static it => new TimeRange(it.From, it.To));
    }

    private Task<Changes> Notify(
        BookingRow row,
        ActivityNews news,
        IReadOnlyList<TimeRange> times,
        string why,
        DateTimeOffset now
    ) =>
        notices.Send(
            new ActivityNotice(
                news,
                $"{row.Venue}/{row.Id}",
                $"{row.VenueName} {string.Join(", ", times.Take(3).Select(it => it.Text(days.Calendar)))}{(times.Count > 3 ? " …" : "")}",
                why,
                now
            ),
            $"{row.Member}",
            urgency: news == ActivityNews.VenueCancelled ? Urgency.Alarm : Urgency.Soon
        );
}
