using Modules.Registry;

namespace Modules.Study;

/// <summary>A gathering of the month, with the branch's own attendance.</summary>
[method: ExplicitConstructor]
public sealed record BranchSession(
    string Id,
    string Topic,
    GatheringType Type,
    bool GivesHours,
    DateTimeOffset At,
    int Expected,
    int Attended
);

/// <summary>A member's hours so far in the year.</summary>
/// <param name="Offered">The open classes this member has already been offered.</param>
public sealed record MemberHours(
    string Member,
    [property: NameOf("Member", Line = WithheldLine.IsDropped)] string Name,
    double Hours,
    int? Target,
    ExemptionGround? Exemption,
    string[] Offered,
    bool Disputed
);

/// <summary>The secretary's month. People are listed by name, never by a figure.</summary>
/// <param name="Classes">What can be offered.</param>
public sealed record BranchMonth(
    string Month,
    IReadOnlyList<BranchSession> Sessions,
    MemberHours[] BelowTarget,
    MemberHours[] Exempt,
    IReadOnlyList<ClassBrief> Classes
);

/// <summary>Suggests a class or course to members of the branch. They decide whether to enrol.</summary>
public sealed record OfferClass(string? RequestId, string? Class, string[]? Members);

/// <summary>Exempts a member from this year on. Without a ground, it ends the exemption.</summary>
public sealed record ExemptMember(string? RequestId, string? Member, ExemptionGround? Ground = null);

/// <summary>A branch looks after its own members' hours. The level above gets no list of names.</summary>
public sealed class BranchHours(
    CommandRunner commands,
    HubDatabase database,
    Hours hours,
    ClassQueries classes,
    OpenDisputes disputes,
    HubCalendar calendar
) : IFeature
{
    private const int BatchSize = 400;

    public static bool ShowsNames(Actor actor, string node) => TrainingRights.HasPostAt(actor, node);

    public async Task<BranchMonth?> Find(Actor actor, string node, Month month)
    {
        if (!ShowsNames(actor, node))
        {
            return null;
        }

        var open = await classes.OpenTo(actor, node);
        var offered = await Offers(node, [.. open.Select(static it => it.Id)]);
        var disputed = await disputes.OfHours(month.First.Year);
        var people = new List<MemberHours>();
        foreach (
            var batch in (
                await database.Query<(string Id, string Name)>(
                    $"select id, name from member where id in ({Members(node)}) order by name, id"
                )
            ).Chunk(BatchSize)
        )
        {
            var years = await hours.Get([.. batch.Select(static it => it.Id)], month.First.Year);
            people.AddRange(
                batch.Select(it => new MemberHours(
                    it.Id,
                    it.Name,
                    years[it.Id].Hours,
                    years[it.Id].Target,
                    years[it.Id].Exemption,
                    [.. offered[it.Id]],
                    disputed.Contains(it.Id)
                ))
            );
        }

        return new BranchMonth(
            month.Text,
            await Sessions(node, month),
            [.. people.Where(static it => it.Hours < it.Target)],
            [.. people.Where(static it => it.Exemption is not null)],
            open
        );
    }

    /// <summary>Each member hears about a class once, however often it is offered.</summary>
    public Task<Refusal?> Offer(Actor actor, string node, OfferClass request) =>
        commands.Run(actor.Member, request.RequestId, $"offer {node} {request.Class}", async now =>
        {
            if (
                !TrainingRights.HasPostAt(actor, node)
                || (await classes.OpenTo(actor, node)).FirstOrDefault(it => it.Id == request.Class)
                    is not { Id: var id }
            )
            {
                return CommonRefusals.NotFound;
            }

            if (
                request.Members is not { Length: > 0 } members
                || members.Except(await database.Query<string>(Members(node))).Any()
            )
            {
                return TrainingRefusals.Members;
            }

            var offered = await Offers(node, [id]);
            return members
                .Distinct()
                .Where(member => !offered.Contains(member))
                .Aggregate(new Changes().Audit(TrainingActions.Offer, node, id), (changes, member) =>
                    changes.Then(TrainingNotices.Send(TrainingNoticeKind.Offered, id, member, now))
                );
        });

    // The ground is health data, so it stays out of the audit.
    public Task<Refusal?> Exempt(Actor actor, string node, ExemptMember request) =>
        commands.Run(actor.Member, request.RequestId, $"exempt {request.Member}", async now =>
            !TrainingRights.HasPostAt(actor, node)
            || await database.First<string>($"{Members(node)} and m.id = {request.Member ?? ""}") is not { } member
                ? CommonRefusals.NotFound
            : Approval.Bars(actor, member) ? TrainingRefusals.Own
            : new Changes()
                .Audit(TrainingActions.Exempt, member)
                .Push(member, TrainingNotices.Changed, node)
                .Must(
                    $"""
                    insert into training_exemption (member, year, ground, at)
                    values ({member}, {calendar.DateOf(now).Year}, {request.Ground}, {now})
                    on conflict (member, year) do update set ground = excluded.ground, at = excluded.at
                    """
                )
        );

    private static Sql Nodes(string node) =>
        $"select id from node where id = {node} or (parent = {node} and kind = {NodeKind.Group})";

    private static Sql Members(string node) =>
        $"select m.id from member m where m.node in ({Nodes(node)}) and m.category in ('Full', 'Probationary', 'Disciplined')";

    private async Task<ILookup<string, string>> Offers(string node, string[] ids) =>
        (
            await database.Query<(string Member, string Class)>(
                $"""
                select member, subject from training_notice
                where member in ({Members(node)}) and subject in {ids} and kind = {TrainingNoticeKind.Offered}
                """
            )
        ).ToLookup(static it => it.Member, static it => it.Class);

    // The branch's own gatherings and those called from above. What members do in groups they founded is not the branch's business.
    private Task<IReadOnlyList<BranchSession>> Sessions(string node, Month month) =>
        database.Query<BranchSession>(
            $"""
            select g.id, g.topic, g.type,
                case when {Hours.KindOfGathering} is null then 0 else 1 end as gives_hours,
                g.opened_at as at, coalesce(max(late.counted_expected), count(*)) as expected,
                coalesce(max(late.counted_present), count(case when exists (select 1 from attendance_mark a where a.gathering = g.id and a.member = r.member
                    and a.inside = 1) then 1 end)) as attended
            from gathering g join roster_line r on r.gathering = g.id and 1 in (r.expected, r.unmarked)
            left join late_entry late on late.gathering = g.id
            where g.opened_at >= {calendar.At(month.First, TimeOnly.MinValue)}
                and g.opened_at < {calendar.At(month.Add(1).First, TimeOnly.MinValue)}
                and g.trial = 0
                and (g.node in ({Nodes(node)}) or (g.subtree = 1 and g.node in ({NodeLines.Get([node])})
                and r.member in ({Members(node)})))
            group by g.id order by g.opened_at, g.id
            """
        );
}
