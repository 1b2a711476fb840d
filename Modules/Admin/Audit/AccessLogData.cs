namespace Modules.Admin;

/// <summary>Who has looked at lists with the member on them.</summary>
internal sealed class AccessLogData(AuditQueries audit, IOrganisationStore organisation, ShownPeople shown)
    : IFeature,
        IComputedData
{
    private const int MaxLooks = 10_000;

    public string Key => "looks";

    public string Title => "谁查看过";

    public bool IsOpenToUnconfirmed => true;

    public async Task<object?[][]> Rows(string member, CancellationToken cancellation) =>
        [
            ["at", "by", "action", "what", "place"],
            .. (
                await shown.To(
                    new ListReader((await organisation.Actor(member, cancellation))!),
                    await audit.LooksAtAsync(member, null, MaxLooks, cancellation)
                )
            ).Select(static row => new object?[] { row.At, row.By, row.Action, row.What, row.Place }),
        ];
}
