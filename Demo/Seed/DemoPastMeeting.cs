using System.Text.Json;
using Grains.Gatherings;
using Platform.Core;
using Platform.Organisation;

namespace Demo.Seed;

/// <summary>A meeting of the demo's past. It is written as rows, because a room for each would take minutes.</summary>
/// <param name="People">Everybody who was expected, and what became of them.</param>
internal sealed record DemoPastMeeting(
    NodeRow Host,
    GatheringType Type,
    string Topic,
    DateTimeOffset At,
    NamedPerson Chair,
    IReadOnlyList<(RosterLine Line, Presence Presence)> People,
    string[] Agenda
)
{
    private const int Minutes = 60;

    private static readonly string[] Themes =
    [
        "重温入党誓词",
        "走进红色展馆",
        "岗位建功交流",
        "社区志愿服务",
        "安全生产大家谈",
        "读一本好书",
    ];

    public static string[] CommitteeAgenda => ["汇报", "讨论", "决定"];

    public bool IsSigned { get; init; } = true;

    public static string ThemeOf(int number) => Themes[number % Themes.Length];

    /// <summary>Once a quarter the theme day is also the branch's lesson and its members' meeting.</summary>
    public static string[] ThemeDayAgenda(int month) =>
        month % 3 == 2 ? ["学习", "书记讲党课", "党员大会：通报支部工作"] : ["学习", "活动", "议定事项"];

    public static RosterLine LineOf(string member, string name, string unit, Category category, Relation relation) =>
        new(member, name, unit, category, relation, true, category == Category.Full && relation == Relation.Registered);

    /// <summary>Returns the meeting's id.</summary>
    public string AddTo(Changes changes)
    {
        var (id, end) = ($"g-{Guid.NewGuid():N}"[..24], At.AddMinutes(Minutes));
        var byPresence = People.ToLookup(static it => it.Presence, static it => it.Line.Member);
        var (came, excused) = (byPresence[Presence.Present], byPresence[Presence.Excused]);
        var proceedings = Proceedings.None with
        {
            Agenda = [.. Agenda.Select(static it => new AgendaItem(it))],
            Current = Agenda.Length,
        };
        var body = JsonSerializer.Serialize(
            new MinutesBody(new Counts(People.Count, came.Count(), excused.Count(), 0, 0, 0), At, end, [], ""),
            JsonSerializerOptions.Web
        );
        changes
            .Must(
                $"""
                insert into gathering (
                    id, node, node_path, node_name, subtree, type, topic, activists, summoner, summoner_name, opens_at,
                        summoned_at, state, opened_at, closes_at, closed_at,
                    slow_seconds, epoch, head, fence, alive_at, frozen, chaired, place, proceedings)
                values (
                    {id}, {Host.Id}, {Host.Path}, {Host.Name}, {!Type.IsCommittee()}, {Type}, {Topic}, 0,
                    {Chair.Member}, {Chair.Name}, {At}, {At.AddDays(-7)},
                    {(IsSigned ? GatheringState.Signed : GatheringState.Closed)}, {At}, {end}, {end}, 0, 'demo', 0,
                    0, {end}, 1, 1, '三楼会议室', {proceedings.ToJson()})
                """
            )
            .Must($"insert into minutes (gathering, version, at, body) values ({id}, 1, {end}, {body})")
            .May(
                $"""
                insert into minutes (gathering, version, at, body, signed_by, signed_by_name, signed_at)
                select {id}, 2, {end}, {body}, {Chair.Member}, {Chair.Name}, {end} where {IsSigned} = 1
                """
            )
            .Insert(
                $"roster_line (gathering, member, name, unit, category, relation, expected, eligible)",
                People.Select(static it => it.Line),
                it => $"{id}, {it.Member}, {it.Name}, {it.Unit}, {it.Category}, {it.Relation}, 1, {it.Eligible}"
            )
            .Insert($"excuse (gathering, member, reason, excused_by, at)", excused, it =>
                $"{id}, {it}, {DemoTalk.Away}, {it}, {At}"
            )
            .Insert($"attendance_mark (gathering, member, inside, at)", came, it => $"{id}, {it}, 1, {At}")
            .May(
                $"insert into attendance_mark (gathering, member, inside, at) select gathering, member, 0, {end} from attendance_mark where gathering = {id}"
            )
            .TouchGathering(id);
        return id;
    }
}
