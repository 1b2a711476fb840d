using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>Which meetings a figure counts.</summary>
/// <param name="Kinds">Empty for all kinds.</param>
public sealed record MeetingFilter(GatheringType[] Kinds, bool SignedOnly)
{
    public static readonly MeetingFilter All = new([], SignedOnly: false);

    /// <summary>The signed meetings of a branch's organisational life (组织生活), by which duties and assessments go.</summary>
    public static readonly MeetingFilter SignedLife = new(
        [.. Enum.GetValues<GatheringType>().Where(static it => it.IsOrganisationalLife())],
        SignedOnly: true
    );

    /// <summary>A condition on the row <c>t</c> of <c>meeting_turnout</c> or <c>month_turnout</c>.</summary>
    internal Sql Holds
    {
        get
        {
            Sql signed = $"t.signed >= {SignedOnly}";
            Sql ofKinds = $"{signed} and t.type in {Array.ConvertAll(Kinds, static it => $"{it}")}";
            return Kinds is [] ? signed : ofKinds;
        }
    }

    /// <summary>Reads kinds with commas between. Null if one of them is unknown.</summary>
    internal static MeetingFilter? Parse(string? kinds, bool? signed)
    {
        var names = (kinds ?? "")
            .Split(',', StringSplitOptions.RemoveEmptyEntries)
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
        GatheringType[] known = [.. Enum.GetValues<GatheringType>().Where(it => names.Contains($"{it}"))];
        return known.Length == names.Count ? new MeetingFilter(known, signed == true) : null;
    }
}

/// <summary>Gives statistics, reports, assessments and the handbook the attendance that the participation page shows.</summary>
public sealed class TurnoutFigures(HubDatabase database, FigureCounting counting, HubCalendar calendar)
    : IFeature,
        IFigures
{
    public static readonly Definition Participation = new(
        "participation",
        "到会率",
        "Attendance",
        "本期各类会议实到的党员人次（含闪聚和未签署的）",
        "Party members present at the period's meetings, with flash gatherings and unsigned ones",
        "应到的党员人次（含请假）",
        "Party members expected, the excused among them"
    );

    public static readonly Definition LifeAttendance = new(
        "attendance",
        "组织生活到会率",
        "Attendance at organisational life",
        "本期已签署的组织生活中实到的党员人次",
        "Party members present at the period's signed gatherings",
        "应到的党员人次（含请假；不含闪聚、支委会和党委会）",
        "Party members expected, the excused among them; without flash gatherings and committee meetings"
    );

    public int Position => 49;

    public IReadOnlyList<Definition> Defines { get; } = [Participation, LifeAttendance];

    public async Task<IReadOnlyList<NodeShare>> Shares(
        Definition figure,
        Stretch stretch,
        Period period,
        CancellationToken cancellation
    )
    {
        // A report or a score is stored with these figures, so it must not miss a meeting that is still to be counted.
        await counting.CatchUp(stretch, cancellation);
        var filter = figure == LifeAttendance ? MeetingFilter.SignedLife : MeetingFilter.All;
        var rows = await database.Query<(string Node, string Path, long Present, long Expected)>(
            $"""
            select n.id, n.path, cast(sum(t.own_present) as bigint), cast(sum(t.own_expected) as bigint)
            from node n cross join meeting_turnout t
            where t.node = n.id and {stretch.Holds} and {CountsFor(period)} and {filter.Holds} and t.own_expected > 0
            group by n.path, n.id
            """,
            cancellation
        );
        return [.. rows.Select(static it => new NodeShare(it.Node, it.Path, it.Present, it.Expected))];
    }

    /// <summary>A condition on the row <c>t</c>. A year has the meetings that count for it, also those held after its end.</summary>
    private Sql CountsFor(Period period)
    {
        var (first, last) = (Period.From(Cycle.Month, period.First), Period.From(Cycle.Month, period.Last));
        Sql heldIn = $"t.month >= {first.Id} and t.month <= {last.Id}";
        Sql countsForYear = $"""
            t.month >= {first.Id} and t.month <= {Period.From(Cycle.Month, period.Next.Last).Id}
                and (select 1 from gathering g where g.id = t.gathering
                    and {CountedYear.Is(period, $"g.opened_at", $"g.for_year", calendar)}) = 1
            """;
        return period.Cycle == Cycle.Year ? countsForYear : heldIn;
    }
}
