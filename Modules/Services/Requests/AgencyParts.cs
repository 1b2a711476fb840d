using Modules.Cases;
using Platform.Storage.Queries;

namespace Modules.Services;

/// <summary>What a contact sends about a part: an answer, or without one a message to the broker.</summary>
internal sealed record AnswerPart(
    string? RequestId,
    string? Case,
    [Optional, Text(4_000, Lines = true)] string? Text,
    PartAnswer? Answer = null
);

/// <summary>A part as its agency may know it.</summary>
/// <param name="Filer">Only where the filer has ticked that.</param>
/// <param name="IsOpen">It can be answered, also anew.</param>
/// <param name="Texts">What was written for the agency, and by it.</param>
internal sealed record AgencyPart(
    string Case,
    string NodeName,
    string? Filer,
    DateTimeOffset DueAt,
    string? Outcome,
    bool IsOpen,
    PartText[] Texts
);

/// <param name="Outcome">Where the text is an answer.</param>
internal sealed record PartText(DateTimeOffset At, string Author, string? Outcome, string Text);

/// <param name="Parts">Those that wait come first, the earliest deadline first.</param>
internal sealed record AgencyPartsView(string Name, string AgencyName, AgencyPart[] Parts);

/// <summary>
/// What an agency's contact sees and does by their personal link. A request that has its answer is no longer there for
/// them.
/// </summary>
internal sealed class AgencyParts(HubDatabase database, CaseService cases, CaseStore store, TimeProvider clock)
    : IFeature
{
    /// <summary>
    /// Sixteen agencies that answer at once would overtake each other more often than a command is tried again.
    /// </summary>
    private static readonly SemaphoreSlim Turn = new(1);

    public async Task<AgencyPartsView> Get(LinkedContact contact, CancellationToken cancellation = default)
    {
        var ids = await database.Query<string>(
            $"""
            select p.file from case_party p join case_file c on c.id = p.file
            where p.side = {contact.Agency} and p.role = 'Consulted' and c.deadline is not null
            order by case when p.settled_at is null then 0 else 1 end, p.due_at, p.file limit {Paging.Max}
            """,
            cancellation
        );
        var files = await store.Read(CallerOf(contact), [.. ids], clock.Now(), threads: true, cancellation);
        return new AgencyPartsView(contact.Name, contact.AgencyName, Array.ConvertAll(files, PartOf));
    }

    public async Task<Refusal?> Answer(LinkedContact contact, AnswerPart request)
    {
        await Turn.WaitAsync();
        try
        {
            return await cases.Act(
                CallerOf(contact),
                request.Case ?? "",
                request.RequestId,
                $"part {contact.Agency}",
                file =>
                    Task.FromResult(
                        (
                            request.Answer is null
                                ? file.Take(
                                    new TakeCaseStep(
                                        request.RequestId,
                                        CaseStep.Write,
                                        request.Text,
                                        contact.Agency,
                                        null,
                                        null
                                    )
                                )
                                : Parts.Answer(file, file.Me!, request.Answer, () => request.Text)
                        ) ?? new Changes()
                    )
            );
        }
        finally
        {
            Turn.Release();
        }
    }

    private static CaseCaller CallerOf(LinkedContact contact) => CaseCaller.For(contact.Agency, contact.Name);

    private static AgencyPart PartOf(CaseFile file) =>
        new(
            file.Id,
            file.NameOf(file.Row.Node),
            file.Party(CaseParty.Filer) is { IsUnnamed: false } filer ? filer.Name : null,
            file.Me!.DueAt!.Value,
            file.Me.Outcome,
            file.Me.Outcome != Parts.Dropped,
            [
                .. file
                    .Entries.Where(file.Reads)
                    .Select(static it => new PartText(
                        it.At,
                        it.AuthorName,
                        it.Step == CaseStep.Settle ? it.Word.Split(' ')[^1] : null,
                        it.Text
                    )),
            ]
        );
}
