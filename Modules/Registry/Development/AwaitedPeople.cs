namespace Modules.Registry;

/// <summary>Somebody whose 预审 or approval waits for the reader.</summary>
/// <param name="ApproveBy">Set where the branch has voted.</param>
internal sealed record AwaitedPerson(
    string Member,
    string Name,
    Category Stage,
    string NodeName,
    DateOnly? Since,
    DateOnly? ApproveBy
);

internal sealed record AwaitedView(AwaitedPerson[] People);

/// <summary>
/// Whoever reviews or approves an admission needs the person's name and file, also where she hides them from that level. They
/// see both only while the matter waits for them.
/// </summary>
internal sealed class AwaitedPeople(
    IOrganisationStore organisation,
    DevelopmentService development,
    Admissions admissions,
    AdmissionReviews reviews,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    /// <summary>Null unless the officer keeps the organisation's files.</summary>
    public async Task<AwaitedView?> Below(Actor officer, string node)
    {
        if (
            await organisation.Node(node, default) is not { } place
            || Rights.AuthorizePersonnel(officer, place.Path) is not null
        )
        {
            return null;
        }

        var due = await DueDays(officer);
        return new AwaitedView([
            .. from line in due.Count == 0 ? [] : await development.Board(place.Path, default, [.. due.Keys])
            select new AwaitedPerson(line.Member, line.Name, line.Stage, line.NodeName, line.Since, due[line.Member]),
        ]);
    }

    public async Task<bool> WaitsFor(Actor officer, Actor person) =>
        (await DueDays(officer)).ContainsKey(person.Member);

    private async Task<Dictionary<string, DateOnly?>> DueDays(Actor officer)
    {
        var now = clock.Now();
        var due = new Dictionary<string, DateOnly?>();
        foreach (var desk in new IWorklistSource[] { reviews, admissions })
        {
            foreach (var item in await desk.GetWorkItems(officer, now, default))
            {
                due[item.Id] = item.Due is { } last ? calendar.DateOf(last) : null;
            }
        }

        return due;
    }
}
