using System.Text.Json.Serialization;
using Dapper;

namespace Grains.Suggestions;

/// <summary>Turns one of the caller's chat messages into a suggestion.</summary>
/// <param name="Text">Needed only for a message without text, such as a picture.</param>
public sealed record MakeSuggestion(string? RequestId, long Seq, string? Owner, [Optional] string? Text);

/// <summary>Done, planned by <paramref name="Day"/>, or declined with a reason in <paramref name="Text"/>.</summary>
public sealed record AnswerSuggestion(string? RequestId, SuggestionState? State, [Optional] string? Text, [Optional] DateOnly? Day);

/// <summary>The names are stored; never rename one.</summary>
public enum SuggestionState { Open, Planned, Done, Declined }

/// <summary>A 建议 and its answer.</summary>
/// <param name="DueAt">When the answer is due; once it is planned, the end of the promised day.</param>
[method: ExplicitConstructor]
public sealed record Suggestion(
    string Id, string Chat, long Seq, [property: JsonIgnore] string Member, string AuthorName, string Text, DateTimeOffset At, string OwnerName, [property: JsonIgnore] string Node,
    SuggestionState State, DateTimeOffset DueAt, string Answer, DateTimeOffset? AnsweredAt);

/// <summary>An officer to whom a suggestion can be addressed.</summary>
[method: ExplicitConstructor]
public sealed record SuggestionOwner(string Member, string Name, [property: JsonIgnore] string Node, string NodeName);

/// <summary>What a member sees before sending a suggestion.</summary>
/// <param name="Existing">The suggestion that this message already is.</param>
public sealed record SuggestionDraft(string Text, SuggestionOwner[] Owners, Suggestion[] Similar, Suggestion? Existing);

/// <summary>The audit's names for what is done here. They are stored: never rename one.</summary>
public static class SuggestionActions
{
    public const string Answer = "suggestion.answer";
}
