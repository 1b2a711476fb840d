namespace Grains.Gatherings;

/// <summary>
/// Asks a question (≤<see cref="RoomLimits.QuestionCodePoints"/>). It is up-voted by <see cref="React"/>.
/// </summary>
[GenerateSerializer, Immutable, Alias("ask-question")]
public sealed record AskQuestion(Actor By, [property: Id(0)] string ClientId, [property: Id(1)] string Text)
    : RoomCommand(By)
{
    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.DecideAsk(this, draft);
}

/// <summary>
/// Lets <paramref name="Into"/> stand for <paramref name="Seq"/>: those who up-voted either count there, each once.
/// </summary>
[GenerateSerializer, Immutable, Alias("merge-question")]
public sealed record MergeQuestion(Actor By, [property: Id(0)] long Seq, [property: Id(1)] long Into)
    : RoomCommand(By),
        IOrder
{
    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.DecideMerge(this, draft);
}

/// <summary>
/// Marks a question answered; <paramref name="Text"/> may be empty where it was answered by word of mouth.
/// </summary>
[GenerateSerializer, Immutable, Alias("answer-question")]
public sealed record AnswerQuestion(Actor By, [property: Id(0)] long Seq, [property: Id(1)] string Text)
    : RoomCommand(By),
        IOrder
{
    internal override RoomAnswer DecideIn(Room room, Draft draft) => room.DecideAnswer(this, draft);
}

/// <summary>A question as it stands: the entry with what later entries did to it.</summary>
/// <param name="Votes">Members who want it answered: reactions of <see cref="UpVote"/>.</param>
/// <param name="MergedInto">Seq of the question that stands for it now.</param>
/// <param name="Answer">What was answered, where an officer wrote it down.</param>
[GenerateSerializer, Immutable, Alias("question-state")]
public sealed record QuestionState(
    [property: Id(0)] Entry Entry,
    [property: Id(1)] bool Hidden = false,
    [property: Id(2)] int Votes = 0,
    [property: Id(3)] long? MergedInto = null,
    [property: Id(4)] bool Answered = false,
    [property: Id(5)] string? Answer = null
)
{
    /// <summary>The reaction that up-votes a question; no other is offered there.</summary>
    public const string UpVote = "👍";

    /// <summary>The questions after one more entry; entries of other kinds change nothing.</summary>
    public static IReadOnlyList<QuestionState> Apply(IReadOnlyList<QuestionState> questions, Entry entry) =>
        entry.Kind switch
        {
            EntryKind.Question => [.. questions, new QuestionState(entry)],
            EntryKind.Hidden => Change(questions, entry.Target, static q => q with { Hidden = true }),
            EntryKind.Restored => Change(questions, entry.Target, static q => q with { Hidden = false }),
            EntryKind.QuestionMerged => Change(questions, entry.Target, q => q with { MergedInto = entry.Value }),
            EntryKind.QuestionAnswered => Change(questions, entry.Target, q =>
                q with
                {
                    Answered = true,
                    Answer = entry.Text,
                }
            ),
            EntryKind.Reactions => (entry.Counters ?? [])
                .Where(static c => c.Emoji == UpVote)
                .Aggregate(questions, static (all, counter) =>
                    Change(all, counter.Seq, q => q with { Votes = counter.Count })
                ),
            _ => questions,
        };

    private static IReadOnlyList<QuestionState> Change(
        IReadOnlyList<QuestionState> questions,
        long? seq,
        Func<QuestionState, QuestionState> change
    )
    {
        for (var i = 0; i < questions.Count; i++)
        {
            if (questions[i].Entry.Seq == seq)
            {
                return [.. questions.Take(i), change(questions[i]), .. questions.Skip(i + 1)];
            }
        }

        return questions;
    }
}

/// <summary>
/// Questions: asked and up-voted by anyone inside, merged and answered by officers. One that is out of place is hidden
/// like a message.
/// </summary>
internal sealed partial class Room
{
    internal RoomAnswer DecideAsk(AskQuestion ask, Draft draft)
    {
        if (!RequestId.IsValid(ask.ClientId))
        {
            return Refuse(PostRefusals.ClientId);
        }

        if (Posting.TryGetTaken(ask.By.Member, ask.ClientId, out var taken))
        {
            return Done with { Seq = taken, At = draft.At, ClientId = ask.ClientId };
        }

        var text = PlainText.Clean(ask.Text);
        var refusal =
            Attendance.Find(ask.By.Member) is not { Inside: true } ? GatheringRefusals.NotInside
            : _fold.IsMuted(ask.By.Member) ? PostRefusals.Muted
            : !HasAccepted(ask.By.Member) ? PostRefusals.Rules
            : PlainText.CodePoints(text) is 0 or > RoomLimits.QuestionCodePoints ? FloorRefusals.QuestionText
            : _fold.Questions.Count >= RoomLimits.QuestionsMost ? FloorRefusals.QuestionTooMany
            : Posting.Spend(ask.By.Member, _fold.SlowSeconds, IsOfficer(ask.By), draft.At);
        if (refusal is not null)
        {
            return Refuse(refusal) with { ClientId = ask.ClientId };
        }

        var entry = new Entry(
            draft.NextSeq,
            EntryKind.Question,
            draft.At,
            ask.By.Member,
            ask.By.Name,
            ask.ClientId,
            Text: text
        );
        Write(draft, entry);
        return Done with { Seq = entry.Seq, At = entry.At, ClientId = ask.ClientId };
    }

    internal RoomAnswer DecideMerge(MergeQuestion merge, Draft draft)
    {
        if (
            Question(merge.Seq) is not { MergedInto: null, Answered: false }
            || Question(merge.Into) is not { MergedInto: null }
            || merge.Seq == merge.Into
        )
        {
            return Refuse(FloorRefusals.QuestionTarget);
        }

        foreach (var member in Reactions.MembersOf(merge.Seq, QuestionState.UpVote))
        {
            if (Reactions.Set(merge.Into, QuestionState.UpVote, member, on: true))
            {
                draft.Add(new ReactionFact(merge.Into, member, QuestionState.UpVote, true, draft.At));
            }
        }

        return Order(
            draft,
            new Entry(
                draft.NextSeq,
                EntryKind.QuestionMerged,
                draft.At,
                merge.By.Member,
                Target: merge.Seq,
                Value: merge.Into
            ),
            QuestionActions.Merge
        );
    }

    internal RoomAnswer DecideAnswer(AnswerQuestion answer, Draft draft)
    {
        var text = PlainText.Clean(answer.Text, lines: true);
        if (Question(answer.Seq) is not { MergedInto: null })
        {
            return Refuse(FloorRefusals.QuestionTarget);
        }

        if (PlainText.CodePoints(text) > RoomLimits.AnswerCodePoints)
        {
            return Refuse(FloorRefusals.QuestionAnswer);
        }

        return Order(
            draft,
            new Entry(
                draft.NextSeq,
                EntryKind.QuestionAnswered,
                draft.At,
                answer.By.Member,
                answer.By.Name,
                Target: answer.Seq,
                Text: text.Length > 0 ? text : null
            ),
            QuestionActions.Answer
        );
    }

    /// <summary>A question that is not hidden.</summary>
    private QuestionState? Question(long seq) => _fold.Questions.FirstOrDefault(q => q.Entry.Seq == seq && !q.Hidden);
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
public static class QuestionActions
{
    public const string Answer = "question.answer";
    public const string Merge = "question.merge";
}
