using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>A decision that was noted without a vote (未经表决).</summary>
public sealed record NotedDecision(string Id, string Text);

/// <summary>An agenda item with what came of it. Number 0 holds what belongs to no item.</summary>
public sealed record MinutesItem(int Number, string Title, string Gist, NotedDecision[] Decisions, VoteRecord[] Votes)
{
    /// <summary>Absent if nobody is recorded as having spoken.</summary>
    public MinutesSpeech[]? Speeches { get; init; }
}
