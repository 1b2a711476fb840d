namespace Modules.Admin;

internal sealed class OperatorDirectory(HubDatabase database) : IFeature, IOperatorDirectory
{
    public Sql ReceivesAlarms => $"exists (select 1 from operator_address)";

    public async Task<Dictionary<string, string>> Names(CancellationToken cancellation) =>
        (await database.Query<(string, string)>($"select id, name from operator", cancellation)).ToDictionary();
}
