using Grains.Gatherings;
using Platform.Storage.Queries;

namespace Modules.Registry;

/// <summary>What an admission needs beforehand: two introducers and the 预审.</summary>
/// <param name="Introducers">Those named who are still full members.</param>
internal sealed record AdmissionReview(Candidate[] Introducers, DateOnly? ReviewedOn, string Evidence)
{
    public bool Complete => Introducers.Length == 2 && ReviewedOn is not null;
}

internal sealed record NameIntroducers(string? RequestId, string[]? Introducers);

/// <summary>Records that the 预审 is complete.</summary>
internal sealed record RecordReview(string? RequestId, DateOnly Day, [Text(200)] string? Evidence);

/// <summary>The branch names a candidate's introducers, and the level above records the 预审.</summary>
internal sealed class AdmissionReviews(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    DevelopmentService development,
    Admissions admissions,
    HubCalendar calendar
) : IFeature, IApprovals
{
    public async Task<AdmissionReview> Get(string member)
    {
        var row = await database.First<Row>(
            $"select reviewed_on, evidence from admission_review where member = {member}"
        );
        var introducers = await database.Query<(string Member, string Name)>(
            $"""
            select m.id, m.name from admission_review r
                join member m on m.id in (r.first_introducer, r.second_introducer)
            where r.member = {member} and m.category = 'Full' order by m.id
            """
        );
        return new AdmissionReview(
            [.. introducers.Select(static one => new Candidate(one.Member, one.Name))],
            row?.ReviewedOn,
            row?.Evidence ?? ""
        );
    }

    public Task<Refusal?> Introduce(Actor actor, string member, NameIntroducers request) =>
        Change(actor, member, request.RequestId, DevelopmentActions.Introducers, async (_, _) =>
        {
            if (
                request.Introducers is not [{ } first, { } second]
                || (await organisation.Actors([first, second], default)).Values.Count(one =>
                    one.Category == Category.Full && Rights.AuthorizePersonnel(actor, one.Path) is null
                ) != 2
            )
            {
                return DevelopmentRefusals.AdmissionIntroducers;
            }

            return new Changes().Must(
                $"""
                insert into admission_review (member, first_introducer, second_introducer, evidence)
                    values ({member}, {first}, {second}, '')
                on conflict (member) do update set first_introducer = excluded.first_introducer,
                    second_introducer = excluded.second_introducer
                """
            );
        });

    public Task<Refusal?> Record(Actor actor, string member, RecordReview request) =>
        Change(actor, member, request.RequestId, DevelopmentActions.Review, async (person, now) =>
        {
            if (
                PhonePermissions.AuthorizeAbove(actor, await organisation.Node(person.Branch.Id, default)) is
                { } refusal
            )
            {
                return refusal;
            }

            if (
                request.Day == default
                || request.Day > calendar.DateOf(now)
                || request.Day < (await development.File(member, person.Category)).Since
            )
            {
                return DevelopmentRefusals.Day;
            }

            return Texts.Required(() => request.Evidence) is not { } evidence
                ? DevelopmentRefusals.Evidence
                : (await admissions.NotifyBranch(person, Flow.Review, isGranted: true, actor.Member, now)).Must(
                    $"""
                    insert into admission_review (member, reviewed_on, evidence)
                        values ({member}, {request.Day}, {evidence})
                    on conflict (member) do update set reviewed_on = excluded.reviewed_on, evidence = excluded.evidence
                    """
                );
        });

    /// <summary>A change of stage ends the 预审. An admission keeps it, because that step can be withdrawn.</summary>
    internal static Sql Clear(string member, DevelopmentStep step) =>
        $"delete from admission_review where member = {member} and {step != DevelopmentStep.Admitted} = 1";

    /// <summary>Candidates without a 预审, as far as the officer is the nearest level above them.</summary>
    async Task<IEnumerable<OpenRequest>> IApprovals.Requests(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        if (OfficerScope.NodesOf(officer) is not [_, ..] nodes)
        {
            return [];
        }

        var candidates = await database.Query<(
            string Member,
            string Name,
            NodeKind Kind,
            string Path,
            DateOnly? Since
        )>(
            $"""
            select m.id, m.name, n.kind, n.path, d.since from node n cross join member m
            left join development d on d.member = m.id and d.stage = m.category
            where n.id in ({OfficerScope.Near(nodes)}) and m.node = n.id and m.category = 'Candidate'
                and not exists (select 1 from admission_review r where r.member = m.id and r.reviewed_on is not null)
            order by d.since, m.id limit {Paging.Max}
            """,
            cancellation
        );
        return candidates.Select(it => new OpenRequest(
            new Approval(Flow.Review, DevelopmentRefusals.Self)
            {
                Officer = actor => DataRights.AuthorizeStanding(actor, it.Kind, it.Path),
            },
            new WorkItem(
                WorkItemKind.Review,
                it.Member,
                null,
                it.Since is { } day ? calendar.At(day, TimeOnly.MinValue) : null,
                null
            )
            {
                Name = new WorkItemName(it.Name, it.Member),
            }
        ));
    }

    private Task<Refusal?> Change(
        Actor actor,
        string member,
        string? request,
        string action,
        Func<Actor, DateTimeOffset, Task<Changes>> decide
    ) => commands.Run(actor.Member, request, $"{member}/{action}", async now =>
        {
            if (
                await organisation.Actor(member, default) is not { } person
                || Rights.AuthorizePersonnel(actor, person.Path) is not null
            )
            {
                return CommonRefusals.NotFound;
            }

            return person.Category != Category.Candidate
                ? DevelopmentRefusals.Order
                : DevelopmentService.Notify(person).Audit(action, member).Then(await decide(person, now));
        });

    [method: ExplicitConstructor]
    private sealed record Row(DateOnly? ReviewedOn, string Evidence);
}
