using Microsoft.Extensions.DependencyInjection;
using Modules.Dues;
using Platform.Core;
using Platform.Organisation;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

/// <summary>
/// Who stands for each column of the matrix. Each post has a holder of its own, so that all fit into one hub.
/// </summary>
internal sealed class Callers(HubServer hub) : IDisposable
{
    /// <summary>The column of whoever has the scene's link, code or cookie.</summary>
    public const string KeyHolder = "holder";

    public static readonly Person Finance = Holder("finance", 71);

    private static readonly Person Operations = Holder("operations", 73);
    private static readonly Person Publicist = Holder("publicist", 74);
    private static readonly Person[] Holders = [Finance, Operations, Publicist];

    private readonly Dictionary<string, HubCaller> _known = [];

    public static Person? PersonOf(string column) =>
        Array.Find(Standings.All, it => it.Name == column).Person
        ?? Holders.Append(Tenant.Spare).FirstOrDefault(it => it.Key == column);

    /// <summary>Each keeps one connection and session, until <see cref="Forget"/>.</summary>
    public async Task<HubCaller> OfAsync(string column) =>
        _known.GetValueOrDefault(column) ?? (_known[column] = await CallAsync(column));

    public void Forget(string column)
    {
        _known.Remove(column, out var caller);
        caller?.Dispose();
    }

    public void Dispose() => _known.Keys.ToList().ForEach(Forget);

    private async Task<HubCaller> CallAsync(string column) =>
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
