using System.Linq.Expressions;
using Modules.Cases;

namespace Modules.Services;

/// <summary>How an agency answers its part.</summary>
internal enum PartAnswer
{
    Yes,
    YesIf,
    No,
    NotOurs,
}

/// <summary>
/// What the parts of a request have come to. It is read from the thread, where no answer is ever overwritten.
/// </summary>
internal static class Parts
{
    public const int Max = 16;

    /// <summary>What a part came to. The words are stored.</summary>
    public const string Yes = "yes",
        YesIf = "yesIf",
        No = "no",
        NotOurs = "notOurs",
        Dropped = "dropped";

    /// <summary>Those that count: not dropped, and not passed on to another agency after "not ours".</summary>
    public static IEnumerable<CaseParty> Counted(CaseFile file) =>
        file.Parties.Where(it =>
            it.Role == PartyRole.Consulted
            && it.Outcome != Dropped
            && !(
                it.Outcome == NotOurs
                && file.Entries.Skip(Answers(file, it).Last().Entry.Seq)
                    .Any(static later => later.Step == CaseStep.Assign)
            )
        );

    /// <summary>
    /// It takes at least one yes, except for what the organisation grants by itself and has asked nobody about.
    /// </summary>
    public static async Task<bool> AllAgree(CaseFile file, HubDatabase database) =>
        file.Parties.Any(static it => it.Role == PartyRole.Consulted)
            ? Counted(file).Any() && Counted(file).All(static it => it.Outcome is Yes or YesIf)
            : await database.First<string>(
                $"""
                select r.file from service_request r join agency_service s on s.id = r.service
                    join agency a on a.id = s.agency
                where r.file = {file.Id} and a.kind <> {AgencyKind.Agency} and s.partners = ''
                """
            )
                is not null;

    /// <summary>Asking an agency again does not make its part one that it never answered.</summary>
    public static bool MayDrop(CaseFile file, CaseParty part) =>
        Counted(file).Contains(part) && !Answers(file, part).Any(static it => it.Outcome is Yes or YesIf or No);

    /// <summary>Each agency's own words, for the parts that stand so.</summary>
    internal static IEnumerable<string> Quotes(CaseFile file, string outcome) =>
        Counted(file)
            .Where(it => it.Outcome == outcome)
            .Select(it => $"{it.Name}：{Answers(file, it).Last().Entry.Text}");

    /// <summary>
    /// Settles the part with the agency's answer, or says why not. An agency may change its mind while the request
    /// runs.
    /// </summary>
    internal static Refusal? Answer(CaseFile file, CaseParty part, PartAnswer? answer, Expression<Func<string?>> typed)
    {
        var outcome = answer switch
        {
            PartAnswer.Yes => Yes,
            PartAnswer.YesIf => YesIf,
            PartAnswer.No => No,
            PartAnswer.NotOurs => NotOurs,
            _ => null,
        };
        if (!file.Row.IsRunning || part.Outcome == Dropped)
        {
            return CaseRefusals.MovedOn;
        }

        if (outcome is null || Texts.Read(typed, required: outcome != Yes) is not { } text)
        {
            return ServiceRefusals.PartAnswer;
        }

        if (outcome == NotOurs && Answers(file, part).LastOrDefault().Outcome == No)
        {
            return ServiceRefusals.PartRefused;
        }

        file.Settle(part.Side, outcome, text);
        return null;
    }

    /// <summary>What the part was settled with, the first time first.</summary>
    internal static IEnumerable<(string Outcome, CaseEntry Entry)> Answers(CaseFile file, CaseParty part) =>
        file
            .Entries.Where(it =>
                it.Step == CaseStep.Settle && it.Word.StartsWith($"{part.Side} ", StringComparison.Ordinal)
            )
            .Select(it => (it.Word[(part.Side.Length + 1)..], it));
}
