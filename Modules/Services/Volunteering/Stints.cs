using System.Text.Json.Serialization;

namespace Modules.Services;

/// <summary>The names are stored; never rename one.</summary>
internal enum StintState
{
    Reported,
    Confirmed,
    Refused,
    Withdrawn,
}

/// <summary>Voluntary work on one day. Nothing says where it was.</summary>
/// <param name="Minutes">Without travel.</param>
/// <param name="Name">Of the person.</param>
/// <param name="Answer">Why the host refused it, or took its confirmation back.</param>
[method: ExplicitConstructor]
internal sealed record Stint(
    string Id,
    [property: JsonIgnore] string Member,
    string Name,
    [property: JsonIgnore] string Host,
    string HostName,
    DateOnly Day,
    int Minutes,
    bool FrontLine,
    string Work,
    StintState State,
    string Answer,
    DateTimeOffset? DecidedAt
)
{
    /// <summary>It is one of the year's 一线 stints.</summary>
    public bool Counts { get; init; }

    /// <summary>Where it is confirmed: at the host, or above it if the host has nobody but the member.</summary>
    [JsonIgnore]
    public string? Desk { get; init; }

    [JsonIgnore]
    public DateTimeOffset ReportedAt { get; init; }
}

/// <param name="Minutes">Without travel.</param>
internal sealed record StintFacts(DateOnly Day, int Minutes, bool FrontLine, [Text(60)] string Work);

/// <summary>A member asks a host to confirm what they did.</summary>
internal sealed record ReportStint(string? RequestId, string? Host, StintFacts? Facts);

/// <summary>A host confirms the work of people who had a place in its activity or project.</summary>
internal sealed record EnterStints(string? RequestId, string? Subject, string[]? Members, StintFacts? Facts);

/// <param name="Reason">Needed to refuse it, or to take a confirmation back.</param>
internal sealed record DecideStint(
    string? RequestId,
    bool Confirm,
    [Optional, Text(4_000, Lines = true)] string? Reason
);

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
internal static class VolunteeringActions
{
    public const string Confirm = "volunteering.confirm";
    public const string HostLook = "volunteering.stints.look";
    public const string Policy = "volunteering.policy";
    public const string Quota = "volunteering.quota";
    public const string Refuse = "volunteering.refuse";
    public const string ShortLook = "volunteering.short.look";
}

