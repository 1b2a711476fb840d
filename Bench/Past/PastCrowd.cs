using Microsoft.Extensions.Logging.Abstractions;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Platform.Storage.Journal;

namespace Bench.Past;

/// <summary>Gathers people who have a past in the branch that the room scenarios summon.</summary>
internal static class PastCrowd
{
    /// <summary>Answers their ids. The first is the branch's secretary.</summary>
    public static async Task<string[]> GatherAsync(HubDatabase database, int members)
    {
        var people = await database.Query<(string Id, long Version, Category Category, Relation Relation)>(
            $"""
            select id, version, category, relation from member m
            where category in ('Full', 'Probationary') and node like 'b-%' and not exists (select 1 from office where member = m.id)
                and not exists (select 1 from credential where member = m.id)
            order by category, relation desc, id limit {members}
            """
        );
        if (people.Count < members)
        {
            throw new InvalidOperationException($"The hub has only {people.Count} members for a room.");
        }

        var (parent, path) = await database.First<(string, string)>(
            $"select id, path from node where parent is null and kind = 'Committee'"
        );
        var writer = new RosterWriter(database, TestDate.Clock);
        var branch = new RosterNode(Provision.Node, parent, NodeKind.Branch, "压测支部", $"{path}{Provision.Node}/");
        await writer.ImportAsync(new RosterPlan([branch], [], []));
        var now = TestDate.Now.WholeMilliseconds();
        await using var journal = new JournalWriter(database, NullLogger<JournalWriter>.Instance);
        foreach (var some in people.Chunk(200))
        {
            await journal.AppendAsync(
                new RelationWrites
                {
                    Writes =
                    [
                        .. some.Select(it => new StandingChange(
                            it.Id,
                            it.Version,
                            branch.Id,
                            it.Category,
                            it.Relation,
                            now,
                            "roster",
                            "",
                            ""
                        )),
                    ],
                }
            );
        }

        await writer.ImportAsync(new RosterPlan([], [], [new RosterOffice(people[0].Id, Role.Secretary, branch.Id)]));
        await database.Execute(
            $"insert into credential (member, hash, must_change, failures) select id, 'bench', 0, 0 from member where node = {branch.Id}"
        );
        return [.. people.Select(static it => it.Id)];
    }
}
