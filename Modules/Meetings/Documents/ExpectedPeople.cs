using Grains.Gatherings;

namespace Modules.Meetings;

[method: ExplicitConstructor]
internal sealed record ExpectedLine(
    string Member,
    [property: NameOf("Member", Line = WithheldLine.IsDropped)] string Name,
    string Unit,
    string Path,
    bool Excused
);

/// <summary>Who is expected at a meeting: by its frozen roster, or before the opening as that would be frozen now.</summary>
internal sealed class ExpectedPeople(HubDatabase database) : IFeature
{
    public Task<IReadOnlyList<ExpectedLine>> GetAll(GatheringSummary meeting, int max, CancellationToken cancellation)
    {
        var id = meeting.Info.Id;
        Sql frozen = $"select member, name, unit, expected from roster_line where gathering = {id}";
        return database.Query<ExpectedLine>(
            $"""
            select l.member, l.name, l.unit, n.path,
                case when exists (select 1 from excuse e where e.gathering = {id} and e.member = l.member) then 1
                    else 0 end as excused
            from ({(meeting.Terms.HasRoster() ? frozen : Rosters.Lines(meeting.Info))}) l
                join member m on m.id = l.member join node n on n.id = m.node
            where l.expected = 1 limit {max}
            """,
            cancellation
        );
    }
}
