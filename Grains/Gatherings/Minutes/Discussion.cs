namespace Grains.Gatherings;

/// <summary>A question that was put to the chair. It does not name who asked.</summary>
/// <param name="Votes">Those who wanted it answered.</param>
/// <param name="Answer">Absent if it is open, or was answered by word of mouth.</param>
[GenerateSerializer, Immutable, Alias("recorded-question")]
public sealed record RecordedQuestion(
    [property: Id(0)] long Seq,
    [property: Id(1)] string Text,
    [property: Id(2)] int Votes,
    [property: Id(3), SaidInRoom] NamedPerson? AnsweredBy,
    [property: Id(4)] string? Answer
);

/// <summary>What a meeting's people said and asked, as its record holds it.</summary>
/// <param name="Questions">Every answered one and the ten leading open ones, the most wanted first.</param>
/// <param name="QuestionsAsked">All that are neither hidden nor merged.</param>
[GenerateSerializer, Immutable, Alias("discussion")]
public sealed record Discussion(
    [property: Id(0)] RoundView[] Rounds,
    [property: Id(1)] RecordedQuestion[] Questions,
    [property: Id(2)] int QuestionsAsked
);
