namespace Platform.Storage.Journal;

/// <summary>
/// Facts that are committed together, all or none. Each kind stands with its noun and writes its rows itself.
/// </summary>
public abstract record WriteBatch
{
    /// <summary>Set by the journal where an exception stopped the commit: the id that finds it in the log.</summary>
    public string? FaultId { get; internal set; }

    /// <summary>
    /// Whose sequence the facts go on with; null: nobody's. Two batches of one sequence never share a transaction: the
    /// second is judged by the head that the first leaves.
    /// </summary>
    public virtual string? Sequence => null;

    /// <summary>
    /// It may wait up to <see cref="JournalLimits.Spacing"/> to share a transaction. What a running gathering shows never does.
    /// </summary>
    public virtual bool CanWait => false;

    /// <summary>How many people's taps it holds.</summary>
    public virtual int Callers => 1;

    /// <summary>By how many entries the sequence grows.</summary>
    public virtual int Growth => 0;

    /// <summary>
    /// Throws where the batch contradicts itself, before it costs a transaction: that is a fault of the caller's code.
    /// </summary>
    public virtual void Check() { }

    /// <summary>
    /// Hands over its rows. It may be asked again: where one batch of a transaction is refused, the others are written anew.
    /// </summary>
    public abstract void Write(RowWriter writer);

    /// <summary>Follows the commit, before anybody is answered. It must not wait for the database.</summary>
    public virtual void Committed(HubDatabase database) { }

    protected static void CheckDense<T>(IReadOnlyList<T> entries, long head, Func<T, long> seq)
    {
        for (var i = 0; i < entries.Count; i++)
        {
            Check(seq(entries[i]) == head + 1 + i, "Entries must be dense from the head.");
        }
    }

    protected static void Check(bool holds, string message)
    {
        if (!holds)
        {
            throw new ArgumentException(message);
        }
    }
}
