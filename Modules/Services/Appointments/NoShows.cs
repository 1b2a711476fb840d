using System.Text.Json.Serialization;
using Modules.Cases;

namespace Modules.Services;

/// <param name="Name">Left out if the officer who issued the link may not know who booked. Such a booking is always shown as open.</param>
/// <param name="Ready">How many of the <paramref name="Papers"/> the person has ticked.</param>
/// <param name="IsToday">It has begun today, so a no-show can be entered.</param>
internal sealed record Visitor(
    string Id,
    DateTimeOffset At,
    string Number,
    string? Name,
    string? Service,
    int Papers,
    int Ready,
    AppointmentState State,
    bool IsDisputed,
    bool IsToday
);

/// <param name="Withheld">Appointments of the reader's own branch and colleagues, which only a link shows.</param>
internal sealed record VisitorList([property: JsonIgnore] string Node, Visitor[] Visitors, int Withheld);

/// <param name="Missed">Else the entry is taken back.</param>
internal sealed record EnterNoShow(string? RequestId, [property: JsonRequired] bool Missed);

internal sealed record DisputeNoShow(
    string? RequestId,
    [Optional, Text(CaseFile.MaxText, Lines = true)] string? Reason
);

/// <summary>
/// The list at the counter, and no-shows. Whoever belongs to the person's branch or employer sees neither, whatever their post,
/// and no more by a link that they have issued.
/// </summary>
internal sealed class NoShows(
    CommandRunner commands,
    HubDatabase database,
    AppointmentQueries appointments,
    RotaQueries duties,
    CaseService cases,
    ActivityNotices notices,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    private static readonly Limit DecidedWithin = Limit.WorkingDays(5);

    public async Task<VisitorList?> Visitors(DutyCaller caller, string duty)
    {
        if (await duties.SpokenFor(caller, duty) is not { } day)
        {
            return null;
        }

        var rows = await appointments.Read($"p.duty = {duty} and p.{DutyDayRow.Holds} and {SeenBy(caller)}");
        var (names, now) = (await Names(caller, [.. rows.Select(static it => it.Member)]), clock.Now());
        return new VisitorList(
            day.Node,
            [
                .. rows.Select(it =>
                    names.TryGetValue(it.Member, out var name)
                        ? new Visitor(
                            it.Id,
                            it.StartsAt,
                            it.Number,
                            name,
                            it.ServiceName,
                            it.PaperList.Length,
                            it.PaperList.Intersect(AppointmentRow.Lines(it.Ticked)).Count(),
                            it.State,
                            it.IsDisputed,
                            IsToday(it, now)
                        )
                        : new Visitor(
                            it.Id,
                            it.StartsAt,
                            it.Number,
                            null,
                            it.ServiceName,
                            0,
                            0,
                            AppointmentState.Booked,
                            false,
                            IsToday(it, now)
                        )
                ),
            ],
            Math.Max(0, day.Booked - rows.Count)
        );
    }

    /// <summary>The row keeps who entered it. A line in the audit would let an officer guess whose it is.</summary>
    public Task<Refusal?> Enter(DutyCaller caller, string id, EnterNoShow request) =>
        commands.Run(caller.Id, request.RequestId, $"no-show {id} {request.Missed}", async now =>
            await appointments.Read($"p.id = {id} and p.{DutyDayRow.Holds} and {SeenBy(caller)}") is not [var row]
            || !caller.SpeaksFor(row.Agency, row.Node)
                ? CommonRefusals.NotFound
            : (await Names(caller, [row.Member])).Count == 0 ? await EnterUnseen(caller, row, request.Missed, now)
            : request.Missed == (row.State == AppointmentState.NoShow) ? new Changes()
            : request.Missed && (row.State != AppointmentState.Booked || !IsToday(row, now))
                ? AppointmentRefusals.NoShowDay
            : await Record(caller, row, request.Missed, now)
        );

    /// <summary>有误, as a case at the directory's desk, because a correction would go to the person's branch.</summary>
    public Task<Refusal?> Dispute(Actor actor, string id, DisputeNoShow request) =>
        commands.Run(actor.Member, request.RequestId, $"dispute {id}", async now =>
        {
            if (await appointments.Read($"p.id = {id} and p.member = {actor.Member}") is not [var row])
            {
                return CommonRefusals.NotFound;
            }

            if (row.Dispute is not null || row.State != AppointmentState.NoShow)
            {
                return row.State is AppointmentState.NoShow or AppointmentState.Lifted
                    ? new Changes()
                    : AppointmentRefusals.NoShowNone;
            }

            var barred = await database.Query<string>(
                $"""
                select distinct o.member from office o join node n on n.id = o.node
                    join node desk on desk.id = {row.Node}
                where o.ended_at is null and substr(desk.path, 1, length(n.path)) = n.path and o.member <> {actor.Member}
                    and (o.member = {row.MissedBy ?? ""} or {IsCloseTo($"{actor.Member}", $"o.member")})
                """
            );
            var filed = await cases.File(
                CaseCaller.From(actor),
                new NewCase(
                    CaseKind.NoShow,
                    row.Node,
                    DecidedWithin,
                    TitleOf(row),
                    request.Reason ?? "",
                    [CaseParty.From(actor), .. barred.Select(CaseParty.Barred)]
                ),
                now,
                file =>
                    new Changes().Must(
                        $"update appointment set dispute = {file.Id} where id = {id} and dispute is null"
                    )
            );

            // If only the person's own people could decide, the doubt counts for the person.
            return filed.Refusal == CaseRefusals.NoDesk
                ? new Changes().Must($"update appointment set state = 'Lifted' where id = {id} and state = 'NoShow'")
                : filed;
        });

    /// <summary>The answer depends on the day alone, so that trying tells nothing of what was entered before.</summary>
    private async Task<Changes> EnterUnseen(DutyCaller caller, AppointmentRow row, bool missed, DateTimeOffset now) =>
        !IsToday(row, now) ? AppointmentRefusals.NoShowDay
        : row.State == (missed ? AppointmentState.Booked : AppointmentState.NoShow)
            ? await Record(caller, row, missed, now)
        : new Changes().Must($"update appointment set at = at where id = {row.Id}");

    private async Task<Changes> Record(DutyCaller caller, AppointmentRow row, bool missed, DateTimeOffset now) =>
        new Changes()
            .Must(
                $"""
                update appointment set state = {(missed ? AppointmentState.NoShow : AppointmentState.Lifted)},
                    missed_by = coalesce(missed_by, {caller.Id}) where id = {row.Id} and state = {row.State}
                """
            )
            .Then(
                await notices.Send(
                    new ActivityNotice(
                        missed ? ActivityNews.NoShow : ActivityNews.NoShowLifted,
                        row.Duty,
                        TitleOf(row),
                        "",
                        now
                    ),
                    $"{row.Member}"
                )
            );

    /// <summary>Whoever issued a link has seen its code, so it names nobody who is withheld from them.</summary>
    private async Task<Dictionary<string, string>> Names(DutyCaller caller, string[] people)
    {
        var shown = caller.Contact?.LinkedBy is { } issuer
            ? (Sql)$"not {IsCloseTo($"person.id", $"{issuer}")}"
            : $"1 = 1";
        return (
            await database.Query<(string Id, string Name)>(
                $"select person.id, person.name from member person where person.id in {people} and {shown}"
            )
        ).ToDictionary();
    }

    private static Sql SeenBy(DutyCaller caller) =>
        caller.Officer is { } officer ? (Sql)$"not {IsCloseTo($"p.member", $"{officer.Member}")}" : $"1 = 1";

    /// <summary>
    /// The other one lives or holds a post in the person's branch or one of its groups, or works in or heads the same
    /// enterprise.
    /// </summary>
    private static Sql IsCloseTo(Sql person, Sql other) =>
        $"""
            (exists (
                select 1 from member pm join node home on home.id = pm.node
                join node x on x.id in (select node from member where id = {other} union select node from office
                    where member = {other} and ended_at is null)
                where pm.id = {person} and case when x.kind = 'Group' then x.parent else x.id end = case
                    when home.kind = 'Group' then home.parent else home.id end)
            or exists (
                select 1 from enterprise_member pe join enterprise e on e.id = pe.enterprise
                where pe.member = {person} and pe.ended_at is null
                    and (e.holder = {other} or exists (select 1 from enterprise_member oe where oe.enterprise = e.id
                        and oe.member = {other} and oe.ended_at is null))))
            """;

    private bool IsToday(AppointmentRow row, DateTimeOffset now) =>
        row.StartsAt <= now && calendar.DateOf(row.StartsAt) == calendar.DateOf(now);

    private string TitleOf(AppointmentRow row) =>
        $"{row.AgencyName} {new TimeRange(row.StartsAt, row.EndsAt).Text(calendar)}";
}

/// <summary>
/// A disputed no-show as a kind of case. The no-show counts until the answer lifts it, and one that is lifted never
/// comes back.
/// </summary>
internal sealed class NoShowKind(HubDatabase database) : IFeature, ICaseKind
{
    public const string Lifted = "lifted";

    public CaseKind Kind => CaseKind.NoShow;

    public CaseTerms Terms { get; } =
        new(Rights.CommitteeRoles)
        {
            RaiseWithin = Limit.CalendarDays(30),
            Outcomes = [Lifted, "upheld"],
            Without = [CaseStep.Decline],
        };

    public async Task<Changes> After(CaseStep taken, CaseFile file) =>
        taken switch
        {
            CaseStep.Answer when file.Answers[^1].Outcome == Lifted => new Changes().May(
                $"update appointment set state = 'Lifted' where dispute = {file.Id}"
            ),
            CaseStep.Answer
                when await database.First<string>(
                    $"select id from appointment where dispute = {file.Id} and state = 'Lifted'"
                )
                    is not null => AppointmentRefusals.NoShowNone,
            CaseStep.Withdraw => new Changes().May($"update appointment set dispute = null where dispute = {file.Id}"),
            _ => new Changes(),
        };
}
