namespace Platform.Core;

/// <summary>Keeps the address at which the top officers open a hub without the setting Url, for all nodes and across restarts.</summary>
public sealed class LinkAddressStore(HubDatabase database) : IFeature
{
    public Task<string?> Read(CancellationToken cancellation) =>
        database.First<string>($"select origin from link_address", cancellation);

    /// <param name="origin">Null if they open it on its own machine.</param>
    public Task Write(string? origin, CancellationToken cancellation) =>
        origin is null
            ? database.Execute($"delete from link_address", cancellation)
            : database.Execute(
                $"insert into link_address (id, origin) values (1, {origin}) on conflict (id) do update set origin = excluded.origin",
                cancellation
            );
}
