using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;

namespace Web.Tests.Support;

/// <summary>A branch with two 党小组. One member of each is called 张伟, and nothing else tells the two apart.</summary>
public sealed record GroupedBranch(
    string Id,
    string Name,
    Person Secretary,
    Person Colleague,
    Person Leader,
    Person First,
    Person Second
)
{
    private static int _serial = 7_000;

    /// <param name="isAlone">Nothing stands above it.</param>
    public static async Task<GroupedBranch> AddAsync(HubServer hub, bool isAlone = false)
    {
        var (id, one, two) = (Moves.NewId("b-"), Moves.NewId("b-"), Moves.NewId("b-"));
        var path = isAlone ? $"/{id}/" : $"/{Tenant.Root}/{id}/";
        var it = new GroupedBranch(
            id,
            $"青禾{Interlocked.Increment(ref _serial)}党支部",
            In(one),
            In(two),
            In(one),
            In(one),
            In(two)
        );
        await hub
            .Services.GetRequiredService<RosterWriter>()
            .ImportAsync(
                new RosterPlan(
                    [
                        new RosterNode(id, isAlone ? null : Tenant.Root, NodeKind.Branch, it.Name, path),
                        new RosterNode(one, id, NodeKind.Group, "第一党小组", $"{path}{one}/"),
                        new RosterNode(two, id, NodeKind.Group, "第二党小组", $"{path}{two}/"),
                    ],
                    [
                        Tenant.RowOf(it.Secretary),
                        Tenant.RowOf(it.Colleague),
                        Tenant.RowOf(it.Leader),
                        Tenant.RowOf(it.First) with
                        {
                            Name = "张伟",
                        },
                        Tenant.RowOf(it.Second) with
                        {
                            Name = "张伟",
                        },
                    ],
                    [
                        new RosterOffice(it.Secretary.Id, Role.Secretary, id),
                        new RosterOffice(it.Colleague.Id, Role.Discipline, id),
                        new RosterOffice(it.Leader.Id, Role.GroupLeader, one),
                    ]
                )
            );
        return it;
    }

    private static Person In(string node)
    {
        var serial = Interlocked.Increment(ref _serial);
        return new Person($"grouped{serial}", serial, node, Category.Full, Relation.Registered);
    }
}
