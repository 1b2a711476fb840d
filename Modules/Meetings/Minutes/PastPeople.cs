using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>What a table says of the people whom it does not name, while its record has only counts for them.</summary>
/// <param name="StatedExpected">应到 as the table has it.</param>
internal sealed record UnnamedPeople(Presence Mark, int? StatedExpected);

/// <summary>Holds a record's list of people against those of its day, and gives the statements that mend the list.</summary>
public sealed class PastPeople(HubDatabase database, Summoning summoning, ConfirmedYears confirmed) : IFeature
{
    /// <summary>The lines that a meeting would get if it were entered now.</summary>
    internal async Task<List<RosterLine>> Expected(GatheringInfo info) =>
        [.. (await database.Query<RosterLine>(await summoning.PastRoster(info))).Where(static it => it.Expected)];

    /// <summary>
    /// Those of a record's members whom its day does not expect. A meeting that was held in Hub keeps the roster that it froze,
    /// except for people who have since turned out to have left before it.
    /// </summary>
    internal async Task<HashSet<string>> NotExpected(
        GatheringSummary meeting,
        string[] members,
        List<RosterLine>? expected = null
    )
    {
        if (meeting.IsEnteredLate)
        {
            return [.. members.Except((expected ?? await Expected(meeting.Info)).Select(static it => it.Member))];
        }

        Sql gone = $"""
            select r.member from roster_line r join member m on m.id = r.member
            where r.gathering = {meeting.Info.Id} and r.expected = 1 and m.node = {OutsideFounded.Node}
            """;
        var wrong = await database.Query<string>(
            $"{gone} except select p.id from ({RosterAsItWas.People(gone, meeting.Terms.OpenedAt ?? meeting.Info.OpensAt)}) p"
        );
        return [.. wrong.Intersect(members)];
    }

    /// <summary>Everybody whom the meeting's branch has had, and whether they were in it on that day.</summary>
    internal async Task<IReadOnlyList<(string Member, string Name, bool WasThere)>> OfBranch(
        GatheringInfo info,
        string names
    )
    {
        var branch = await database.First<string>(
            $"select case when kind = 'Group' then parent else id end from node where id = {info.Node}"
        );
        var parts = TreeAsItWas.Parts(branch!);
        Sql named = $"""
            select m.id from member m
            where m.id in ({RosterAsItWas.EverOn(
                parts
            )}) and replace({names}, m.name, '') <> {names} and {RosterAsItWas.IsReal($"m.id")}
            """;
        return await database.Query<(string, string, bool)>(
            $"""
            select m.id, m.name, case when p.node in ({parts}) then 1 else 0 end
            from member m left join ({RosterAsItWas.People(named, info.OpensAt)}) p on p.id = m.id
            where m.id in ({named}) order by m.id
            """
        );
    }

    /// <summary>Null where the record names everybody, or its table does not say who the others were.</summary>
    internal async Task<UnnamedPeople?> Unnamed(GatheringSummary meeting) =>
        meeting.IsCounted
        && await database.First<(string? Mark, int? Stated)>(
            $"select others, stated_expected from late_entry where gathering = {meeting.Info.Id}"
        )
            is ({ } mark, var stated)
            ? new UnnamedPeople(Enum.Parse<Presence>(mark), stated)
            : null;

    internal Task<bool> AreInferred(GatheringSummary meeting) =>
        confirmed.AreInferred(meeting.Info.Node, meeting.Info.OpensAt);

    /// <summary>Gives everybody of that day who has no mark the one that the table gives to those it does not name.</summary>
    /// <param name="except">They get a mark of their own in the same commit.</param>
    internal async Task<Changes> NameOthers(GatheringSummary meeting, IEnumerable<string> except)
    {
        var (id, expected) = (meeting.Info.Id, await Expected(meeting.Info));
        if (
            await Unnamed(meeting) is not { } unnamed
            || await AreInferred(meeting)
            || (unnamed.StatedExpected ?? expected.Count) != expected.Count
        )
        {
            return RecordRefusals.Others;
        }

        var marked = await database.Query<string>(
            $"select member from roster_line where gathering = {id} and expected = 1"
        );
        var others = expected.ExceptBy([.. marked, .. except], static it => it.Member).ToList();
        var changes = new Changes()
            .Must(
                $"""
                update late_entry set others = null, counted_expected = null, counted_present = null, counted_excused = null
                where gathering = {id} and others is not null
                """
            )
            .May($"delete from roster_line where gathering = {id} and expected = 0")
            .Then(Insert(id, others));
        var stays = others
            .Where(_ => unnamed.Mark == Presence.Present)
            .SelectMany(it =>
                new[]
                {
                    (it.Member, Inside: true, At: meeting.Terms.OpenedAt),
                    (it.Member, Inside: false, At: meeting.Terms.ClosedAt),
                }
            );
        return changes.Insert($"attendance_mark (gathering, member, inside, at)", stays, it =>
            $"{id}, {it.Member}, {it.Inside}, {it.At}"
        );
    }

    /// <summary>Nothing where the record expects them already.</summary>
    internal async Task<Changes> Add(GatheringSummary meeting, string member)
    {
        Sql own = $"gathering = {meeting.Info.Id} and member = {member}";
        if (
            !meeting.IsEnteredLate
            || await database.First<string>($"select member from roster_line where {own} and 1 in (expected, unmarked)")
                is not null
        )
        {
            return new Changes();
        }

        return (await Expected(meeting.Info)).Find(it => it.Member == member) is { } line
            ? new Changes().May($"delete from roster_line where {own}").Then(Insert(meeting.Info.Id, [line]))
            : RecordRefusals.Mark;
    }

    internal static Changes Insert(string gathering, IEnumerable<RosterLine> lines) =>
        new Changes().Insert(
            $"roster_line (gathering, member, name, unit, category, relation, expected, eligible, granted)",
            lines,
            it =>
                $"{gathering}, {it.Member}, {it.Name}, {it.Unit}, {it.Category}, {it.Relation}, {it.Expected}, {it.Eligible}, {it.Granted}"
        );

    /// <summary>
    /// The voters of a 党员大会 that names its people. For a meeting that was entered afterwards, that follows a corrected day of 转正.
    /// </summary>
    public async Task<VoterCount?> Voters(GatheringSummary meeting, MinutesRecord record) =>
        HasVoters(meeting, record) ? Count(await Voters(meeting), record) : null;

    /// <summary>As a signed version prints them. One that does not store them goes by the roster that the meeting has kept.</summary>
    public async Task<VoterCount?> SignedVoters(GatheringSummary meeting, MinutesRecord record) =>
        record.Voters ?? (HasVoters(meeting, record) ? Count(await KeptVoters(meeting), record) : null);

    internal async Task<HashSet<string>> Voters(GatheringSummary meeting) =>
        meeting.IsEnteredLate
            ? [.. (await Expected(meeting.Info)).Where(static it => it.Eligible).Select(static it => it.Member)]
            : await KeptVoters(meeting);

    private async Task<HashSet<string>> KeptVoters(GatheringSummary meeting) =>
        [
            .. await database.Query<string>(
                $"select member from roster_line where gathering = {meeting.Info.Id} and eligible = 1"
            ),
        ];

    private static bool HasVoters(GatheringSummary meeting, MinutesRecord record) =>
        meeting.Info.Type == GatheringType.BranchMeeting && record.CountsOnly != true;

    private static VoterCount Count(HashSet<string> voters, MinutesRecord record) =>
        new(voters.Count, record.People.Count(it => it.Presence == Presence.Present && voters.Contains(it.Member)));
}
