namespace Grains.Gatherings;

/// <summary>
/// The questions that participants have asked in a meeting, with their up-votes and answers, rebuilt in memory from the
/// meeting's log. A question's id is its seq (log sequence number). Applying an entry takes constant time.
/// </summary>
public sealed class QuestionsState
{
    private readonly List<QuestionState> _questions = [];
    private readonly Dictionary<long, int> _indexBySeq = [];
    private QuestionState[]? _all;

    public QuestionsState(IEnumerable<QuestionState> questions)
    {
        foreach (var question in questions)
        {
            Add(question);
        }
    }

    /// <summary>In the order in which they were asked.</summary>
    public QuestionState[] All => _all ??= [.. _questions];

    /// <summary>How many wait for an answer.</summary>
    public int Open { get; private set; }

    /// <summary>
    /// Picks the questions for a client's snapshot: all if they are few, or else the most up-voted and the newest of
    /// those that are neither hidden nor merged.
    /// </summary>
    public static QuestionState[] ForSnapshot(QuestionState[] all)
    {
        if (all.Length <= RoomLimits.SnapshotQuestions)
        {
            return all;
        }

        var standing = Array.FindAll(all, static it => it.Stands);
        var newest = standing.TakeLast(RoomLimits.SnapshotQuestions / 4).ToArray();
        var wanted = MostUpVoted(standing[..^newest.Length], RoomLimits.SnapshotQuestions - newest.Length);
        return [.. wanted.OrderBy(static it => it.Entry.Seq), .. newest];
    }

    public static IEnumerable<QuestionState> MostUpVoted(QuestionState[] all, int count) =>
        all.Where(static it => it.Stands).OrderByDescending(static it => it.Votes).Take(count);

    public QuestionState? Find(long seq) => _indexBySeq.TryGetValue(seq, out var place) ? _questions[place] : null;

    public void Apply(Entry entry)
    {
        if (entry.Kind == EntryKind.Question)
        {
            Add(new QuestionState(entry));
        }
        else if (entry.Target is { } target && Find(target) is { } question)
        {
            Put(question.Apply(entry));
        }

        foreach (var counter in entry.Counters ?? [])
        {
            if (counter.Emoji == QuestionState.UpVote)
            {
                SetVotes(counter.Seq, counter.Count);
            }
        }
    }

    public void SetVotes(long seq, int votes)
    {
        if (Find(seq) is { } question)
        {
            Put(question with { Votes = votes });
        }
    }

    private static int OpenCount(QuestionState question) => question is { Stands: true, Answered: false } ? 1 : 0;

    private void Add(QuestionState question)
    {
        _indexBySeq[question.Entry.Seq] = _questions.Count;
        _questions.Add(question);
        (Open, _all) = (Open + OpenCount(question), null);
    }

    private void Put(QuestionState changed)
    {
        var place = _indexBySeq[changed.Entry.Seq];
        Open += OpenCount(changed) - OpenCount(_questions[place]);
        (_questions[place], _all) = (changed, null);
    }
}
