using Grains.Organisation;
using Storage;

namespace Grains.Gatherings;

/// <summary>Gatherings follow their node through the tree.</summary>
internal sealed class GatheringNodes(HubDatabase database) : IFeature, INodeEnds
{
    // Whoever runs such a gathering is fenced out and loads the new path: its officers' rights follow it.
    public void Moves(Changes changes, string from, string to) =>
        changes.May(
            $"""
            update gathering
            set node_path = {to} || substr(node_path, length({from}) + 1), fence = fence + case
                when state in ('Planned', 'Open') then 1 else 0 end
            where node_path >= {from} and node_path < {Paths.End(from)}
            """
        );

    public void Merges(Changes changes, string node, string into, TreeEvent change) =>
        changes.May(
            $"""
            update gathering set node = {into}, node_name = (select n.name from node n where n.id = {into})
                where node = {node} and state = 'Planned'
            """
        );

    public async Task<Refusal?> AskEnd(string node) =>
        await database.First<string>(Running(node)) is null ? null : TreeRefusals.MeetingRuns;

    public void Ends(Changes changes, string node, TreeEvent change) =>
        changes.Must($"update node set name = name where id = {node} and not exists ({Running(node)})");

    // A merge gave the node's past gatherings the path of its successor.
    public Task<Changes> Returns(NodeRow node, string? successor) =>
        Task.FromResult(
            new Changes().May(
                $"update gathering set node_path = {node.Path}, fence = fence + 1 where node = {node.Id} and node_path <> {node.Path}"
            )
        );

    private static Sql Running(string node) =>
        $"""
            select id from gathering where state in ('Planned', 'Open') and state = 'Open' and substr(id, 1, 2) = 'g-'
                and node in (select id from node where id = {node} or (parent = {node} and kind = 'Group'))
            """;
}
