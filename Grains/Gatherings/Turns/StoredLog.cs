namespace Grains.Gatherings;

public static class StoredLog
{
    private const int Page = 1_000;

    /// <summary>Applies the entries that follow <paramref name="after"/>, up to the head that the log's row states.</summary>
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
            var page = await store.Entries(id, after, Page, cancellation);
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
