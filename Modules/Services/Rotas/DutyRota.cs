namespace Modules.Services;

/// <param name="Version">The one that the officer has seen; 0 for none.</param>
internal sealed record SetRota(string? RequestId, long Version, RotaPlan? Plan);

/// <summary>
/// Deals out the days of duty by <see cref="Rota"/>, eight weeks ahead. A day that is dealt stays, because people book
/// it.
/// </summary>
[PartOf(OptionalPart.Services)]
internal sealed class DutyRota(
    CommandRunner commands,
    HubDatabase database,
    RotaQueries duties,
    DutyDays dutyDays,
    WorkingDays days
) : IFeature, IJob, INodeEnds
{
    public const int DaysAhead = 56;

    public JobInfo Info { get; } = new("duty-rota", "安排值班", "Plan the duty rota");

    /// <summary>The coming days that nobody has booked, swapped or cancelled are dealt anew.</summary>
    public Task<Refusal?> Set(Actor actor, string node, SetRota request) =>
        commands.Run(actor.Member, request.RequestId, $"rota {node} {request.Version}", async now =>
        {
            if (!Hosts.ActsFor(actor, node))
            {
                return CommonRefusals.NotFound;
            }

            if (
                request.Plan is not { Weekdays: { } weekdays }
                || weekdays.Any(static it => it is < 0 or > 6)
                || DutyHours.Clean(request.Plan.Hours) is not { } hours
            )
            {
                return RotaRefusals.Hours;
            }

            if (
                (
                    request.Version != ((await duties.RotaOf(node))?.Version ?? 0) ? VenueRefusals.Changed
                    : weekdays.Length > 0 && (await Members(node)).Count == 0 ? RotaRefusals.Empty
                    : null
                ) is
                { } refusal
            )
            {
                return refusal;
            }

            var today = days.Calendar.DateOf(now);
            Sql unused =
                $"d.by_rota = 1 and d.version = 0 and not exists (select 1 from appointment where duty = d.id)";
            var untouched = await duties.Read(
                $"a.node = {node} and d.starts_at >= {Midnight(today.AddDays(1))} and {unused}"
            );
            return untouched
                .Aggregate(Save(node, new RotaPlan(weekdays, hours), request.Version, today), static (all, it) =>
                    all.Then(it.Lock())
                        .Must(
                            $"delete from duty_day where id = {it.Id} and not exists (select 1 from appointment where duty = {it.Id})"
                        )
                )
                .Then(await Deal(node, new RotaPlan(weekdays, hours), today, [.. untouched.Select(static it => it.Id)]))
                .Audit(RotaActions.Plan, node);
        });

    public async Task Run(IGrainFactory grains, DateTimeOffset now, CancellationToken cancellation)
    {
        var today = days.Calendar.DateOf(now);
        // The days of an agency that has left the directory go back to the rota.
        var orphaned = await duties.Read(
            $"d.starts_at > {now} and d.cancelled_at is null and a.removed_at is not null"
        );
        await JobTurn.Each(orphaned, async row =>
            await commands.Run(
                (await dutyDays.Cancel(row, "", now))
                    .May($"update duty_day set by_rota = 0 where id = {row.Id}")
                    .May($"update rota set planned_on = {today.AddDays(-1)} where node = {row.Node}")
            )
        );

        var due = await database.Query<RotaRow>($"select * from rota where planned_on < {today}", cancellation);
        await JobTurn.Each(due, async rota =>
            await commands.Run(
                new Changes()
                    .Must(
                        $"update rota set planned_on = {today} where node = {rota.Node} and version = {rota.Version} and planned_on < {today}"
                    )
                    .Then(await Deal(rota.Node, rota.Plan, today, []))
            )
        );
    }

    public static Changes Save(string node, RotaPlan plan, long version, DateOnly plannedOn) =>
        new Changes().Must(
            $"""
            insert into rota (node, weekdays, starts, ends, slot_minutes, place, planned_on, version)
            values ({node}, {plan.Weekdays.Distinct().Sum(static it => 1 << it)}, {plan.Hours.Starts},
                {plan.Hours.Ends}, {plan.Hours.SlotMinutes}, {plan.Hours.Place}, {plannedOn}, {version + 1})
            on conflict (node) do update set weekdays = excluded.weekdays, starts = excluded.starts,
                ends = excluded.ends, slot_minutes = excluded.slot_minutes, place = excluded.place,
                planned_on = excluded.planned_on, version = excluded.version
            where rota.version = {version}
            """
        );

    /// <summary>
    /// The days follow their agencies. Where both nodes have a rota, that of the one that stays goes on.
    /// </summary>
    void INodeEnds.Merges(Changes changes, string node, string into, TreeEvent change) =>
        changes
            .May(
                $"update rota set node = {into} where node = {node} and not exists (select 1 from rota where node = {into})"
            )
            .May($"delete from rota where node = {node}");

    void INodeEnds.Ends(Changes changes, string node, TreeEvent change) =>
        changes.May($"delete from rota where node = {node}");

    /// <param name="dropped">Days that the same commit deletes.</param>
    private async Task<Changes> Deal(string node, RotaPlan plan, DateOnly today, string[] dropped)
    {
        var past = (
            await database.Query<(
                string Id,
                string Agency,
                DateTimeOffset At,
                bool ByRota,
                long? CancelledAt,
                long? Entered
            )>(
                $"""
                select d.id, d.agency, d.starts_at, d.by_rota, d.cancelled_at,
                    case when d.by_rota = 0 then coalesce(d.entered_at, d.starts_at) end
                from duty_day d join agency a on a.id = d.agency
                where a.node = {node} and d.starts_at > {Midnight(today.AddMonths(-2 * Rota.Months))}
                """
            )
        ).Where(it => !dropped.Contains(it.Id)).ToArray();
        DateOnly[] open =
        [
            .. Enumerable
                .Range(1, DaysAhead)
                .Select(today.AddDays)
                .Where(day => plan.Weekdays.Contains((int)day.DayOfWeek) && !days.IsHoliday(day))
                .Except(past.Where(static it => it.ByRota).Select(it => days.Calendar.DateOf(it.At))),
        ];
        if (open is not [var first, ..] || await Members(node) is not { Count: > 0 } known)
        {
            return new Changes();
        }

        // Had a newcomer joined today, it would have to catch up on the weeks that are dealt already.
        RotaMember[] members =
        [
            .. known.Select(it => new RotaMember(
                it.Id,
                it.Since < Midnight(first) ? it.Since.Value : Midnight(first),
                it.Listed
            )),
        ];
        List<RotaTurn> turns =
        [
            .. past.Where(static it => it.CancelledAt is null)
                .Select(static it => new RotaTurn(it.Agency, it.At, it.Entered?.Moment())),
        ];
        Sql again = $"on conflict (agency) do update set since = excluded.since";
        var changes = new Changes()
            .NotifyOpenPages(DutyDayRow.Notice, node)
            .Insert($"rota_agency (agency, since)", members, static it => $"{it.Id}, {it.Since}", again);
        foreach (var day in open)
        {
            var at = Midnight(day).AddMinutes(plan.Hours.Starts);
            turns.Add(new RotaTurn(Rota.Line(members, turns, at)[0], at));
            changes.Then(DutyDays.Insert(Ids.New("dd-"), turns[^1].Member, Midnight(day), plan.Hours, byRota: true));
        }

        return changes;
    }

    private Task<IReadOnlyList<(string Id, DateTimeOffset? Since, DateTimeOffset Listed)>> Members(string node) =>
        database.Query<(string, DateTimeOffset?, DateTimeOffset)>(
            $"""
            select a.id, r.since, a.created_at from agency a left join rota_agency r on r.agency = a.id
            where a.node = {node} and a.kind = 'Agency' and a.removed_at is null order by a.position, a.id
            """
        );

    private DateTimeOffset Midnight(DateOnly day) => days.Calendar.At(day, TimeOnly.MinValue);
}
