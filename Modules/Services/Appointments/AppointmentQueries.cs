using Platform.Storage.Queries;

namespace Modules.Services;

/// <param name="Free">Slots that can still be booked.</param>
internal sealed record DutyBrief(
    string Id,
    string AgencyName,
    DateTimeOffset StartsAt,
    DateTimeOffset EndsAt,
    string Place,
    string[] Services,
    int Free
);

/// <param name="Dispute">The case in which the no-show was disputed. While <paramref name="IsDisputed"/>, it has no answer.</param>
internal sealed record OwnAppointment(
    string Id,
    string Duty,
    string AgencyName,
    string Place,
    [property: PrivateText(OnlyAfterReset = true)] string? Service,
    [property: PrivateText(OnlyAfterReset = true)] string[] Papers,
    [property: PrivateText(OnlyAfterReset = true)] string[] Ticked,
    DateTimeOffset StartsAt,
    DateTimeOffset EndsAt,
    AppointmentState State,
    [property: PrivateText(OnlyAfterReset = true)] string? Dispute,
    bool IsDisputed,
    string Number
);

/// <param name="Own">Those to come, and no-shows as long as they can count.</param>
/// <param name="LimitedUntil">Until then the reader can have one open booking, not two.</param>
internal sealed record AppointmentsView(DutyBrief[] Days, OwnAppointment[] Own, DateTimeOffset? LimitedUntil);

internal sealed record DutyService(string Id, string Name, string[] Papers);

internal enum SlotState
{
    Free,
    Taken,
    Own,
}

internal sealed record DutySlot(DateTimeOffset At, SlotState State);

/// <param name="Slots">Those that have not begun.</param>
/// <param name="Cancelled">Why it was cancelled; null: it was not.</param>
internal sealed record DutyPage(
    DutyBrief Day,
    DutyService[] Services,
    DutySlot[] Slots,
    OwnAppointment[] Own,
    bool Waits,
    string? Cancelled
);

/// <summary>What a person sees of duty: the days of the directories above them, and their own appointments.</summary>
internal sealed class AppointmentQueries(HubDatabase database, RotaQueries duties, WorkingDays days, TimeProvider clock)
    : IFeature
{
    public async Task<AppointmentsView> List(Actor actor)
    {
        var now = clock.Now();
        DutyDayRow[] rows =
        [
            .. (
                await duties.Read(
                    $"a.node in ({Hosts.Lines(actor)}) and d.cancelled_at is null and d.starts_at > {now.AddDays(-1)} and d.ends_at > {now}"
                )
            ).Take(Paging.Max),
        ];
        var (services, own) = (
            await Services([.. rows.Select(static it => it.Agency)]),
            await GetAll(actor.Member, now)
        );
        return new AppointmentsView(
            [.. rows.Select(it => Brief(it, services, now))],
            [.. own.Where(it => IsShown(it, now)).Select(View)],
            LimitedUntil(own, now)
        );
    }

    public async Task<DutyPage?> Day(Actor actor, string id)
    {
        if (await Visible(actor, id) is not { } row)
        {
            return null;
        }

        var (now, services) = (clock.Now(), await Services([row.Agency]));
        var taken = (
            await database.Query<(DateTimeOffset At, string Member)>(
                $"select starts_at, member from appointment where duty = {id} and {DutyDayRow.Holds}"
            )
        ).ToDictionary(static it => it.At, it => it.Member == actor.Member ? SlotState.Own : SlotState.Taken);
        return new DutyPage(
            Brief(row, services, now),
            [.. services[row.Agency]],
            [
                .. row
                    .Slots.Where(it => it > now && row.CancelledAt is null)
                    .Select(it => new DutySlot(it, taken.GetValueOrDefault(it))),
            ],
            [.. (await GetAll(actor.Member, now)).Where(it => it.Duty == id && IsShown(it, now)).Select(View)],
            await database.First<string>(
                $"select member from appointment_wait where duty = {id} and member = {actor.Member}"
            )
                is not null,
            row.CancelledAt is null ? null : row.Reason
        );
    }

    /// <summary>Whoever has booked keeps sight of the day, wherever they move.</summary>
    internal async Task<DutyDayRow?> Visible(Actor actor, string id)
    {
        Sql booked = $"exists (select 1 from appointment where duty = d.id and member = {actor.Member})";
        return await duties.Read($"d.id = {id} and (a.node in ({Hosts.Lines(actor)}) or {booked})") is [var row]
            ? row
            : null;
    }

    /// <summary>Back to the earliest no-show that can still have an effect.</summary>
    internal Task<IReadOnlyList<AppointmentRow>> GetAll(string member, DateTimeOffset now) =>
        Read(
            $"p.member = {member} and p.ends_at > {now.AddDays((-2 * Allowance.Days) - 2)} and p.state <> 'Cancelled'"
        );

    internal DateTimeOffset? LimitedUntil(IEnumerable<AppointmentRow> own, DateTimeOffset now) =>
        Allowance.LimitedUntil(
            [.. own.Where(static it => it.State == AppointmentState.NoShow).Select(static it => it.StartsAt)],
            days,
            now
        );

    internal async Task<ILookup<string, DutyService>> Services(string[] agencies) =>
        (
            await database.Query<(string Agency, string Id, string Name, string Papers)>(
                $"""
                select agency, id, name, papers from agency_service where agency in {agencies} and removed_at is null
                    order by created_at, id
                """
            )
        ).ToLookup(
            static it => it.Agency,
            static it => new DutyService(it.Id, it.Name, AppointmentRow.Lines(it.Papers))
        );

    internal Task<IReadOnlyList<AppointmentRow>> Read(Sql which) =>
        database.Query<AppointmentRow>(
            $"""
            select p.*, a.name as agency_name, a.node, d.place, s.name as service_name, s.papers,
                case when exists (select 1 from case_file c where c.id = p.dispute and c.deadline is not null) then 1
                    else 0 end as is_disputed
            from appointment p join duty_day d on d.id = p.duty join agency a on a.id = p.agency
                left join agency_service s on s.id = p.service where {which} order by p.starts_at, p.at
            """
        );

    private static bool IsShown(AppointmentRow it, DateTimeOffset now) =>
        it.EndsAt > now || it.State is AppointmentState.NoShow or AppointmentState.Lifted;

    private static DutyBrief Brief(DutyDayRow row, ILookup<string, DutyService> services, DateTimeOffset now) =>
        new(
            row.Id,
            row.AgencyName,
            row.StartsAt,
            row.EndsAt,
            row.Place,
            [.. services[row.Agency].Select(static it => it.Name)],
            row.CancelledAt is null ? Math.Max(0, row.Slots.Count(it => it > now) - row.BookedAhead) : 0
        );

    private static OwnAppointment View(AppointmentRow it) =>
        new(
            it.Id,
            it.Duty,
            it.AgencyName,
            it.Place,
            it.ServiceName,
            it.PaperList,
            AppointmentRow.Lines(it.Ticked),
            it.StartsAt,
            it.EndsAt,
            it.State,
            it.Dispute,
            it.IsDisputed,
            it.Number
        );
}
