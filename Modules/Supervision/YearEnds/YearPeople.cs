using Grains.Gatherings;
using Modules.Meetings;

namespace Modules.Supervision;

/// <param name="Confirmed">False takes a confirmation back.</param>
internal sealed record ConfirmYearPeople(string? RequestId, int Year, bool Confirmed = true);

/// <summary>A post that was held in the year. A day is absent where nobody knows it, or the post still runs.</summary>
/// <param name="Group">For a post in a 党小组.</param>
internal sealed record YearPost(
    string Member,
    [property: NameOf("Member")] string Name,
    Role Role,
    string? Group,
    DateOnly? BeganOn,
    DateOnly? EndedOn
);

/// <summary>去年的人: who belonged to a branch in a year, and who led it.</summary>
/// <param name="AtStart">The Party members on the year's first day.</param>
/// <param name="AtEnd">The same on its last day, or today.</param>
/// <param name="Changes">The earliest first.</param>
/// <param name="SeenFrom">The day on which Hub got the branch, if the year began before it.</param>
internal sealed record YearTimeline(
    NamedPerson[] AtStart,
    NamedPerson[] AtEnd,
    HandbookChange[] Changes,
    YearPost[] Posts,
    DateOnly? SeenFrom
);

/// <summary>The first step of closing a year. Until it is confirmed, no table's 全体 is turned into names.</summary>
internal sealed class YearPeople(
    CommandRunner commands,
    HubDatabase database,
    YearEndAccess access,
    HandbookPeople people,
    HandbookChanges changes,
    LedgerQueries ledgers,
    RecordEditing records,
    ConfirmedYears confirmed,
    HubCalendar calendar
) : IFeature
{
    public async Task<YearTimeline> Read(OpenYear year)
    {
        var (branch, end) = (year.Node, people.MomentOf(year.Node, year.Span));
        var groups = (await Groups(branch)).ToDictionary(static it => it.Id, static it => it.Name);
        YearPost[] posts =
        [
            .. (await people.Posts(branch, year.Span, end))
                .OrderBy(static it => it.Role)
                .Select(it => new YearPost(
                    it.Member,
                    it.Name,
                    it.Role,
                    groups.GetValueOrDefault(it.Node),
                    it.BeganOn,
                    it.Until <= end ? calendar.DateOf(it.Until.Value) : null
                )),
        ];
        var transfers = (await ledgers.Transfers(branch, year.Period)).Select(it => new HandbookChange(
            calendar.DateOf(it.At),
            it.Member,
            it.Name,
            it.Came ? PeopleChangeKind.Came : PeopleChangeKind.Left
        )
        {
            Place = it.Came ? it.From : it.To,
        });
        HandbookChange[] all =
        [
            .. await changes.GetAll(branch, year.Span),
            .. transfers,
            .. posts.SelectMany(ChangesOf),
        ];
        return new YearTimeline(
            await access.PartyMembers(branch.Id, year.Span.Begins(calendar)),
            await access.PartyMembers(branch.Id, end),
            [.. all.Where(it => year.Span.Holds(it.Day)).OrderBy(static it => it.Day)],
            posts,
            await people.SeenFrom(branch, year.Span)
        );
    }

    /// <summary>The drafts that have waited for it get their names. Signed records are only listed for amendment.</summary>
    public async Task<Refusal?> Confirm(Actor actor, string node, ConfirmYearPeople request)
    {
        var refusal = await commands.Run(
            actor.Member,
            request.RequestId,
            $"year-people {node} {request.Year}",
            async now =>
                await access.OpenFiles(actor, node, request.Year) is ({ } refused, _)
                    ? refused
                    : (await confirmed.Set(actor, node, request.Year, request.Confirmed, now)).NotifyPage(
                        node,
                        "duties",
                        node
                    )
        );
        if (refusal is null && request.Confirmed)
        {
            await NameDrafts(actor, node, Period.From(Cycle.Year, new DateOnly(request.Year, 1, 1)));
        }

        return refusal;
    }

    public Task<IReadOnlyList<MeetingUnit>> Groups(NodeRow branch) =>
        database.Query<MeetingUnit>(
            $"select id, name from node where parent = {branch.Id} and kind = 'Group' and dissolved_at is null order by name, id"
        );

    /// <summary>The other branches under the same organisation.</summary>
    public Task<IReadOnlyList<MeetingUnit>> Sisters(NodeRow branch) =>
        database.Query<MeetingUnit>(
            $"""
            select id, name from node where parent = {branch.Parent ?? ""} and id <> {branch.Id}
                and kind in ('Branch', 'JointBranch') and dissolved_at is null
            order by name, id
            """
        );

    public Task<IReadOnlyList<MeetingUnit>> Merged(OpenYear year) =>
        database.Query<MeetingUnit>(
            $"""
            select n.id, n.name from organisation_change c join node n on n.id = c.subject
            where c.source = {year.Node.Id} and c.at >= {year.Span.Begins(
                calendar
            )} and n.kind <> 'Group' and {NodeArchive.HandsOver}
            order by c.at, n.id
            """
        );

    /// <summary>Everybody whom the branch has had.</summary>
    public async Task<NamedPerson[]> Everybody(NodeRow branch)
    {
        var found = await database.Query<(string Id, string Name)>(
            $"select m.id, m.name from member m where m.id in ({RosterAsItWas.EverOn(TreeAsItWas.Parts(branch.Id))}) and {RosterAsItWas.IsReal($"m.id")} order by m.id"
        );
        return
        [
            .. found
                .OrderBy(static it => Pinyin.SortKey(it.Name), StringComparer.Ordinal)
                .Select(static it => new NamedPerson(it.Id, it.Name)),
        ];
    }

    private static IEnumerable<HandbookChange> ChangesOf(YearPost post) =>
        from it in new[]
        {
            (Day: post.BeganOn, Kind: PeopleChangeKind.TookPost),
            (Day: post.EndedOn, Kind: PeopleChangeKind.LeftPost),
        }
        where it.Day is not null
        select new HandbookChange(it.Day!.Value, post.Member, post.Name, it.Kind)
        {
            Role = post.Role,
            Place = post.Group,
        };

    // A draft that this officer may not edit, or whose counts differ, keeps its doubt.
    private async Task NameDrafts(Actor actor, string branch, Period year)
    {
        var drafts = await database.Query<string>(
            $"""
            select g.id from node n join gathering g on g.node_path = n.path join late_entry l on l.gathering = g.id
            where n.id in ({TreeAsItWas.Parts(branch)}) and g.opens_at >= {year.Begins(
                calendar
            )} and g.opens_at < {year.Ends(calendar)}
                and g.state = 'Closed' and l.others is not null
            """
        );
        foreach (var id in drafts)
        {
            await records.Edit(
                actor,
                id,
                new EditRecord(Ids.New("r-"), RecordKeys.Mark + RecordMarks.Others, RecordMarks.Named, "")
            );
        }
    }
}
