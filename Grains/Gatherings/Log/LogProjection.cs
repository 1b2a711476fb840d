namespace Grains.Gatherings;

/// <summary>
/// Builds a room's current state by applying (folding) its log entries in order. It is the mutable counterpart of
/// <see cref="RoomState"/>, and applies an entry in constant time. It keeps only the last
/// <see cref="RoomLimits.SnapshotMessages"/> messages and the pinned notices, and ignores changes to other messages. It
/// is not thread-safe: a grain uses it within its turn, and a web node's relay under a lock.
/// </summary>
public sealed class LogProjection
{
    private readonly LinkedList<RoomMessage> _messages = new();
    private readonly Dictionary<long, LinkedListNode<RoomMessage>> _bySeq = [];
    private readonly Dictionary<string, MutedMember> _muted = [];
    private readonly List<Entry> _decisions = [];
    private readonly List<RoomMessage> _notices;
    private IReadOnlyList<PollState> _polls;

    public LogProjection(RoomState from)
    {
        Head = from.Head;
        State = from.State;
        ClosesAt = from.ClosesAt;
        SlowSeconds = from.SlowSeconds;
        _polls = from.Polls;
        Floor = from.Floor;
        Questions = new QuestionsState(from.Questions);
        Rules = from.Rules;
        Proceedings = from.Proceedings;
        _decisions.AddRange(from.Decisions);
        _notices = [.. from.Notices];
        foreach (var muted in from.Muted)
        {
            _muted[muted.Member] = muted;
        }

        foreach (var message in from.Messages)
        {
            _bySeq[message.Entry.Seq] = _messages.AddLast(message);
        }
    }

    public long Head { get; private set; }
    public GatheringState State { get; private set; }
    public DateTimeOffset ClosesAt { get; private set; }
    public int SlowSeconds { get; private set; }
    public FloorState Floor { get; private set; }
    public QuestionsState Questions { get; }
    public PostingRules? Rules { get; private set; }
    public Proceedings Proceedings { get; private set; }

    public bool IsNotice(long seq) => _notices.Exists(n => n.Entry.Seq == seq);

    public bool IsMuted(string member) => _muted.ContainsKey(member);

    public MutedMember? Muted(string member) => _muted.GetValueOrDefault(member);

    /// <summary>Applies the next entry. An entry that was already applied is ignored.</summary>
    /// <exception cref="InvalidOperationException">The entry is not the next one.</exception>
    public void Apply(Entry entry)
    {
        if (entry.Seq <= Head)
        {
            return;
        }

        if (entry.Seq != Head + 1)
        {
            throw new InvalidOperationException($"Entry {entry.Seq} does not follow {Head}.");
        }

        Head = entry.Seq;
        Floor = Floor.Apply(entry);
        Proceedings = entry.Proceedings ?? Proceedings;
        Questions.Apply(entry);
        switch (entry.Kind)
        {
            case EntryKind.Opened:
                State = GatheringState.Open;
                break;
            case EntryKind.Message:
                Append(entry);
                break;
            case EntryKind.Hidden:
                UpdateMessage(entry.Target, m =>
                    m with
                    {
                        Hidden = true,
                        Why = entry.Text,
                        Entry = m.Entry with { TakenBack = entry.TakenBack },
                    }
                );
                RemoveQuotesOf(entry.Target);
                if (entry is { TakenBack: not null, Target: { } seq } && _bySeq.TryGetValue(seq, out var removed))
                {
                    var repliedTo = removed.Value.Entry.Target;
                    UpdateMessage(repliedTo, static m => m with { Replies = m.Replies - 1 });
                }

                break;
            case EntryKind.PostingRules:
                Rules = PostingRules.From(entry);
                break;
            case EntryKind.Restored:
                UpdateMessage(entry.Target, static m => m with { Hidden = false, Why = null });
                break;
            case EntryKind.Edited:
                // An edit has no text if it was erased or withheld together with its message.
                UpdateMessage(entry.Target, m => entry.Text is null ? m : m with { Entry = m.Entry.ChangedBy(entry) });
                break;
            case EntryKind.Reactions:
                ApplyReactionCounts(entry.Counters ?? []);
                break;
            case EntryKind.Muted:
                // In this kind of entry, Text is the muted member's name.
                _muted[entry.Subject!] = new MutedMember(entry.Subject!, entry.Text ?? "") { Why = entry.Why };
                break;
            case EntryKind.Unmuted:
                _muted.Remove(entry.Subject!);
                break;
            case EntryKind.SlowMode:
                SlowSeconds = (int)(entry.Value ?? 0);
                break;
            case EntryKind.Extended:
                ClosesAt = DateTimeOffset.FromUnixTimeMilliseconds(entry.Value ?? 0);
                break;
            case EntryKind.Decision:
                _decisions.Add(entry);
                break;
            case EntryKind.Closed:
                State = GatheringState.Closed;
                break;
            case EntryKind.PollOpened or EntryKind.PollTally or EntryKind.PollClosed:
                _polls = PollState.Apply(_polls, entry);
                break;
        }
    }

    /// <summary>Returns an immutable snapshot of the state.</summary>
    public RoomState ToState() =>
        new(
            Head,
            State,
            ClosesAt,
            SlowSeconds,
            [.. _muted.Values.OrderBy(static m => m.Member, StringComparer.Ordinal)],
            [.. _decisions],
            [.. _messages]
        )
        {
            Polls = [.. _polls],
            Floor = Floor,
            Questions = Questions.All,
            Rules = Rules,
            Proceedings = Proceedings,
            Notices = [.. _notices],
        };

    private void Append(Entry entry)
    {
        var message = new RoomMessage(entry, Hidden: false, [], Replies: 0);
        _bySeq[entry.Seq] = _messages.AddLast(message);
        if (entry.IsNotice)
        {
            _notices.Add(message);
        }

        UpdateMessage(entry.Target, m => m with { Replies = m.Replies + 1 });
        if (_messages.Count > RoomLimits.SnapshotMessages)
        {
            _bySeq.Remove(_messages.First!.Value.Entry.Seq);
            _messages.RemoveFirst();
        }
    }

    // Removes the quotes of a hidden message. Restoring the message does not bring them back, because connected clients
    // have dropped them.
    private void RemoveQuotesOf(long? hidden)
    {
        var replies = _messages.Concat(_notices).Where(it => it.Entry.Quote is not null && it.Entry.Target == hidden);
        foreach (var reply in replies.ToList())
        {
            UpdateMessage(reply.Entry.Seq, static m => m with { Entry = m.Entry with { Quote = null } });
        }
    }

    private void UpdateMessage(long? seq, Func<RoomMessage, RoomMessage> change)
    {
        if (seq is { } target && _bySeq.TryGetValue(target, out var node))
        {
            node.Value = change(node.Value);
        }

        if (_notices.Count > 0 && _notices.FindIndex(n => n.Entry.Seq == seq) is >= 0 and var notice)
        {
            _notices[notice] = change(_notices[notice]);
        }
    }

    private void ApplyReactionCounts(ReactionCount[] counters)
    {
        foreach (var counter in counters)
        {
            UpdateMessage(counter.Seq, m =>
                m with
                {
                    Reactions =
                    [
                        .. m.Reactions.Where(r => r.Emoji != counter.Emoji),
                        .. counter.Count > 0 ? [counter] : Array.Empty<ReactionCount>(),
                    ],
                }
            );
        }
    }
}
