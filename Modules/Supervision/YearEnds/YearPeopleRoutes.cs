using Grains.Gatherings;

namespace Modules.Supervision;

/// <summary>去年的人, with what its forms need.</summary>
/// <param name="Entries">What was entered about the time before Hub, in any year.</param>
/// <param name="People">Everybody whom the branch has had.</param>
/// <param name="Sisters">The other branches under the same organisation.</param>
/// <param name="Merged">Branches that have gone into this one since the year began. Each has its own people.</param>
internal sealed record YearPeopleView(
    string Node,
    string Name,
    int Year,
    YearTimeline Timeline,
    YearConfirmation? Confirmation,
    bool MayConfirm,
    bool MayEnter,
    PastEntry[] Entries,
    Amendment[] Amendments,
    NamedPerson[] People,
    IReadOnlyList<MeetingUnit> Groups,
    IReadOnlyList<MeetingUnit> Sisters,
    IReadOnlyList<MeetingUnit> Merged
);

/// <summary>Who came to a branch, left it and led it, also before Hub.</summary>
[Tags("YearEnds")]
[PartOf(OptionalPart.Records)]
[OpenToUnconfirmed]
internal sealed class YearPeopleRoutes : IRoutes
{
    public void Map(IEndpointRouteBuilder api)
    {
        api.MapLazyGet("/nodes/{id}/year-people", Read).Shows(Shown.Roster, NodeActions.PastRoster);
        api.MapLazyPost(
            "/nodes/{id}/year-people/confirm",
            static async (string id, ConfirmYearPeople request, Acting acting, YearPeople people) =>
                Answers.Done(await people.Confirm(acting, id, request))
        );
        api.MapLazyPost(
            "/nodes/{id}/past-stays",
            static async (string id, EnterPastStay request, Acting acting, PastService past) =>
                Answers.Done(await past.Enter(acting, id, request))
        );
        api.MapLazyPost(
            "/nodes/{id}/past-posts",
            static async (string id, EnterPastPost request, Acting acting, PastService past) =>
                Answers.Done(await past.Enter(acting, id, request))
        );
        api.MapLazyPost(
            "/past-entries/{id}/correct",
            static async (string id, CorrectPastEntry request, Acting acting, PastCorrections past) =>
                Answers.Done(await past.Correct(acting, id, request))
        );
        api.MapLazyPost(
            "/past-entries/{id}/withdraw",
            static async (string id, TakeStepBack request, Acting acting, PastCorrections past) =>
                Answers.Done(await past.Withdraw(acting, id, request))
        );
    }

    private static async Task<Answer<YearPeopleView>> Read(
        string id,
        int? year,
        Acting acting,
        IOrganisationStore organisation,
        YearEndAccess access,
        YearPeople people,
        PastEntries entries,
        ConfirmedYears confirmed,
        Amendments amendments,
        Showing showing
    )
    {
        // A group's people are checked with its branch's.
        if (await organisation.Node(id, default) is { Kind: NodeKind.Group, Parent: { } branch })
        {
            id = branch;
        }

        var (refusal, open) = await access.Open(acting, id, year);
        if (open is not { IsBranch: true })
        {
            return refusal ?? YearEndRefusals.NoBranch;
        }

        showing.LogAccessTo([id], $"{open.Year}");
        return new YearPeopleView(
            id,
            open.Node.Name,
            open.Year,
            await people.Read(open),
            await confirmed.Find(id, open.Year),
            open.KeepsFiles,
            open.Node.EndedAt is null,
            await entries.GetAll(id),
            await amendments.GetAll(PastService.Subject(id)),
            Array.FindAll(await showing.Get(await people.Everybody(open.Node)), static it => it.Name.Length > 0),
            await people.Groups(open.Node),
            await people.Sisters(open.Node),
            await people.Merged(open)
        );
    }
}