/// <summary>
/// Stints are reported and confirmed. A wrong one is taken back and entered anew, never edited. Nobody confirms their
/// own.
/// </summary>
internal sealed class Stints(
    CommandRunner commands,
    HubDatabase database,
    StintQueries stints,
    Hosts hosts,
    ActivityPlaces places,
    ProjectQueries projects,
    ActivityNotices notices,
    HubCalendar calendar
) : IFeature, INodeEnds
{
    private const int MaxReported = 5;
    private const int MaxMinutes = 16 * 60;

    public Task<Refusal?> Report(Actor actor, ReportStint request) =>
        commands.Run(actor.Member, request.RequestId, $"stint {request.Host}", async now =>
        {
            Sql waiting = $"select count(*) from stint where member = {actor.Member} and state = {StintState.Reported}";
            var id = Ids.New("st-");
            return Checked(request.Facts, now) is not { } facts ? StintRefusals.Facts
                : !await hosts.Exist(request.Host ?? "") ? StintRefusals.Host
                : (await Entered([actor.Member], request.Host!, facts)).Count > 0 ? StintRefusals.Twice
                : await database.First<long>(waiting) >= MaxReported ? StintRefusals.StintsOpen
                : Insert(id, actor.Member, request.Host!, facts, null, now)
                    .Must($"update stint set at = at where id = {id} and ({waiting}) <= {MaxReported}")
                    .NotifyWorklist(request.Host!);
        });

    public Task<Refusal?> Enter(Actor actor, EnterStints request) =>
        commands.Run(actor.Member, request.RequestId, $"stints {request.Subject}", async now =>
        {
            if (
                (
                    await places.Roster(actor, request.Subject ?? "")
                    ?? await projects.Roster(actor, request.Subject ?? "")
                )
                is not { } roster
            )
            {
                return CommonRefusals.NotFound;
            }

            var (members, facts) = (request.Members ?? [], Checked(request.Facts, now));
            var refusal =
                facts is null ? StintRefusals.Facts
                : Approval.Bars(actor, members) ? StintRefusals.Own
                : members.Length == 0
                || members.Except(roster.People.Where(static it => it.Placed).Select(static it => it.Member)).Any()
                    ? StintRefusals.People
                : null;
            if (refusal is not null)
            {
                return refusal;
            }

            string[] fresh = [.. members.Except(await Entered(members, roster.Node, facts!))];
            Sql people = $"select id from member where id in {fresh}";
            Sql confirmed =
                $"select member from stint where host = {roster.Node} and state = {StintState.Confirmed} and decided_by = {actor.Member} and at = {now}";
            return fresh
                .Aggregate(new Changes(), (changes, member) =>
                    changes.Then(Insert(Ids.New("st-"), member, roster.Node, facts!, actor.Member, now))
                )
                .Audit(VolunteeringActions.Confirm, roster.Node, request.Subject!)
                .Then(
                    await notices.Send(
                        new ActivityNotice(ActivityNews.StintConfirmed, request.Subject!, facts!.Work, "", now),
                        confirmed,
                        people
                    )
                );
        });

    public Task<Refusal?> Decide(Actor actor, string id, DecideStint request) =>
        commands.Run(actor.Member, request.RequestId, $"decide {id} {request.Confirm}", async now => await stints.One(
                id
            )
                is not { } stint
                ? CommonRefusals.NotFound
            : ApprovalOf(stint).Check(actor) is { } refusal ? refusal
            : stint.State != StintState.Reported && (request.Confirm || stint.State != StintState.Confirmed)
                ? StintRefusals.Decided
            : Texts.Read(() => request.Reason, required: !request.Confirm) is not { } reason ? ActivityRefusals.Reason
            : Becomes(stint, request.Confirm ? StintState.Confirmed : StintState.Refused)
                .Must(
                    $"update stint set answer = {reason}, decided_by = {actor.Member}, decided_at = {now} where id = {id}"
                )
                .Audit(request.Confirm ? VolunteeringActions.Confirm : VolunteeringActions.Refuse, stint.Host, id)
                .Then(
                    await notices.Send(
                        new ActivityNotice(
                            request.Confirm ? ActivityNews.StintConfirmed : ActivityNews.StintRefused,
                            id,
                            stint.Work,
                            reason,
                            now
                        ),
                        $"{stint.Member}"
                    )
                ));

    public Task<Refusal?> Withdraw(Actor actor, string id, ActivityRequest request) =>
        commands.Run(actor.Member, request.RequestId, $"withdraw {id}", async _ => await stints.One(id) is not { } stint
            || stint.Member != actor.Member
                ? CommonRefusals.NotFound
            : stint.State != StintState.Reported ? StintRefusals.Decided
            : Becomes(stint, StintState.Withdrawn));

    /// <param name="confirmedBy">Null for one that waits for its host.</param>
    public static Changes Insert(
        string id,
        string member,
        string host,
        StintFacts facts,
        string? confirmedBy,
        DateTimeOffset now
    ) =>
        new Changes().Must(
            $"""
            insert into stint (id, member, host, day, minutes, front_line, work, at, state, decided_by, decided_at)
            select {id}, {member}, {host}, {facts.Day}, {facts.Minutes}, {facts.FrontLine}, {facts.Work}, {now},
                {(confirmedBy is null ? StintState.Reported : StintState.Confirmed)},
                nullif({confirmedBy ?? ""}, ''), nullif({(confirmedBy is null ? 0 : now.Ms())}, 0)
            where not exists (select 1 from stint where member = {member} and {AreEqual(host, facts)})
            """
        );

    internal static Approval ApprovalOf(Stint stint) =>
        new(Flow.Stint, StintRefusals.Own)
        {
            Concerned = [stint.Member],
            Officer = actor =>
                Hosts.ActsFor(actor, stint.Host) || Hosts.ActsFor(actor, stint.Desk) ? null : CommonRefusals.NotFound,
        };

    // Certificates keep the name of the unit that issued them; what still waits goes to whoever can confirm it.
    void INodeEnds.Merges(Changes changes, string node, string into, TreeEvent change) =>
        changes.May($"update stint set host = {into} where host = {node} and state = {StintState.Reported}");

    void INodeEnds.Ends(Changes changes, string node, TreeEvent change) =>
        changes.May(
            $"""
            update stint set host = coalesce((select parent from node where id = {node}), host) where host = {node}
                and state = {StintState.Reported}
            """
        );

    private static Changes Becomes(Stint stint, StintState state) =>
        new Changes()
            .Must($"update stint set state = {state} where id = {stint.Id} and state = {stint.State}")
            .NotifyWorklist(stint.Host);

    private static Sql AreEqual(string host, StintFacts facts) =>
        $"host = {host} and day = {facts.Day} and work = {facts.Work} and state in ('Reported', 'Confirmed')";

    private Task<IReadOnlyList<string>> Entered(string[] members, string host, StintFacts facts) =>
        database.Query<string>($"select member from stint where member in {members} and {AreEqual(host, facts)}");

    private StintFacts? Checked(StintFacts? facts, DateTimeOffset now) =>
        facts is { Minutes: >= 1 and <= MaxMinutes }
        && facts.Day <= calendar.DateOf(now)
        && facts.Day > calendar.DateOf(now).AddYears(-1)
        && Texts.Required(() => facts.Work) is { } work
            ? facts with
            {
                Work = work,
            }
            : null;
}
