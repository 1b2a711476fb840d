namespace Grains.Gatherings;

/// <summary>A question that was put to the chair. It does not name who asked.</summary>
/// <param name="Votes">How many members up-voted it.</param>
/// <param name="Answer">Null if the question is unanswered or was answered orally.</param>
[GenerateSerializer, Immutable, Alias("recorded-question")]
public sealed record RecordedQuestion(
    [property: Id(0)] long Seq,
    [property: Id(1)] string Text,
    [property: Id(2)] int Votes,
    [property: Id(3), SaidInRoom] NamedPerson? AnsweredBy,
    [property: Id(4)] string? Answer
);

/// <summary>
/// The part of a meeting's minutes that holds its rounds of opinions (members answering a prompt) and its questions.
/// </summary>
/// <param name="Questions">Every answered question and the top ten open ones, most up-voted first.</param>
/// <param name="QuestionsAsked">The number of questions that are neither hidden nor merged.</param>
[GenerateSerializer, Immutable, Alias("discussion")]
public sealed record Discussion(
    [property: Id(0)] RoundView[] Rounds,
    [property: Id(1)] RecordedQuestion[] Questions,
    [property: Id(2)] int QuestionsAsked
);
