namespace Grains.Gatherings;

/// <summary>The answers to each sender's last batch, so that a batch which comes again is not decided again.</summary>
internal sealed class LastBatches
{
    /// <summary>Far longer than a sender repeats a batch.</summary>
    private static readonly TimeSpan Kept = TimeSpan.FromMinutes(5);

    private readonly Dictionary<Guid, (long Number, RoomAnswer[] Answers, DateTimeOffset At)> _bySender = [];

    /// <summary>Null where the batch is new. One that a later batch has overtaken has no answers: nobody waits for it.</summary>
    public RoomAnswer[]? Find(BatchId id) =>
        !_bySender.TryGetValue(id.Sender, out var last) || id.Number > last.Number ? null
        : id.Number == last.Number ? last.Answers
        : [];

    public void Keep(BatchId id, RoomAnswer[] answers, DateTimeOffset now)
    {
        if (id == default || RoomAnswer.AreOvertaken(answers))
        {
            return;
        }

        if (!_bySender.ContainsKey(id.Sender))
        {
            ForgetBefore(now - Kept);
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
