namespace Grains.Gatherings;

/// <summary>
/// Tracks the commands of one call to a room's grain until each has an answer, so that a command that throws fails
/// alone. <see cref="RoomTurn{TState, TWork}"/> tries them together. After an exception, the command that caused it is
/// refused and the others are tried again in order. If the cause is unknown, each attempt takes half as many until it
/// is isolated.
/// </summary>
internal sealed class CommandBatch(RoomCommand[] commands)
{
    /// <summary>The indexes of the commands without a final answer. An attempt takes the first of them.</summary>
    private readonly List<int> _pending = [.. Enumerable.Range(0, commands.Length)];
    private int _attemptSize = commands.Length;

    /// <summary>The index of the command that is being decided. After an exception it identifies the cause.</summary>
    private int? _deciding;

    public RoomAnswer[] Answers { get; } = new RoomAnswer[commands.Length];
    public int Faults { get; private set; }

    /// <summary>Returns the commands of the next attempt, or none if all have an answer.</summary>
    public RoomCommand[] Next()
    {
        _attemptSize = Math.Min(_attemptSize, _pending.Count);
        return _attemptSize == commands.Length ? commands : [.. _pending.Take(_attemptSize).Select(at => commands[at])];
    }

    public void Decide(Func<RoomCommand, RoomAnswer> decide)
    {
        foreach (var at in _pending.Take(_attemptSize))
        {
            _deciding = at;
            Answers[at] = decide(commands[at]);
        }

        _deciding = null;
    }

    /// <summary>Makes the attempt's answers final.</summary>
    /// <param name="failure">Why the commit failed, or null if it succeeded.</param>
    public void Settle(Refusal? failure)
    {
        if (failure is not null)
        {
            // Replace the refusals too: "you have already voted" may depend on a ballot that was not stored.
            foreach (var at in _pending.Take(_attemptSize))
            {
                Answers[at] = new RoomAnswer(failure, ClientId: Answers[at].ClientId);
            }
        }

        _pending.RemoveRange(0, _attemptSize);
    }

    /// <summary>
    /// Handles an attempt that threw and stored nothing: refuses the command that caused it, or halves the next
    /// attempt.
    /// </summary>
    public void RefuseFaulted(Refusal refusal)
    {
        Faults++;
        if (_deciding is null && _attemptSize > 1)
        {
            _attemptSize /= 2;
            return;
        }

        var culprit = _deciding ?? _pending[0];
        Answers[culprit] = RoomAnswers.Refuse(commands[culprit], refusal);
        _pending.Remove(culprit);
        (_attemptSize, _deciding) = (_pending.Count, null);
    }

    public void RefuseRest(Refusal refusal)
    {
        _pending.ForEach(at => Answers[at] = RoomAnswers.Refuse(commands[at], refusal));
        _pending.Clear();
    }
}
