namespace Grains.Gatherings;

/// <summary>
/// Remembers the answers to each sender's last batch of commands, so that a room's grain does not run a retried batch
/// twice. It is kept in memory, and so ends with the activation.
/// </summary>
internal sealed class LastBatches
{
    /// <summary>How long answers are kept at least. It is far longer than a sender retries a batch.</summary>
    private static readonly TimeSpan RetentionTime = TimeSpan.FromMinutes(5);

    private readonly Dictionary<Guid, (long Number, RoomAnswer[] Answers, DateTimeOffset At)> _bySender = [];

    /// <summary>
    /// Returns the remembered answers, or null if the batch is new. A batch older than the sender's last gets an empty
    /// array, because nobody waits for it any more.
    /// </summary>
    public RoomAnswer[]? Find(BatchId id)
    {
        if (!_bySender.TryGetValue(id.Sender, out var last) || id.Number > last.Number)
        {
            return null;
        }

        return id.Number == last.Number ? last.Answers : [];
    }

    /// <summary>Remembers the answers, unless the batch has no id or nothing was done because another activation took over.</summary>
    public void Keep(BatchId id, RoomAnswer[] answers, DateTimeOffset now)
    {
        if (id == default || RoomAnswer.AreOvertaken(answers))
        {
            return;
        }

        if (!_bySender.ContainsKey(id.Sender))
        {
            ForgetBefore(now - RetentionTime);
        }

        _bySender[id.Sender] = (id.Number, answers, now);
    }

    private void ForgetBefore(DateTimeOffset moment)
    {
        foreach (var (sender, last) in _bySender)
        {
            if (last.At < moment)
            {
                _bySender.Remove(sender);
            }
        }
    }
}
