namespace Modules.Supervision;

/// <summary>That a talk took place. Its note is not part of this.</summary>
/// <param name="ForYear">Only if it is for the year before that of its day.</param>
[method: ExplicitConstructor]
internal sealed record YearTalk(
    string Id,
    DateOnly Day,
    string Officer,
    [property: NameOf("Officer", KeepsId = true)] string OfficerName,
    string Member,
    [property: NameOf("Member", KeepsId = true)] string MemberName,
    int? ForYear
)
{
    internal DateOnly CountsOn => CountedYear.Day(ForYear, Day);
}

internal sealed record TalkPerson(string Member, [property: NameOf("Member", KeepsId = true)] string Name);

/// <param name="Talks">The earliest first.</param>
/// <param name="People">The Party members who need a talk: those at the year's end, or today's while it runs.</param>
/// <param name="Lacking">Those of them who have not had one.</param>
internal sealed record TalksOfYear(YearTalk[] Talks, TalkPerson[] People, TalkPerson[] Lacking);

/// <summary>The talks that count for a year, for the duty, the talks page and the handbook.</summary>
internal sealed class YearTalks(
    HubDatabase database,
    BranchPeople people,
    DutyPolicies policies,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature
{
    public async Task<TalksOfYear> Get(NodeRow branch, int year)
    {
        var (whole, now) = (Period.From(Cycle.Year, new DateOnly(year, 1, 1)), clock.Now());
        var talks = await In([branch.Id], whole);
        var days = ByPerson(talks);
        var (all, lacking) = (new List<TalkPerson>(), new List<TalkPerson>());
        var periods = (await policies.Versions())
            .Schedule(whole)
            .Where(it => it.Rule.Id == DutyIds.Talks && it.Period.Begins(calendar) <= now)
            .Select(static it => it.Period);
        foreach (var period in periods)
        {
            var members = await MembersAt(branch, BranchYear.Moment(period, calendar, now));
            all.AddRange(members);
            lacking.AddRange(members.Where(it => !days[it.Member].Any(period.Holds)));
        }

        return new TalksOfYear(talks, ByName(all), ByName(lacking));
    }

    /// <summary>The Party members at the start of any month of the year, which includes those who left during it.</summary>
    public async Task<TalkPerson[]> MembersDuring(NodeRow branch, Period year)
    {
        var members = new List<TalkPerson>();
        foreach (var month in year.Parts(Cycle.Month).Where(it => it.Begins(calendar) <= clock.Now()))
        {
            members.AddRange(await MembersAt(branch, month.Begins(calendar)));
        }

        return ByName(members);
    }

    /// <summary>The days on which each person's talks count. A talk counts for both who held it.</summary>
    internal static ILookup<string, DateOnly> ByPerson(IEnumerable<YearTalk> talks) =>
        talks
            .SelectMany(static it => new[] { it.Member, it.Officer }, static (talk, person) => (person, talk.CountsOn))
            .ToLookup(static it => it.person, static it => it.CountsOn);

    internal async Task<YearTalk[]> In(string[] branches, Period period)
    {
        var talks = await database.Query<YearTalk>(
            $"""
            select t.id, t.day, t.officer, o.name as officer_name, t.member, m.name as member_name, t.for_year
            from talk t join member o on o.id = t.officer join member m on m.id = t.member
            where t.node in {branches} and t.day >= {period.First} and t.denied_at is null
                and (t.day <= {period.Last} or t.for_year = {period.First.Year})
            order by t.day, t.at, t.id
            """
        );
        return [.. talks.Where(it => period.Holds(it.CountsOn))];
    }

    internal async Task<TalkPerson[]> MembersAt(NodeRow branch, DateTimeOffset at) =>
        [
            .. (await people.At([branch.Id], at))[branch.Id]
                .Where(static it => Rights.IsPartyMember(it.Category))
                .Select(static it => new TalkPerson(it.Member, it.Name)),
        ];

    private static TalkPerson[] ByName(IEnumerable<TalkPerson> members) =>
        [
            .. members
                .Distinct()
                .OrderBy(static it => Pinyin.SortKey(it.Name), StringComparer.Ordinal)
                .ThenBy(static it => it.Member, StringComparer.Ordinal),
        ];
}
