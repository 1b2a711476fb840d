using System.Globalization;
using Grains.Gatherings;

namespace Modules.Cases;

/// <summary>建议 as a kind of case: it is done, promised by a date, or declined with a reason.</summary>
internal sealed class SuggestionKind(
    HubDatabase database,
    ChatSources sources,
    OpinionReplies replies,
    GatheringQueries gatherings,
    NameRule names
) : IFeature, ICaseKind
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

    /// <summary>A promise does not go with an owner who leaves the organisation. Its case stays at the desk.</summary>
    public async Task<bool> Hides(CaseFile file) =>
        file.Me!.Side == PromiseService.OwnerSide
            ? await replies.FindByCase(file.Id) is { HasOwnerLeft: true }
            : file.Me.Role == PartyRole.Follower && await sources.IsGone(file.Me.Member!, file.Id);

    /// <summary>The owner of a promise is named as on the roster of the meeting that made it.</summary>
    public async Task<string?> Withholds(CaseFile file)
    {
        if (file.By.Actor is not { } reader || file.Party(PromiseService.OwnerSide)?.Member is not { } owner)
        {
            return null;
        }

        var isNamed =
            await database.First<string>($"select node from case_suggestion where file = {file.Id}") is { } meeting
            && await gatherings.Find(meeting) is { Info: var info }
            && (await names.Withheld(RosterScope.ReaderOf(info, reader), [owner])).Count == 0;
        return isNamed ? null : owner;
    }

    /// <summary>An answer to what was promised in a round is the outcome that its room is told.</summary>
    public async Task<Changes> After(CaseStep taken, CaseFile file)
    {
        if (taken != CaseStep.Answer || await replies.FindByCase(file.Id) is not { } promise)
        {
            return new Changes();
        }

        var answer = file.Answers[^1];
        var outcome = Enum.Parse<PromiseOutcome>(answer.Outcome, ignoreCase: true);
        DateOnly? due =
            outcome == PromiseOutcome.Planned
                ? DateOnly.Parse(file.Noted(CaseFile.Promised)[^1].Text, CultureInfo.InvariantCulture)
                : null;
        var result = new PromiseResult(outcome, answer.Decision, file.Now, due);
        PromiseService.Follow(file, result);
        return await replies.StoreOutcome(promise, result);
    }

    internal static string WordOf(PromiseOutcome outcome) => outcome.ToString().ToLowerInvariant();
}
