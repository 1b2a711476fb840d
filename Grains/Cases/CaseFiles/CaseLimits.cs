using Dapper;
using Storage;

namespace Grains.Cases;

/// <summary>Limits of cases that are policy. The names are stored; never rename one.</summary>
public enum CaseLimit
{
    Appeal,
    Service,
    ServicePart,
    Mediation,
}

/// <summary>A new version of a limit, for the cases that are filed from <paramref name="Starts"/> on.</summary>
public sealed record SetCaseLimit(
    string? RequestId,
    CaseLimit? Name,
    int Days,
    DateOnly? Starts,
    string? Source,
    FieldValues? Was = null
) : IEdit;

[method: ExplicitConstructor]
public sealed record CaseLimitVersion(
    CaseLimit Name,
    int Version,
    int Days,
    DateOnly Starts,
    string Source,
    string SetByName
);

/// <summary>A limit as it holds today, and its versions with the newest first.</summary>
public sealed record CaseLimitView(CaseLimit Name, Limit Today, CaseLimitVersion[] Versions);

/// <summary>Keeps the versions of the limits. The root's secretary sets them.</summary>
public sealed class CaseLimits(CommandRunner commands, HubDatabase database, HubCalendar calendar) : IFeature
{
    private const int DaysMost = 365;
    private const int SourceMost = 500;

    /// <summary>What holds for a case that is filed now.</summary>
    public async Task<Limit> Of(CaseLimit name, DateTimeOffset now, CancellationToken cancellation = default) =>
        (await All(now, cancellation)).Single(it => it.Name == name).Today;

    public async Task<CaseLimitView[]> All(DateTimeOffset now, CancellationToken cancellation = default)
    {
        var versions = (
            await database.Query<CaseLimitVersion>(
                $"""
                select l.name, l.version, l.days, l.starts, l.source, m.name as set_by_name from case_limit l
                    join member m on m.id = l.set_by order by l.version desc
                """,
                cancellation
            )
        ).ToLookup(static it => it.Name);
        return Array.ConvertAll(Enum.GetValues<CaseLimit>(), name => new CaseLimitView(
            name,
            versions[name].FirstOrDefault(it => it.Starts <= calendar.DateOf(now)) is { } set
                ? Standard(name) with
                {
                    Count = set.Days,
                }
                : Standard(name),
            [.. versions[name]]
        ));
    }

    public Task<Refusal?> Set(Actor by, SetCaseLimit asked) =>
        commands.Run(by.Member, asked.RequestId, $"case limit {asked.Name}", async now =>
        {
            if (Rights.AskPolicy(by) is { } refusal)
            {
                return refusal;
            }

            if (Array.Find(await All(now), it => it.Name == asked.Name) is not { } limit)
            {
                return CaseRefusals.LimitValues;
            }

            var newest = limit.Versions.FirstOrDefault();
            var stored = asked with { Days = newest?.Days ?? limit.Today.Count, Starts = newest?.Starts };
            if (Edits.Merge(asked, stored, out var edit) is { } clash)
            {
                return clash;
            }

            var (today, source) = (calendar.DateOf(now), CaseFile.Clean(edit.Source, most: SourceMost));
            var isComplete =
                edit.Days is >= 1 and <= DaysMost
                && edit.Starts > today
                && edit.Starts <= today.AddYears(2)
                && source is not null;
            var version = (newest?.Version ?? 0) + 1;
            return !isComplete
                ? CaseRefusals.LimitValues
                : new Changes()
                    .Audit(
                        CaseActions.Limit,
                        by.Offices.First(static it => Rights.IsRoot(it.Path)).Node,
                        $"{edit.Name} {edit.Days}"
                    )
                    .Must(
                        $"""
                        insert into case_limit (name, version, days, starts, source, set_by, set_at)
                        values ({edit.Name}, {version}, {edit.Days}, {edit.Starts}, {source}, {by.Member}, {now})
                        on conflict do nothing
                        """
                    );
        });

    private static Limit Standard(CaseLimit name) =>
        name switch
        {
            CaseLimit.Appeal => Limit.CalendarDays(60),
            CaseLimit.Service => Limit.WorkingDays(3),
            CaseLimit.ServicePart => Limit.WorkingDays(2),
            _ => Limit.CalendarDays(90),
        };
}
