using Grains.Duties;
using Grains.Training;
using Grains.VirtualBranches;
using Storage;

namespace Grains.Gatherings;

/// <summary>Whether a meeting proves duties of its organisation, and if not, what it lacks.</summary>
/// <param name="Duties">The kinds of meeting that it counts as, by its own kind and its agenda.</param>
/// <param name="GroupStudy">It is 集中学习.</param>
public sealed record DutyProof(GatheringType[] Duties, bool GroupStudy, bool IsSigned, bool LongEnough, bool EnoughPresent)
{
    public static readonly TimeSpan Shortest = TimeSpan.FromMinutes(20);

    public bool Proven => Duties.Length > 0 && IsSigned && LongEnough && EnoughPresent;

    public static DutyProof Of(GatheringCharter charter, GatheringTerms terms, MeetingTurnout turnout, bool groupStudy = false) => new(
        Outside.IsOutside(charter.NodePath) ? [] : DutiesOf(charter.Type, terms.Proceedings.Agenda),
        groupStudy,
        terms.State == GatheringState.Signed,
        !NeedsLength(charter.Type) || terms.ClosedAt - terms.OpenedAt >= Shortest,
        MeetsGate(charter.Type, turnout));

    private static GatheringType[] DutiesOf(GatheringType type, AgendaItem[] agenda) => type switch
    {
        GatheringType.Flash or GatheringType.Secretaries or GatheringType.JointActivity => [],
        GatheringType.BranchMeeting or GatheringType.ThemeDay when agenda.Any(IsLesson) => [type, GatheringType.Lesson],
        _ => [type],
    };

    private static bool IsLesson(AgendaItem item) => item.Title == "授课" || item.Title.Contains("党课", StringComparison.Ordinal);

    private static bool NeedsLength(GatheringType type) => type is not (GatheringType.BranchCommittee or GatheringType.PartyCommittee or GatheringType.GroupMeeting);

    private static bool MeetsGate(GatheringType type, MeetingTurnout turnout) =>
        turnout.Present >= type.NeededToBegin(turnout.Expected)
        && (IsHalf(turnout.Present, turnout.Expected) || (!type.IsCommittee() && IsHalf(turnout.RegisteredPresent, turnout.RegisteredExpected)));

    private static bool IsHalf(int present, int expected) => present > 0 && 2 * present >= expected;
}

/// <summary>What is kept of a meeting beside its log.</summary>
public sealed class ProceedingsQueries(HubDatabase database) : IFeature
{
    public Task<IReadOnlyList<ItemGist>> Gists(string gathering) =>
        database.Query<ItemGist>($"select item, text from agenda_gist where gathering = {gathering} and text <> '' order by item");

    public async Task<DutyProof> Proof(GatheringCharter charter, GatheringTerms terms)
    {
        var turnout = await database.First<MeetingTurnout>($"""
            select count(*) as expected, count(came) as present, count(registered) as registered_expected, count(came + registered) as registered_present
            from (
                select case when r.relation = 'Registered' then 1 end as registered,
                    (select max(a.inside) from attendance_mark a where a.gathering = r.gathering and a.member = r.member and a.inside = 1) as came
                from roster_line r where r.gathering = {charter.Id} and r.expected = 1) people
            """);
        var study = await database.First<int>($"select count(*) from gathering g where g.id = {charter.Id} and {Hours.KindOfGathering} = 'GroupStudy'");
        return DutyProof.Of(charter, terms, turnout!, study > 0);
    }
}
