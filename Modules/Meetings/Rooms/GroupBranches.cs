using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>A line of a gathering's roster keeps the name of a 党小组, which says little without its branch.</summary>
internal sealed class GroupBranches(HubDatabase database) : IFeature
{
    /// <summary>By member, for those who were in a 党小组 at the opening: the name of its branch.</summary>
    public async Task<Dictionary<string, string>> Get(GatheringInfo info, CancellationToken cancellation)
    {
        var at = info.OpensAt;
        var rows = await database.Query<(string Member, string Branch)>(
            $"""
            select r.member, b.name from roster_line r
            join member m on m.id = r.member
            join node home on home.id = {RosterAsItWas.NodeOf(
                $"m",
                $"{at}"
            )} and home.kind = 'Group' and home.name = r.unit
            join node b on b.id = {TreeAsItWas.ParentOf($"home", $"{at}")}
            where r.gathering = {info.Id}
            """,
            cancellation
        );
        return rows.ToDictionary();
    }
}
