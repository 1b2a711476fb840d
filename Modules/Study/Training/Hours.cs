using System.Globalization;
using Grains.Gatherings;
using Modules.Meetings;
using Modules.Registry;

namespace Modules.Study;

/// <summary>Why a member has no target (Art. 23). The names are stored; never rename one.</summary>
public enum ExemptionGround
{
    Age,
    Illness,
}

/// <summary>A year's hours of one kind.</summary>
/// <param name="Adjustment">The part of the hours that comes from decided disputes.</param>
public sealed record HourFigure(HourKind Kind, double Hours, double Adjustment, HourEvent[] Events);

/// <summary>A member's 学时 in one year.</summary>
/// <param name="Target">Absent for exempt members and for people who are not Party members.</param>
public sealed record YearHours(int Year, double Hours, int? Target, ExemptionGround? Exemption, HourFigure[] Figures);

/// <summary>
/// Calculates 学时 from attendance, check-ins and passed quizzes, so the hours can never disagree with those records.
/// </summary>
public sealed class Hours(HubDatabase database, TrainingPolicies policies, HubCalendar calendar, TimeProvider clock)
    : IFeature
{
    private const int FirstYear = 2000;
    private static readonly string[] CommitteeRoles =
    [
        .. Enum.GetValues<Role>()
            .Where(static role => !Rights.IsPostOfWork(role))
            .Select(static role => role.ToString()),
    ];

    public int ThisYear => calendar.DateOf(clock.Now()).Year;

    /// <summary>The <see cref="HourKind"/> of the gathering <c>g</c>, or null if it gives no hours. Only the tree (<c>b-…</c>) counts, because anyone can found a group.</summary>
    public static Sql KindOfGathering =>
        $"""
            case when substr(g.node, 1, 2) <> 'b-' then null
                when g.type in ('Lesson', 'ThemeDay') then g.type
                when g.type = 'Flash' and exists (select 1 from study_gathering s where s.gathering = g.id)
                    then 'GroupStudy' end
            """;

    public bool IsYear(int year) => year >= FirstYear && year <= ThisYear;

    /// <summary>Reads what a dispute is about, such as <c>2026/lesson</c>.</summary>
    public (int Year, HourKind Kind)? ParseFigure(string? about) =>
        about?.Split('/') is [var text, var name]
        && int.TryParse(text, CultureInfo.InvariantCulture, out var year)
        && IsYear(year)
        && Enum.GetNames<HourKind>().Contains(name, StringComparer.OrdinalIgnoreCase)
            ? (year, Enum.Parse<HourKind>(name, ignoreCase: true))
            : null;

    public async Task<HourFigure> Figure(string member, int year, HourKind kind) =>
        (await Get(member, year)).Figures.First(it => it.Kind == kind);

    public async Task<YearHours> Get(string member, int year) => (await Get([member], year))[member];

    public async Task<Dictionary<string, YearHours>> Get(string[] members, int year)
    {
        var (from, to) = Span(year);
        var sessions = (await Gatherings(members, from, to))
            .Concat(await HalfDays(members, from, to))
            .ToLookup(static it => it.Member, static it => it.Session);
        var courses = (
            await database.Query<(string Member, string Id, string Title, DateTimeOffset At, int Minutes)>(
                $"""
                select a.member, c.id, c.title, a.ends_at, c.course_minutes from training_attempt a
                    join training_class c on c.id = a.class
                where a.member in {members} and c.online = 1 and a.score >= {ClassRules.PassMark}
                    and a.ends_at >= {from} and a.ends_at < {to}
                """
            )
        ).ToLookup(
            static it => it.Member,
            static it => new HourEvent(HourKind.Course, it.Id, it.Title, it.At, it.Minutes / 60.0, null)
        );
        var adjustments = (
            await database.Query<(string Member, string About, string Was, string Wanted)>(
                $"""
                select member, about, was, wanted from correction where member in {members}
                    and field = {CorrectionField.Hours} and state = {CorrectionState.Applied}
                """
            )
        ).ToLookup(
            static it => (it.Member, it.About),
            static it =>
                double.Parse(it.Wanted, CultureInfo.InvariantCulture)
                - double.Parse(it.Was, CultureInfo.InvariantCulture)
        );
        return (await Targets(members, year)).ToDictionary(
            static it => it.Member,
            person =>
            {
                var events = HourRules
                    .Credit(sessions[person.Member], calendar)
                    .Concat(courses[person.Member])
                    .OrderByDescending(static it => it.At)
                    .ToLookup(static it => it.Kind);
                var figures = Array.ConvertAll(Enum.GetValues<HourKind>(), kind =>
                {
                    var adjustment = adjustments[(person.Member, $"{year}/{kind}")].Sum();
                    return new HourFigure(
                        kind,
                        Math.Max(0, events[kind].Sum(static it => it.Hours) + adjustment),
                        adjustment,
                        [.. events[kind]]
                    );
                });
                return new YearHours(year, figures.Sum(static it => it.Hours), person.Target, person.Ground, figures);
            }
        );
    }

    /// <summary>Every year in which the member can have hours, oldest first.</summary>
    public async IAsyncEnumerable<YearHours> History(string member)
    {
        var first = await database.First<long>(
            $"""
            select min(at) from (
                select created_at as at from member where id = {member}
                union all select at from attendance_mark where member = {member}
                union all select h.starts_at from training_check_in k join training_half_day h on h.class = k.class
                    where k.member = {member}) facts
            """
        );
        for (var year = Math.Clamp(calendar.DateOf(first.Moment()).Year, FirstYear, ThisYear); year <= ThisYear; year++)
        {
            yield return await Get(member, year);
        }
    }

    /// <summary>
    /// Officers who checked the member in by name, or entered a session later. They don't decide a dispute about those
    /// hours.
    /// </summary>
    internal async Task<IReadOnlyList<string>> EnteredBy(string member, int year, HourKind kind) =>
        kind switch
        {
            HourKind.Course => [],
            HourKind.Class => await database.Query<string>(
                $"""
                select distinct k.entered_by from training_check_in k join training_half_day h on h.class = k.class
                    and h.nth = k.nth
                where k.member = {member} and k.entered_by is not null and h.starts_at >= {Span(year).From}
                    and h.starts_at < {Span(year).To}
                """
            ),
            _ => await database.Query<string>(
                $"""
                {OwnMarks.EnteredIn(
                    member,
                    Span(year).From,
                    Span(year).To
                )} and {KindOfGathering} = {kind} group by a.actor
                """
            ),
        };

    internal (DateTimeOffset From, DateTimeOffset To) Span(int year) =>
        (
            calendar.At(new DateOnly(year, 1, 1), TimeOnly.MinValue),
            calendar.At(new DateOnly(year + 1, 1, 1), TimeOnly.MinValue)
        );

    private async Task<IEnumerable<(string Member, int? Target, ExemptionGround? Ground)>> Targets(
        string[] members,
        int year
    )
    {
        var policy = await policies.On(new DateOnly(year, 1, 1));
        // A running term counts up to its end, so a secretary sees the higher target from January on.
        var posts = (
            await database.Query<(
                string Member,
                DateTimeOffset Since,
                DateTimeOffset Until,
                DateOnly? BeganOn,
                DateOnly? HandedOverOn
            )>(
                $"""
                select member, since, coalesce(until, {Span(year).To}), coalesce(began_on, case
                    when since >= {Span(year).To} and {RosterAsItWas.HeldPost(Span(year).From)}
                    then {new DateOnly(year, 1, 1)} end), {RosterAsItWas.HandedOverOn}
                from office o
                where member in {members} and role in {CommitteeRoles} and substr(node, 1, 2) = 'b-'
                union all
                select member, since, until, null, null from past_post where member in {members} and role in {CommitteeRoles}
                """
            )
        ).ToLookup(
            static it => it.Member,
            it =>
                (
                    it.BeganOn ?? calendar.DateOf(it.Since),
                    new[]
                    {
                        calendar.DateOf(it.Until.AddMilliseconds(-1)),
                        it.HandedOverOn?.AddDays(-1) ?? DateOnly.MaxValue,
                    }.Min()
                )
        );
        var people = await database.Query<PersonRow>(
            $"""
            select m.id, m.category, e.ground from member m
            left join training_exemption e on e.member = m.id and e.year = (select max(x.year) from training_exemption x
                where x.member = m.id and x.year <= {year})
            where m.id in {members}
            """
        );
        return people.Select(it => (it.Id, TargetOf(it), it.Ground));

        int? TargetOf(PersonRow it) =>
            it.Ground is not null || !Rights.IsPartyMember(it.Category) ? null
            : posts.Contains(it.Id) && HourRules.HasOfficerTarget(year, [.. posts[it.Id]]) ? policy.OfficerHours
            : HourRules.MemberTarget;
    }

    private async Task<IEnumerable<(string Member, AttendedSession Session)>> Gatherings(
        string[] members,
        DateTimeOffset from,
        DateTimeOffset to
    ) =>
        (
            await database.Query<MarkRow>(
                $"""
                select a.member, a.inside, a.at, {KindOfGathering} as kind, g.id, g.topic, g.opened_at, g.closed_at
                from attendance_mark a join gathering g on g.id = a.gathering
                where a.member in {members} and a.at >= {from.AddDays(-1)}
                    and g.opened_at >= {from} and g.opened_at < {to} and g.closed_at is not null and {KindOfGathering} is not null
                    and not exists (select 1 from late_entry late where late.gathering = g.id and late.no_end = 1) order by a.id
                """
            )
        )
            .GroupBy(static it => (it.Member, it.Id))
            .Select(static marks =>
            {
                var it = marks.First();
                var stay = Stay.From(
                    marks.Select(static mark => new AttendanceMark(mark.Member, mark.Inside, mark.At)),
                    it.OpenedAt,
                    it.ClosedAt
                );
                return (
                    it.Member,
                    new AttendedSession(
                        it.Kind,
                        it.Id,
                        it.Topic,
                        it.OpenedAt,
                        it.ClosedAt,
                        TimeSpan.FromSeconds(stay.Seconds)
                    )
                );
            });

    // A code shows when the person arrived. An officer who checks someone in by name vouches for the whole half-day.
    private async Task<IEnumerable<(string Member, AttendedSession Session)>> HalfDays(
        string[] members,
        DateTimeOffset from,
        DateTimeOffset to
    ) =>
        (
            await database.Query<(
                string Member,
                string Id,
                string Title,
                DateTimeOffset Start,
                DateTimeOffset End,
                DateTimeOffset Arrived
            )>(
                $"""
                select k.member, c.id, c.title, h.starts_at, h.ends_at, case when k.entered_by is null then k.at
                    else h.starts_at end
                from training_check_in k join training_half_day h on h.class = k.class and h.nth = k.nth
                    join training_class c on c.id = k.class
                where k.member in {members} and h.starts_at >= {from} and h.starts_at < {to}
                    and h.ends_at <= {clock.Now()}
                """
            )
        ).Select(static it =>
            (it.Member, new AttendedSession(HourKind.Class, it.Id, it.Title, it.Start, it.End, it.End - it.Arrived))
        );

    [method: ExplicitConstructor]
    private sealed record PersonRow(string Id, Category Category, ExemptionGround? Ground);

    [method: ExplicitConstructor]
    private sealed record MarkRow(
        string Member,
        bool Inside,
        DateTimeOffset At,
        HourKind Kind,
        string Id,
        string Topic,
        DateTimeOffset OpenedAt,
        DateTimeOffset ClosedAt
    );
}
