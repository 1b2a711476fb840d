using Grains.Organisation;
using Storage;

namespace Grains.Gatherings;

/// <summary>
/// The names that <c>@</c> offers: those of the member's own branch who take part and let themselves be seen. An office
/// adds none, because what officers see beyond that goes on record.
/// </summary>
public sealed class MentionQueries(HubDatabase database, PrivacyService privacy) : IFeature
{
    private const int Most = 1000;

    public Task<string[]> OfChat(Actor by, string chat, CancellationToken cancellation)
    {
        var node = RoomId.NodeOfChat(chat);
        Sql takesPart = $"""
            select 1 from membership t join node n on n.id = t.node
            where t.member = m.id and t.until is null and (n.id = {node} or n.parent = {node})
            """;
        return Read(by, takesPart, cancellation);
    }

    public Task<string[]> OfGathering(Actor by, string gathering, CancellationToken cancellation)
    {
        Sql takesPart = $"select 1 from roster_line r where r.gathering = {gathering} and r.member = m.id";
        return Read(by, takesPart, cancellation);
    }

    private async Task<string[]> Read(Actor by, Sql takesPart, CancellationToken cancellation)
    {
        var people = await database.Query<(string Member, string Name)>(
            $"""
            select m.id as member, m.name from member m
            where m.node in
                ({MemberQueries.BranchPartsOf(by.Branch.Id)}) and m.id <> {by.Member} and exists ({takesPart})
            order by m.name limit {Most}
            """,
            cancellation
        );
        var chosen = await privacy.OfAsync([.. people.Select(static it => it.Member)], cancellation);
        var viewer = by with { Offices = [] };
        return [.. people.Where(it => IsShown(it.Member)).Select(static it => it.Name).Distinct()];

        bool IsShown(string member) =>
            Privacy.Shows(
                viewer,
                new Subject(member, by.Path),
                chosen.GetValueOrDefault(member, PrivacySettings.Default)
            );
    }
}
