namespace Modules.Study;

/// <summary>What a member reads right now, on however many devices and web nodes. Key: the member id.</summary>
[Alias("reading")]
public interface IReadingGrain : IGrainWithStringKey
{
    /// <summary>What a web node has put together for this member, at most once a minute.</summary>
    [Alias("add")]
    Task Add(ReadingStretch[] stretches);

    /// <summary>Stores the totals now, because the member is about to look at them.</summary>
    [Alias("store-totals")]
    Task<Refusal?> StoreTotals();

    /// <summary>The member has stopped reading: stores the totals and drops the progress.</summary>
    [Alias("finish")]
    Task<Refusal?> Finish();

    /// <summary>Forgets what was read; how long stays.</summary>
    [Alias("clear")]
    Task<Refusal?> Clear();
}
