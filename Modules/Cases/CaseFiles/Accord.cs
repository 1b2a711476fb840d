using System.Linq.Expressions;

namespace Modules.Cases;

/// <summary>The latest version of a text that all sides of a case have to accept.</summary>
/// <param name="Version">Counts from 1.</param>
/// <param name="AcceptedBy">The sides that have accepted this version.</param>
internal sealed record Accord(int Version, string Text, string[] AcceptedBy)
{
    private const string Proposed = "proposed";
    private const string Accepted = "accepted";
    private const int MaxVersions = 50;

    /// <summary>
    /// It follows from the thread, so a new version leaves no acceptance of an earlier one behind. Null: nothing is
    /// proposed.
    /// </summary>
    public static Accord? From(CaseFile file) =>
        file.Noted(Proposed) is [.., var last] all
            ? new Accord(
                all.Length,
                last.Text,
                [
                    .. file.Noted(Accepted)
                        .Where(it => it.Seq > last.Seq)
                        .Prepend(last)
                        .Select(static it => it.Side)
                        .OfType<string>(),
                ]
            )
            : null;

    /// <summary>A side that proposes a text has accepted it.</summary>
    public static Refusal? Propose(CaseFile file, Expression<Func<string?>> typed)
    {
        if (Texts.Required(typed) is not { } text)
        {
            return CaseRefusals.Text;
        }

        if (From(file)?.Version >= MaxVersions)
        {
            return CaseRefusals.AccordFull;
        }

        file.Note(Proposed, Readers.All, text);
        return null;
    }

    /// <summary>
    /// The caller's side accepts the version that it has read. When the last side does, the case closes.
    /// </summary>
    public static Refusal? Accept(CaseFile file, int? version)
    {
        if (From(file) is not { } accord || accord.Version != version || accord.AcceptedBy.Contains(file.Me!.Side))
        {
            return CaseRefusals.AccordChanged;
        }

        file.Note(Accepted, Readers.All);
        if (
            file
                .Parties.Where(static it => it.Role <= PartyRole.Party)
                .All(it => it == file.Me || accord.AcceptedBy.Contains(it.Side))
        )
        {
            file.Close(CaseEnding.Agreed);
        }

        return null;
    }
}
