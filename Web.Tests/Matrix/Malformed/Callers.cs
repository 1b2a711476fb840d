using Grains.Core;
using Grains.Dues;
using Grains.Organisation;
using Microsoft.Extensions.DependencyInjection;
using Web.Tests.Support;

namespace Web.Tests.Matrix.Malformed;

/// <summary>
/// Who stands for each column of the matrix. Each post has a holder of its own, so that all fit into one hub.
/// </summary>
internal static class Callers
{
    public static readonly Person Finance = Holder("finance", 71);

    private static readonly Person Operations = Holder("operations", 73);
    private static readonly Person Publicist = Holder("publicist", 74);
    private static readonly Person[] Holders = [Finance, Operations, Publicist];

    /// <summary>The columns that the matrix lets in, first those whose rehearsal succeeds.</summary>
    public static IEnumerable<string> Allowed(string row) =>
        Hints.CallerOf(row) is { } named
            ? [named]
            : (
                from column in Operation.Table.Columns
                let cell = Operation.Table.ForPost(row, column)
                where column != "must-change" && cell is not (null or "401" or "403" or "404")
                orderby cell is "ok" or ['2', ..] descending, column
                    is "anonymous"
                        or "officer"
                        or "officer-above" descending
                select column
            ).DefaultIfEmpty("anonymous");

    public static Person? PersonOf(string column) =>
        Array.Find(Standings.All, it => it.Name == column).Person
        ?? Holders.Append(Tenant.Spare).FirstOrDefault(it => it.Key == column);

    public static async Task<HubCaller> CallAsync(HubServer hub, string column) =>
        PersonOf(column) is { } person ? await hub.CallAsync(person)
        : Enum.TryParse<Duty>(column, ignoreCase: true, out var duty) ? await hub.OperatorAsync(duty)
        : hub.Anonymous();

    public static async Task AppointAsync(HubServer hub)
    {
        await hub
            .Services.GetRequiredService<RosterWriter>()
            .ImportAsync(
                new RosterPlan(
                    [],
                    [.. Holders.Select(Tenant.RowOf)],
                    [
                        new(Finance.Id, Role.Finance, Tenant.Root),
                        new(Operations.Id, Role.Operations, Tenant.Root),
                        new(Operations.Id, Role.Operations, Tenant.Branch),
                        new(Publicist.Id, Role.Publicist, Tenant.Root),
                        new(Publicist.Id, Role.Publicist, Tenant.Branch),
                    ]
                )
            );
        Assert.Null(
            await hub
                .Services.GetRequiredService<Closing>()
                .Open(
                    await hub.ActorAsync(Finance),
                    Tenant.Root,
                    new(Moves.Request(), HubCalendar.Usual.DateOf(hub.Clock.Now()))
                )
        );
    }

    // Outside the branch, so that the scenes' meetings keep their quorum.
    private static Person Holder(string key, int serial) =>
        new(key, serial, Tenant.Root, Category.Full, Relation.Registered);
}
