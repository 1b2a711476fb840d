using Grains.Gatherings;

namespace Modules.Cases;

/// <summary>A suggestion that is typed in, or made from one of the caller's chat messages.</summary>
/// <param name="Text">Left out for a chat message that has a text of its own.</param>
internal sealed record MakeSuggestion(
    string? RequestId,
    [Optional] string? Owner,
    [Optional, Text(CaseFile.MaxText, Lines = true)] string? Text,
    [Optional] string? Chat,
    [Optional] long? Seq
);

internal sealed record FollowSuggestion(string? RequestId, bool Follows);

/// <param name="Into">An earlier suggestion at the same desk.</param>
internal sealed record MergeSuggestion(string? RequestId, string? Into);

/// <summary>An officer to whom a suggestion can be addressed.</summary>
/// <param name="Readership">Who would read the case.</param>
internal sealed record SuggestionOwner(string Member, string Name, CaseReadership Readership);

/// <summary>Somebody else's suggestion. It has no author and no count of followers, so nothing can be ranked.</summary>
/// <param name="Outcome">Of its latest answer.</param>
internal sealed record SimilarSuggestion(string Id, string Text, DateTimeOffset At, string? Outcome);

/// <summary>What a member sees before sending a suggestion.</summary>
/// <param name="Existing">The suggestion that this chat message already is.</param>
internal sealed record SuggestionDraft(
    string Text,
    SuggestionOwner[] Owners,
    SimilarSuggestion[] Similar,
    string? Existing
);

/// <summary>What the page of a suggestion shows beside the case.</summary>
/// <param name="MergedInto">Where it goes on.</param>
/// <param name="MayMergeInto">For its desk: the most similar first.</param>
internal sealed record SuggestionView(string Text, string? MergedInto, SimilarSuggestion[] MayMergeInto)
{
    /// <summary>It was merged, and the reader is of its desk.</summary>
    public bool MayUnmerge { get; init; }

    /// <summary>It was promised in a round of 大家说, and that reply still holds.</summary>
    public SuggestedInRound? Promise { get; init; }
}

internal sealed record SuggestedInRound(string Gathering, string Opinion, OpinionReply Reply);

/// <summary>The audit's names for what is done here. They are stored: never rename one.</summary>
internal static class SuggestionActions
{
    /// <summary>In lines from before suggestions were cases.</summary>
    public const string Answer = "suggestion.answer";
}
