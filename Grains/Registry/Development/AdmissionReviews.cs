using Dapper;
using Grains.Gatherings;
using Grains.Organisation;
using Storage;

namespace Grains.Registry;

/// <summary>What an admission needs beforehand: two introducers and the 预审.</summary>
/// <param name="Introducers">Those named who are still full members.</param>
public sealed record AdmissionReview(Candidate[] Introducers, DateOnly? ReviewedOn, string Evidence)
{
    public bool Complete => Introducers.Length == 2 && ReviewedOn is not null;
}

public sealed record NameIntroducers(string? RequestId, string[]? Introducers);

/// <summary>Records that the 预审 is complete.</summary>
public sealed record RecordReview(string? RequestId, DateOnly Day, [Text(200)] string? Evidence);

/// <summary>The branch names a candidate's introducers, and the level above records the 预审.</summary>
public sealed class AdmissionReviews(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    DevelopmentService development,
    HubCalendar calendar
) : IFeature
{
    public async Task<AdmissionReview> Of(string member)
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

    public Task<Refusal?> Introduce(Actor by, string member, NameIntroducers asked) =>
        Change(by, member, asked.RequestId, DevelopmentActions.Introducers, async (_, _) =>
        {
            if (
                asked.Introducers is not [{ } first, { } second]
                || (await organisation.Actors([first, second], default)).Values.Count(one =>
                    one.Category == Category.Full && Rights.AskPersonnel(by, one.Path) is null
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

    public Task<Refusal?> Record(Actor by, string member, RecordReview asked) =>
        Change(by, member, asked.RequestId, DevelopmentActions.Review, async (person, today) =>
        {
            if (PhonePermissions.AskAbove(by, await organisation.Node(person.Branch.Id, default)) is { } refusal)
            {
                return refusal;
            }

            if (
                asked.Day == default
                || asked.Day > today
                || asked.Day < (await development.File(member, person.Category)).Since
            )
            {
                return DevelopmentRefusals.Day;
            }

            return Texts.Required(() => asked.Evidence) is not { } evidence
                ? DevelopmentRefusals.Evidence
                : new Changes().Must(
                    $"""
                    insert into admission_review (member, reviewed_on, evidence)
                        values ({member}, {asked.Day}, {evidence})
                    on conflict (member) do update set reviewed_on = excluded.reviewed_on, evidence = excluded.evidence
                    """
                );
        });

    private Task<Refusal?> Change(
        Actor by,
        string member,
        string? request,
        string action,
        Func<Actor, DateOnly, Task<Changes>> decide
    ) => commands.Run(by.Member, request, $"{member}/{action}", async now =>
        {
            if (
                await organisation.Actor(member, default) is not { } person
                || Rights.AskPersonnel(by, person.Path) is not null
            )
            {
                return Rulebook.NotFound;
            }

            return person.Category != Category.Candidate
                ? DevelopmentRefusals.Order
                : DevelopmentService
                    .Notify(person)
                    .Audit(action, member)
                    .Then(await decide(person, calendar.DateOf(now)));
        });

    [method: ExplicitConstructor]
    private sealed record Row(DateOnly? ReviewedOn, string Evidence);
}
