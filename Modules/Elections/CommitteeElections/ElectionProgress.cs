using Grains.Gatherings;

namespace Modules.Elections;

internal sealed class ElectionProgress(HubDatabase database) : IFeature, IElectionProgress
{
    public async Task<bool> IsUnfinished(string election) =>
        await database.First<string>(
            $"select id from election where id = {election} and stage in ('Nominating', 'Proposed', 'Voting')"
        )
            is not null;
}
