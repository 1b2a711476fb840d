namespace Grains.Gatherings;

/// <summary>Reads a meeting's gists: the notes that the minute-taker wrote for each agenda item.</summary>
public sealed class ProceedingsQueries(HubDatabase database) : IFeature
{
    public Task<IReadOnlyList<ItemGist>> Gists(string gathering) =>
        database.Query<ItemGist>(
            $"select item, text from agenda_gist where gathering = {gathering} and text <> '' order by item"
        );
}
