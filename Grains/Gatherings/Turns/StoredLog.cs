namespace Grains.Gatherings;

/// <summary>Reads a room's stored log in pages, so that its grain can rebuild the state in memory.</summary>
public static class StoredLog
{
    private const int PageSize = 1_000;

    /// <summary>
    /// Applies the entries after the sequence number <paramref name="after"/>, until it reaches
    /// <paramref name="head"/>, the last sequence number according to the room's row.
    /// </summary>
    public static async Task Replay(
        this IGatheringStore store,
        string id,
        long after,
        long head,
        Action<Entry> apply,
        CancellationToken cancellation
    )
    {
        while (after < head)
        {
            var page = await store.Entries(id, after, PageSize, cancellation);
            if (page.Count == 0)
            {
                throw new InvalidOperationException($"The log of {id} ends at {after} but its row says {head}.");
            }

            foreach (var entry in page)
            {
                apply(entry);
            }

            after = page[^1].Seq;
        }
    }
}
