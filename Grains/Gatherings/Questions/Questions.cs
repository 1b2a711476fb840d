namespace Grains.Gatherings;

/// <summary>
/// The command by which a participant asks a question in a meeting (at most <see cref="RoomLimits.QuestionCodePoints"/>
/// characters). Others up-vote it with <see cref="React"/>. <paramref name="ClientId"/> makes a retry harmless.
/// </summary>
[GenerateSerializer, Immutable, Alias("ask-question")]
public sealed record AskQuestion(Actor Actor, [property: Id(0)] string ClientId, [property: Id(1)] string Text)
    : RoomCommand(Actor)
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Questions.DecideAsk(this, work);
}

/// <summary>Merges one question into another. Anyone who up-voted either counts once.</summary>
[GenerateSerializer, Immutable, Alias("merge-question")]
public sealed record MergeQuestion(Actor Actor, [property: Id(0)] long Seq, [property: Id(1)] long Into)
    : RoomCommand(Actor),
        IOfficerCommand
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Questions.DecideMerge(this, work);
}

/// <summary>Marks a question as answered. <paramref name="Text"/> is empty if it was answered orally.</summary>
[GenerateSerializer, Immutable, Alias("answer-question")]
public sealed record AnswerQuestion(Actor Actor, [property: Id(0)] long Seq, [property: Id(1)] string Text)
    : RoomCommand(Actor),
        IOfficerCommand
{
    internal override RoomAnswer DecideIn(Room room, UnitOfWork work) => room.Questions.DecideAnswer(this, work);
}

/// <summary>A question's current state: its log entry, updated by later entries.</summary>
/// <param name="Votes">Members who want it answered: reactions of <see cref="UpVote"/>.</param>
/// <param name="MergedInto">The log sequence number of the question into which it was merged.</param>
/// <param name="Answer">The answer, if an officer wrote it down.</param>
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

    /// <summary>The name of the officer who answered.</summary>
    [Id(6)]
    public string? AnsweredBy { get; init; }

    /// <summary>It is hidden because its author took it back.</summary>
    [Id(7)]
    public bool Recalled { get; init; }

    /// <summary>The reason that an officer gave for hiding it.</summary>
    [Id(8)]
    public string? Why { get; init; }

    public bool Stands => !Hidden && MergedInto is null;

    /// <summary>Returns the state after a log entry that targets this question.</summary>
    public QuestionState Apply(Entry entry) =>
        entry.Kind switch
        {
            EntryKind.Hidden => this with { Hidden = true, Recalled = entry.TakenBack is not null, Why = entry.Text },
            EntryKind.Restored => this with { Hidden = false, Why = null },
            EntryKind.QuestionMerged => this with { MergedInto = entry.Value },
            EntryKind.QuestionAnswered => this with
            {
                Answered = true,
                Answer = entry.Text,
                AnsweredBy = entry.AuthorName,
            },
            _ => this,
        };
}

/// <summary>Action names for the audit trail. They are stored: never rename one.</summary>
public static class QuestionActions
{
    public const string Answer = "question.answer";
    public const string Merge = "question.merge";
}
