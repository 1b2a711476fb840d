using Platform.Storage;

namespace Grains.Gatherings;

/// <summary>What is kept of a meeting beside its log.</summary>
public sealed class ProceedingsQueries(HubDatabase database) : IFeature
{
    public Task<IReadOnlyList<ItemGist>> Gists(string gathering) =>
        database.Query<ItemGist>(
            $"select item, text from agenda_gist where gathering = {gathering} and text <> '' order by item"
        );
}
