using System.Text.Json.Serialization;

namespace Modules.Services;

internal sealed record AddDutyDay(
    string? RequestId,
    string? Agency,
    [property: JsonRequired] DateOnly Day,
    DutyHours? Hours
);

/// <param name="With">The other agency's day.</param>
/// <param name="Agrees">Else the agency takes its consent back, or declines.</param>
/// <param name="Who">From an officer: who at the agency said so.</param>
internal sealed record SwapDuty(
    string? RequestId,
    string? With,
    [property: JsonRequired] bool Agrees,
    [Optional, Text(60)] string? Who
);

/// <summary>What an agency does with single days: it adds, cancels and swaps them.</summary>
internal sealed class DutyDays(
    CommandRunner commands,
    HubDatabase database,
    RotaQueries duties,
    ActivityNotices notices,
    HubCalendar calendar
) : IFeature
{
    private const int DaysAhead = 90;

    public Task<Refusal?> Add(DutyCaller caller, AddDutyDay request) =>
        commands.Run(caller.Id, request.RequestId, $"add duty {request.Agency} {request.Day.Text()}", async now =>
        {
            if (
                await database.First<string>(
                    $"select node from agency where id = {request.Agency ?? ""} and kind <> 'Unit' and removed_at is null"
                )
                    is not { } node
                || !caller.SpeaksFor(request.Agency!, node)
            )
            {
                return CommonRefusals.NotFound;
            }

            var (id, today) = (Ids.New("dd-"), calendar.DateOf(now));
            if (
                DutyHours.Clean(request.Hours) is not { } hours
                || request.Day < today
                || request.Day > today.AddDays(DaysAhead)
            )
            {
                return RotaRefusals.Hours;
            }

            var midnight = calendar.At(request.Day, TimeOnly.MinValue);
            Sql overlapping = $"""
                select count(*) from duty_day
                where agency = {request.Agency} and cancelled_at is null
                    and starts_at < {midnight.AddMinutes(hours.Ends)}
                    and ends_at > {midnight.AddMinutes(hours.Starts)}
                """;
            return midnight.AddMinutes(hours.Ends) <= now ? RotaRefusals.Hours
                : await database.First<long>(overlapping) > 0 ? RotaRefusals.Twice
                : new Changes()
                    .Must($"update agency set name = name where id = {request.Agency}")
                    .Then(Insert(id, request.Agency!, midnight, hours, byRota: false))
                    .Must($"update duty_day set entered_at = {now} where id = {id} and ({overlapping}) = 1")
                    .Audit(RotaActions.Add, node, id)
                    .Then(caller.LinkUsed())
                    .NotifyOpenPages(DutyDayRow.Notice, id);
        });

    public Task<Refusal?> Cancel(DutyCaller caller, string id, ReasonedRequest request) =>
        commands.Run(caller.Id, request.RequestId, $"cancel {id}", async now => await duties.SpokenFor(caller, id)
                is not { } row
                ? CommonRefusals.NotFound
            : !row.IsOpenAt(now) ? AppointmentRefusals.DutyOver
            : Texts.Required(() => request.Reason) is not { } reason ? ActivityRefusals.Reason
            : (await Cancel(row, reason, now)).Audit(RotaActions.Cancel, row.Node, id).Then(caller.LinkUsed()));

    /// <summary>
    /// Each agency says it for its own day, and the second consent makes the swap. People had booked the agency, so
    /// their appointments are called off.
    /// </summary>
    public Task<Refusal?> Swap(DutyCaller caller, string id, SwapDuty request) =>
        commands.Run(caller.Id, request.RequestId, $"swap {id} {request.With} {request.Agrees}", async now =>
        {
            if (
                await duties.SpokenFor(caller, id) is not { } own
                || await duties.Read($"d.id = {request.With ?? ""} and a.node = {own.Node}") is not [var other]
            )
            {
                return CommonRefusals.NotFound;
            }

            // Always in the same order, so that two consents at once do not wait for each other.
            var changes = new[] { own, other }
                .OrderBy(static it => it.Id, StringComparer.Ordinal)
                .Aggregate(new Changes(), static (all, it) => all.Then(it.Lock()));
            if (!request.Agrees)
            {
                return changes.May(
                    $"""
                    update duty_day set swap_with = null, swap_by = '', version = version + 1
                        where (id = {own.Id} and swap_with = {other.Id}) or (id = {other.Id} and swap_with = {own.Id})
                    """
                );
            }

            if (
                own.Agency == other.Agency
                || new[] { own, other }.Any(it => it.CancelledAt is not null || it.StartsAt <= now)
            )
            {
                return RotaRefusals.Swap;
            }

            return (caller.Contact?.Name ?? Texts.Required(() => request.Who)) is not { } who ? RotaRefusals.Who
                : other.SwapWith != own.Id
                    ? changes
                        .Must(
                            $"update duty_day set swap_with = {other.Id}, swap_by = {who}, version = version + 1 where id = {id}"
                        )
                        .Audit(RotaActions.Consent, own.Node, id)
                        .Then(caller.LinkUsed())
                : changes
                    .Then(await CallOff(own, "", now))
                    .Then(await CallOff(other, "", now))
                    .Audit(RotaActions.Swap, own.Node, $"{id} {other.Id}")
                    .Then(caller.LinkUsed())
                    .Must($"update duty_day set agency = {other.Agency}, swap_by = {who} where id = {id}")
                    .Must($"update duty_day set agency = {own.Agency}, swap_by = {other.SwapBy} where id = {other.Id}");
        });

    public static Changes Insert(string id, string agency, DateTimeOffset midnight, DutyHours hours, bool byRota) =>
        new Changes().Must(
            $"""
            insert into duty_day (id, agency, starts_at, ends_at, slot_minutes, place, by_rota)
            values ({id}, {agency}, {midnight.AddMinutes(hours.Starts)}, {midnight.AddMinutes(hours.Ends)},
                {hours.SlotMinutes}, {hours.Place}, {byRota})
            """
        );

    internal async Task<Changes> Cancel(DutyDayRow row, string reason, DateTimeOffset now) =>
        row.Lock()
            .Then(await CallOff(row, reason, now))
            .Must($"update duty_day set cancelled_at = {now}, reason = {reason} where id = {row.Id}");

    /// <summary>
    /// Ends what hung on this agency's having this day: appointments, the waiting list, and consents to a swap.
    /// </summary>
    private async Task<Changes> CallOff(DutyDayRow row, string reason, DateTimeOffset now)
    {
        Sql booked = $"select member from appointment where duty = {row.Id} and state = 'Booked' and ends_at > {now}";
        return (
            await notices.Send(
                new ActivityNotice(
                    ActivityNews.DutyCancelled,
                    row.Id,
                    $"{row.AgencyName} {row.Time.Text(calendar)}",
                    reason,
                    now
                ),
                booked,
                urgency: Urgency.Alarm
            )
        )
            .May(
                $"update appointment set state = 'CalledOff' where duty = {row.Id} and state = 'Booked' and ends_at > {now}"
            )
            .May($"delete from appointment_wait where duty = {row.Id}")
            .May(
                $"update duty_day set swap_with = null, swap_by = '', version = version + 1 where id = {row.Id} or swap_with = {row.Id}"
            );
    }
}
