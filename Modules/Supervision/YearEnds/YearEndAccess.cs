using Grains.Gatherings;

namespace Modules.Supervision;

/// <summary>An organisation's year, opened for somebody who keeps its roster.</summary>
internal sealed record OpenYear(NodeOnRecord Place, int Year)
{
    public NodeRow Node => Place.Node;

    public Period Period => Period.From(Cycle.Year, new DateOnly(Year, 1, 1));

    public HandbookSpan Span => new(Period.First, Period.Last);

    public bool IsBranch => Node.Kind is NodeKind.Branch or NodeKind.JointBranch;

    /// <summary>A 党务干事 keeps the roster, but not the files.</summary>
    public bool KeepsFiles => Rights.AuthorizePersonnel(Place.Reader, Node.Path) is null;
}

/// <summary>Decides who opens a year's end, and which years there are.</summary>
internal sealed class YearEndAccess(NodeArchive archive, HubDatabase database, HubCalendar calendar, TimeProvider clock)
    : IFeature
{
    private const int YearsBack = 5;

    private DateOnly Today => calendar.DateOf(clock.Now());

    /// <summary>The year that is being closed, and then the others, the latest first.</summary>
    public int[] Years =>
        [
            .. Enumerable
                .Range(0, YearsBack + 1)
                .Select(back => Today.Year - back)
                .Prepend(ClosingYear.On(Today))
                .Distinct(),
        ];

    public async Task<(Refusal? Refusal, OpenYear? Year)> Open(Actor actor, string node, int? year) =>
        await archive.Open(actor, node) is not { } place
        || DataRights.AuthorizeRolls(place.Reader, place.Node.Path) is not null
            ? (CommonRefusals.NotFound, null)
        : place.Node.Kind == NodeKind.Group ? (YearEndRefusals.NoBranch, null)
        : Years.Contains(year ?? Years[0]) ? (null, new OpenYear(place, year ?? Years[0]))
        : (YearEndRefusals.Year, null);

    /// <summary>A branch's year, for those who keep its files.</summary>
    public async Task<(Refusal? Refusal, OpenYear? Year)> OpenFiles(Actor actor, string node, int? year) =>
        await Open(actor, node, year) switch
        {
            (_, { KeepsFiles: false }) => (RightRefusals.PersonnelOnly, null),
            (_, { IsBranch: false }) => (YearEndRefusals.NoBranch, null),
            var opened => opened,
        };

    /// <summary>Of the branch and its groups, in the order of the roster.</summary>
    public async Task<NamedPerson[]> PartyMembers(string branch, DateTimeOffset at)
    {
        var roster = await database.Query<(string Id, string Name, Category Category)>(
            $"select p.id, p.name, p.category from ({RosterAsItWas.OnRoster(TreeAsItWas.IdsOfPartsAt([branch], at), at)}) p order by p.id"
        );
        return
        [
            .. roster
                .Where(static it => Rights.IsPartyMember(it.Category))
                .OrderBy(static it => Pinyin.SortKey(it.Name), StringComparer.Ordinal)
                .Select(static it => new NamedPerson(it.Id, it.Name)),
        ];
    }
}
