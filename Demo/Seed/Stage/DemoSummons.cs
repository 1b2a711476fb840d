using Grains.Gatherings;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage.Journal;

namespace Demo.Seed;

/// <summary>An officer of the demo calls their own branch together, now and with guests.</summary>
internal static class DemoSummons
{
    /// <summary>Answers the gathering's id.</summary>
    /// <param name="committee">Called with all its branches, instead of the officer's own.</param>
    public static async Task<string> CallAsync(
        IServiceProvider services,
        Actor actor,
        GatheringType type,
        string topic,
        TimeSpan length,
        Proceedings plan,
        IReadOnlyList<string> guests,
        string? committee = null
    )
    {
        var node = await services.GetRequiredService<IOrganisationStore>().Node(committee ?? actor.Node, default);
        var info = services.GetRequiredService<Summoning>().BuildInfo(actor, node!, type) with
        {
            Id = NewId("g"),
            Topic = topic,
            Guests = true,
            Subtree = committee is not null,
        };
        if (guests.Count > 0)
        {
            await WelcomeAsync(services.GetRequiredService<IJournal>(), info.Id, actor.Node, guests);
        }

        var hall = services.GetRequiredService<IGrainFactory>().GetGrain<IGatheringGrain>(info.Id);
        return (await hall.Summon(actor, info, length, plan)).Refusal is { } refusal
            ? throw new InvalidOperationException($"The demo's summons was refused: {refusal.Rule}.")
            : info.Id;
    }

    /// <summary>
    /// Puts people of other branches on a roster that no room has loaded yet. They are welcome but not expected, as at a
    /// 联合活动, so they find it on 今天, get a group and earn points.
    /// </summary>
    public static async Task WelcomeAsync(IJournal journal, string id, string branch, IReadOnlyList<string> guests)
    {
        var lines = new Changes();
        foreach (var guest in guests)
        {
            lines.May(
                $"""
                insert into roster_line (gathering, member, name, unit, category, relation, expected, eligible, invited)
                select {id}, m.id, m.name, n.name, m.category, m.relation, 0, 0, 1
                from member m join node n on n.id = m.node
                where m.id = {guest} and m.node <> {branch}
                    and m.id not in (select member from membership where node = {branch} and until is null)
                    and m.id not in (select member from office where node = {branch})
                """
            );
        }

        if (await journal.AppendAsync(new RelationWrites { Writes = lines.Writes }) is not Commit.Done and var outcome)
        {
            throw new InvalidOperationException($"The demo's guests were not stored: {outcome}.");
        }
    }

    public static string NewId(string kind) => $"{kind}-{Guid.NewGuid():N}"[..24];
}
