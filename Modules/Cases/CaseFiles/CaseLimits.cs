namespace Modules.Cases;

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
    [Text(500)] string? Source
);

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
    private const int MaxDays = 365;

    /// <summary>What holds for a case that is filed now.</summary>
    public async Task<Limit> Get(CaseLimit name, DateTimeOffset now, CancellationToken cancellation = default) =>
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

    public Task<Refusal?> Set(Actor actor, SetCaseLimit request) =>
        commands.Run(actor.Member, request.RequestId, $"case limit {request.Name}", now =>
        {
            var (today, source) = (calendar.DateOf(now), Texts.Required(() => request.Source));
            var isComplete =
                request is { Name: { } name, Days: >= 1 and <= MaxDays }
                && Enum.IsDefined(name)
                && request.Starts > today
                && request.Starts <= today.AddYears(2)
                && source is not null;
            return Task.FromResult(
                Rights.AuthorizePolicy(actor)
                    ?? (isComplete ? null : CaseRefusals.LimitValues)
                    ?? new Changes()
                        .Audit(
                            CaseActions.Limit,
                            actor.Offices.First(static it => Rights.IsRoot(it.Path)).Node,
                            $"{request.Name} {request.Days}"
                        )
                        .Must(
                            $"""
                            insert into case_limit (name, version, days, starts, source, set_by, set_at)
                            select {request.Name}, coalesce(max(version), 0) + 1, {request.Days}, {request.Starts}, {source},
                                {actor.Member}, {now} from case_limit where name = {request.Name}
                            """
                        )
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
