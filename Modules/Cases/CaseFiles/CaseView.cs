namespace Modules.Cases;

/// <summary>A party as the reader may know them.</summary>
/// <param name="Name">Empty where it is kept from the reader.</param>
/// <param name="DueAt">Of their part, if they have one.</param>
public sealed record CasePartyView(
    string Side,
    PartyRole Role,
    string Name,
    DateTimeOffset? DueAt,
    DateTimeOffset? SettledAt,
    string? Outcome
);

/// <summary>A case in a list.</summary>
/// <param name="Officer">Who has it; absent while it lies at the desk.</param>
/// <param name="AboveName">The level that it also went to when it was late.</param>
/// <param name="NextAt">The deadline; while it is paused the end of the pause; once it is answered the day it closes by itself.</param>
/// <param name="IsMine">The next step is the reader's.</param>
/// <param name="Parts">Those who have a part, with their clocks.</param>
public sealed record CaseSummary(
    string Id,
    CaseKind Kind,
    string Subject,
    CaseState State,
    CaseEnding? Ending,
    string NodeName,
    string? AboveName,
    string? Officer,
    DateTimeOffset FiledAt,
    DateTimeOffset? NextAt,
    bool IsPaused,
    bool IsLate,
    bool IsMine,
    CasePartyView[] Parts
)
{
    /// <summary>The holidays of that year are not entered yet, so the next date may move to a later day.</summary>
    public bool? IsProvisional { get; init; }

    public static CaseSummary From(CaseFile file)
    {
        var (row, me) = (file.Row, file.Me);
        var isMine = me is null
            ? row.IsRunning && !file.IsPaused && file.AuthorizeHandle() is null
            : (me.IsAwaited && row.IsRunning)
                || (me.Role == PartyRole.Owner && (file.IsPaused || row.State == CaseState.Answered));
        return new CaseSummary(
            row.Id,
            row.Kind,
            me?.Role == PartyRole.Consulted ? "" : row.Subject,
            row.State,
            row.Ending,
            file.NameOf(row.Node),
            row.Above is null ? null : file.NameOf(row.Above),
            file.Handler?.Name,
            row.FiledAt,
            file.IsPaused ? file.WakesAt : file.Deadline ?? row.ClosesAt,
            file.IsPaused,
            file.IsLate,
            isMine,
            [.. CaseView.PartiesOf(file).Where(static it => it.DueAt is not null)]
        )
        {
            IsProvisional = file.IsProvisional ? true : null,
        };
    }
}

/// <summary>A line of the thread. It has no number, because a gap would tell of a text for somebody else.</summary>
/// <param name="Author">Empty for the hub, and where the name is kept from the reader.</param>
internal sealed record CaseEntryView(
    DateTimeOffset At,
    CaseStep Step,
    string Word,
    string? Side,
    string Author,
    bool IsOwn,
    string Readers,
    string Text
);

/// <summary>A case as one reader may know it.</summary>
/// <param name="Side">The reader's; absent at the desk.</param>
/// <param name="DueAt">For the answer.</param>
/// <param name="May">The engine's steps that the reader can take now.</param>
/// <param name="Audiences">For whom the reader can write.</param>
/// <param name="Officers">Who reads the case by virtue of a post.</param>
/// <param name="Answers">Every version, the first one first.</param>
internal sealed record CaseView(
    CaseSummary Summary,
    string? Side,
    DateTimeOffset DueAt,
    DateTimeOffset? RaiseBy,
    bool Reopened,
    bool Raised,
    CaseStep[] May,
    string[] Audiences,
    string[] Outcomes,
    CaseReader[] Officers,
    CasePartyView[] Parties,
    CaseAnswer[] Answers,
    CaseEntryView[] Entries
)
{
    public static CaseView From(CaseFile file) =>
        new(
            CaseSummary.From(file),
            file.Me?.Side,
            file.Row.DueAt,
            file.RaiseBy,
            file.Row.Reopened,
            file.Row.Raised,
            [.. Enum.GetValues<CaseStep>().Where(step => file.Authorize(step) is null)],
            file.Audiences,
            file.Terms.Outcomes,
            ReadersOf(file),
            [.. PartiesOf(file)],
            file.Me?.Role == PartyRole.Consulted ? [] : [.. file.Answers.Select(it => AnswerOf(file, it))],
            [.. file.Entries.Where(file.Reads).Select(it => EntryOf(file, it))]
        );

    internal static CaseReader[] ReadersOf(CaseFile file) =>
        [.. file.Officers.DistinctBy(static it => it.Member).Select(static it => new CaseReader(it.Name, it.Role))];

    internal static IEnumerable<CasePartyView> PartiesOf(CaseFile file) =>
        file
            .Parties.Where(it =>
                it == file.Me || (it.Role < PartyRole.Follower && file.Me?.Role is null or <= PartyRole.Party)
            )
            .OrderBy(static it => it.Role)
            .Select(it => new CasePartyView(
                it.Side,
                it.Role,
                Knows(file, it) ? file.Shown(it.Member, it.Name) : "",
                it.DueAt,
                it.SettledAt,
                it.Outcome
            ));

    private static CaseAnswer AnswerOf(CaseFile file, CaseAnswer answer) =>
        answer with
        {
            OfficerName = file.Shown(answer.Officer, answer.OfficerName),
            Day =
                answer.Outcome != file.Terms.Promise
                    ? null
                    : file.Noted(CaseFile.Promised)
                        .ElementAtOrDefault(
                            file.Answers.Count(it => it.Outcome == answer.Outcome && it.Version < answer.Version)
                        )
                        ?.Text,
        };

    private static CaseEntryView EntryOf(CaseFile file, CaseEntry entry) =>
        new(
            entry.At,
            entry.Step,
            entry.Word,
            entry.Side,
            entry.Side is null || Knows(file, file.Party(entry.Side)!)
                ? file.Shown(entry.Author, entry.AuthorName)
                : "",
            file.Me is { } me
                ? entry.Side == me.Side
                : entry.Author is not null && entry.Author == file.By.Actor?.Member,
            entry.Readers,
            entry.Text
        );

    private static bool Knows(CaseFile file, CaseParty party) =>
        file.Me is not { } me || me == party || (me.Role <= PartyRole.Party && !party.IsUnnamed);
}
