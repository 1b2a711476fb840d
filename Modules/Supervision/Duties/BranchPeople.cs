namespace Modules.Supervision;

/// <summary>Somebody on the roster of a branch or of one of its groups, as they were at some moment.</summary>
[method: ExplicitConstructor]
internal sealed record BranchPerson(string Branch, string Member, string Name, Category Category, Relation Relation);

/// <summary>Who belonged to a branch at a moment, so that a period that is over keeps its people.</summary>
internal sealed class BranchPeople(HubDatabase database) : IFeature
{
    /// <summary>The branches and their groups: the columns <c>branch</c> and <c>node</c>.</summary>
    internal static Sql Parts(string[] branches) =>
        $"""
            select id as branch, id as node from node where id in {branches} and kind <> 'Committee'
            union all select parent, id from node where parent in {branches} and kind = 'Group'
            """;

    internal async Task<ILookup<string, BranchPerson>> At(string[] branches, DateTimeOffset at) =>
        (
            await database.Query<BranchPerson>(
                $"""
                with parts as materialized ({TreeAsItWas.PartsAt(branches, at)}),
                    people as materialized
                        ({RosterAsItWas.People(RosterAsItWas.EverOn(TreeAsItWas.IdsOfPartsAt(branches, at)), at)})
                select p.branch, m.id as member, m.name, m.category, m.relation from people m join parts p on p.node = m.node
                """
            )
        ).ToLookup(static it => it.Branch);
}
