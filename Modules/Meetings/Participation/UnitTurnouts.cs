namespace Modules.Meetings;

/// <summary>The people of one branch at a gathering. Those of a group count to its branch.</summary>
/// <param name="Present">实到: came in at least once.</param>
/// <param name="Inside">Have their seat now.</param>
[method: ExplicitConstructor]
internal sealed record UnitTurnout(string Node, string Name, int Expected, int Present, int Inside, int Excused);

/// <summary>Splits a large gathering by the branches to which its people belong today.</summary>
internal sealed class UnitTurnouts(HubDatabase database) : IFeature
{
    /// <summary>In the order of their names, never by turnout.</summary>
    public Task<IReadOnlyList<UnitTurnout>> GetAll(string gathering, CancellationToken cancellation) =>
        database.Query<UnitTurnout>(
            $"""
            select b.id as node, b.name, count(*) as expected, count(p.inside) as present,
                count(case when p.inside = 1 then 1 end) as inside,
                count(case when p.inside is null and p.excused = 1 then 1 end) as excused
            from ({People(gathering)}) p join node b on b.id = p.branch
            group by b.id, b.name order by b.name, b.id
            """,
            cancellation
        );

    /// <summary>Those of the branch who have neither come nor asked for leave.</summary>
    public Task<IReadOnlyList<string>> Absent(string gathering, string branch, CancellationToken cancellation) =>
        database.Query<string>(
            $"select p.member from ({People(gathering)}) p where p.branch = {branch} and p.inside is null and p.excused = 0",
            cancellation
        );

    private static Sql People(string gathering) =>
        $"""
            select r.member, case when home.kind = 'Group' then home.parent else home.id end as branch,
                (select a.inside from attendance_mark a where a.gathering = r.gathering and a.member = r.member
                    order by a.id desc limit 1) as inside,
                case when exists (select 1 from excuse e where e.gathering = r.gathering and e.member = r.member)
                    then 1 else 0 end as excused
            from roster_line r join member m on m.id = r.member join node home on home.id = m.node
            where r.gathering = {gathering} and r.expected = 1
            """;
}
