namespace Modules.Cases;

/// <summary>Whole hours of a working day. The desk closes at the beginning of <paramref name="Closes"/>.</summary>
internal sealed record DeskHours(int Opens, int Closes);

[method: ExplicitConstructor]
internal sealed record DeskHoursVersion(
    int Version,
    int Opens,
    int Closes,
    DateOnly Starts,
    string Source,
    string SetByName
);

internal sealed record SetDeskHours(
    string? RequestId,
    int Opens,
    int Closes,
    DateOnly? Starts,
    [Text(500)] string? Source
);

/// <param name="Officers">A week each in this order, beginning with this week. None: the secretary always.</param>
internal sealed record SetDeskRota(string? RequestId, string?[]? Officers, FieldValues? Was = null) : IEdit;

internal sealed record DutyWeek(DateOnly Monday, string Member, string Name);

/// <param name="Weeks">One round from this week on; empty without a rota.</param>
internal sealed record DeskRota(string Node, string NodeName, bool MaySet, DeskOfficer[] Officers, DutyWeek[] Weeks);

/// <param name="Versions">The newest first.</param>
internal sealed record DeskDutyView(
    DeskHours Hours,
    bool MaySetHours,
    IReadOnlyList<DeskHoursVersion> Versions,
    DeskRota[] Desks
);

