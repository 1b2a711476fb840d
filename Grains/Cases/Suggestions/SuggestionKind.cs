namespace Grains.Cases;

/// <summary>建议 as a kind of case: it is done, promised by a date, or declined with a reason.</summary>
public sealed class SuggestionKind(ChatSources sources) : IFeature, ICaseKind
{
    internal static readonly Limit Within = Limit.WorkingDays(15);

    public CaseKind Kind => CaseKind.Suggestion;

    public CaseTerms Terms { get; } =
        new(Rights.ModeratorRoles)
        {
            Outcomes = ["done", "planned", "declined"],
            Promise = "planned",
            Shared = SuggestionRefusals.Shared,
        };

    public async Task<bool> Hides(CaseFile file) =>
        file.Me!.Role == PartyRole.Follower && await sources.IsGone(file.Me.Member!, file.Id);
}
