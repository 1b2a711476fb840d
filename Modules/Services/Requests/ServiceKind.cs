using System.Text.RegularExpressions;
using Modules.Cases;

namespace Modules.Services;

/// <summary>办事 as a kind of case: agencies answer its parts, and the one answer follows from theirs.</summary>
internal sealed partial class ServiceKind(HubDatabase database) : IFeature, ICaseKind
{
    public const string Approved = "approved";
    public const string Refused = "refused";

    public CaseKind Kind => CaseKind.Service;

    public CaseTerms Terms { get; } = new(Rights.CommitteeRoles) { Outcomes = [Approved, Refused, "informed"] };

    public async Task<Changes> After(CaseStep taken, CaseFile file) =>
        taken switch
        {
            CaseStep.Answer => await Quote(file),
            CaseStep.Write when file.AtDesk && file.Party(file.Entries[^1].Readers) is { Role: PartyRole.Consulted } =>
                ValidateUnnamed(file, file.Entries[^1].Text),
            _ => null,
        } ?? new Changes();

    /// <summary>
    /// What is written for an agency is often copied from the request, and may still have the name in it.
    /// </summary>
    internal static Refusal? ValidateUnnamed(CaseFile file, string text) =>
        file.Party(CaseParty.Filer) is { IsUnnamed: true } filer && Folded.Names(text, filer.Name)
            ? ServiceRefusals.PartNamed
            : null;

    private async Task<Refusal?> Quote(CaseFile file)
    {
        var outcome = file.Answers[^1].Outcome;
        if (
            (
                outcome == Approved
                || Approval()
                    .IsMatch(
                        Folded
                            .Whole(file.Answers[^1].Decision.Replace('\n', ';'))
                            .Text.Replace(" ", "", StringComparison.Ordinal)
                    )
            ) && !await Parts.AllAgree(file, database)
        )
        {
            return ServiceRefusals.PartsDisagree;
        }

        file.Quote(Parts.Quotes(file, outcome == Refused ? Parts.No : Parts.YesIf));
        return null;
    }

    /// <summary>
    /// A clause in which the desk itself approves, whichever outcome was ticked. 「物业同意」, 「不同意」 and 「同意后再办」 are none.
    /// </summary>
    [GeneratedRegex(
        @"(^|[。,;!、])[\p{P}\p{S}]*((答复|结论|决定|意见|经研究|我们|现|已|原则上?|基本|予以)\p{P}*)*(同意|批准|准予)(?!后|与否|的|书)"
    )]
    private static partial Regex Approval();
}