/// <summary>
/// Desk hours, which the root's secretary sets for the hub, and who is on duty at a desk outside them.
/// </summary>
internal sealed class DeskDuty(
    CommandRunner commands,
    HubDatabase database,
    ConsultationQueries consultations,
    WorkingDays days,
    TimeProvider clock
) : IFeature, INodeEnds
{
    private const int Week = 7;
    private static readonly DeskHours Standard = new(9, 18);

    public async Task<DeskHours> Hours(DateTimeOffset at, CancellationToken cancellation = default) =>
        (await Versions(cancellation)).FirstOrDefault(it => it.Starts <= days.Calendar.DateOf(at)) is { } set
            ? new DeskHours(set.Opens, set.Closes)
            : Standard;

    /// <summary>
    /// Null within desk hours. The first of the desk stands in for whoever on the rota is not among
    /// <paramref name="desk"/>.
    /// </summary>
    public async Task<string?> OnDuty(string node, IReadOnlyList<DeskOfficer> desk, DateTimeOffset at)
    {
        var (hours, hour) = (await Hours(at), at.ToOffset(days.Calendar.Offset).Hour);
        if (desk is [] || (days.IsWorking(days.Calendar.DateOf(at)) && hour >= hours.Opens && hour < hours.Closes))
        {
            return null;
        }

        return await Round(node, at, default) is [var first, ..] && desk.Any(it => it.Member == first)
            ? first
            : desk[0].Member;
    }

    public async Task<DeskDutyView> Read(Actor actor, CancellationToken cancellation = default)
    {
        var (now, desks) = (clock.Now(), new List<DeskRota>());
        foreach (
            var (node, name) in await database.Query<(string, string)>(
                $"select id, name from node where id in {ConsultationQueries.DesksOf(actor)} order by path",
                cancellation
            )
        )
        {
            var officers = await consultations.Officers(node, now, cancellation);
            var round = (await Round(node, now, cancellation)).Select(member =>
                officers.FirstOrDefault(it => it.Member == member) ?? officers[0]
            );
            desks.Add(
                new DeskRota(
                    node,
                    name,
                    Rights.LeadsDesk(actor, node),
                    [.. officers],
                    [.. round.Select((it, nth) => new DutyWeek(MondayOf(now).AddDays(nth * Week), it.Member, it.Name))]
                )
            );
        }

        return new DeskDutyView(
            await Hours(now, cancellation),
            Rights.AuthorizePolicy(actor) is null,
            await Versions(cancellation),
            [.. desks]
        );
    }

    public Task<Refusal?> SetHours(Actor actor, SetDeskHours request) =>
        commands.Run(actor.Member, request.RequestId, "desk hours", now =>
        {
            var (today, source) = (days.Calendar.DateOf(now), Texts.Required(() => request.Source));
            var isComplete =
                request is { Opens: >= 0, Closes: <= 24 }
                && request.Opens < request.Closes
                && request.Starts > today
                && request.Starts <= today.AddYears(2)
                && source is not null;
            return Task.FromResult(
                Rights.AuthorizePolicy(actor)
                    ?? (isComplete ? null : ConsultationRefusals.DeskHours)
                    ?? new Changes()
                        .Audit(
                            DeskDutyActions.Hours,
                            actor.Offices.First(static it => Rights.IsRoot(it.Path)).Node,
                            $"{request.Opens}-{request.Closes}"
                        )
                        .Must(
                            $"""
                            insert into desk_hours (version, opens, closes, starts, source, set_by, set_at)
                            select coalesce(max(version), 0) + 1, {request.Opens}, {request.Closes}, {request.Starts},
                                {source}, {actor.Member}, {now} from desk_hours
                            """
                        )
            );
        });

    public Task<Refusal?> SetRota(Actor actor, string node, SetDeskRota request) =>
        commands.Run(actor.Member, request.RequestId, $"desk rota {node}", async now =>
        {
            var stored = await database.First<string>($"select officers from desk_rota where node = {node}");
            var eligible = (await consultations.Officers(node, now)).Select(static it => it.Member).ToArray();
            var round = (await Round(node, now, default)).Intersect(eligible);
            var clash = Edits.Merge(request, request with { Officers = [.. round] }, out var edit);
            var officers = (edit.Officers ?? []).Distinct().ToArray();
            return Rights.AuthorizeDesk(actor, node)
                ?? (
                    !Rights.LeadsDesk(actor, node) ? ConsultationRefusals.DeskRota
                    : officers.Except(eligible).Any() ? ConsultationRefusals.DeskRotaOfficers
                    : clash
                )
                ?? new Changes()
                    .Audit(DeskDutyActions.Rota, node)
                    .Must(
                        $"""
                        insert into desk_rota (node, officers, monday)
                        values ({node}, {string.Join('\n', officers)}, {MondayOf(now)})
                        on conflict (node) do update set officers = excluded.officers, monday = excluded.monday
                        where desk_rota.officers = {stored ?? ""}
                        """
                    );
        });

    void INodeEnds.Merges(Changes changes, string node, string into, TreeEvent change) =>
        changes.May($"delete from desk_rota where node = {node}");

    void INodeEnds.Ends(Changes changes, string node, TreeEvent change) =>
        changes.May($"delete from desk_rota where node = {node}");

    private Task<IReadOnlyList<DeskHoursVersion>> Versions(CancellationToken cancellation) =>
        database.Query<DeskHoursVersion>(
            $"""
            select h.version, h.opens, h.closes, h.starts, h.source, m.name as set_by_name from desk_hours h
                join member m on m.id = h.set_by order by h.version desc
            """,
            cancellation
        );

    /// <summary>The rota's officers, beginning with the one whose week it is.</summary>
    private async Task<string[]> Round(string node, DateTimeOffset at, CancellationToken cancellation)
    {
        if (
            await database.First<RotaRow>(
                $"select officers, monday from desk_rota where node = {node} and officers <> ''",
                cancellation
            )
            is not { } rota
        )
        {
            return [];
        }

        var officers = rota.Officers.Split('\n');
        var turn = Math.Max(0, MondayOf(at).DayNumber - rota.Monday.DayNumber) / Week % officers.Length;
        return [.. officers[turn..], .. officers[..turn]];
    }

    private DateOnly MondayOf(DateTimeOffset at) =>
        days.Calendar.DateOf(at).AddDays(-(days.Calendar.DateOf(at).DayNumber % Week));

    [method: ExplicitConstructor]
    private sealed record RotaRow(string Officers, DateOnly Monday);
}

/// <summary>The audit's names for what is done here. They are stored: never rename one.</summary>
internal static class DeskDutyActions
{
    public const string Hours = "desk.hours";
    public const string Rota = "desk.rota";
}
