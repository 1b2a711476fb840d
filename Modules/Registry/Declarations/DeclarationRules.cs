using System.Globalization;
using Platform.Organisation;

namespace Modules.Registry;

/// <summary>What a declaration must say, and what an officer may make of it: pure.</summary>
public static class DeclarationRules
{
    internal const int NameCodePoints = 40;
    private const int MaxPhone = 20;
    private static readonly DateOnly First = new(1921, 7, 1);

    /// <summary>What was said with texts cleaned, or the rule that refuses.</summary>
    /// <param name="by">
    /// A member who declares: their name, category and when they joined are on record. Null for a new person.
    /// </param>
    public static (Refusal? Refusal, Declaration Said) Check(string id, Actor? by, Declare asked, DateOnly today)
    {
        DateOnly? joined = DateOnly.TryParseExact(
            asked.Joined,
            "yyyy-MM",
            CultureInfo.InvariantCulture,
            DateTimeStyles.None,
            out var month
        )
            ? month
            : null;
        var said = new Declaration(
            id,
            by?.Member,
            PlainText.Clean(by?.Name ?? asked.Name),
            by?.Category ?? asked.Category,
            joined,
            asked.Region is { Length: > 0 } region ? region : null,
            PlainText.Clean(asked.Place),
            PlainText.Clean(asked.Employer),
            PhoneOf(asked.Phone),
            PlainText.Clean(asked.Note, lines: true)
        );
        var refusal =
            joined is null && asked.Joined is { Length: > 0 } ? Rulebook.Invalid
            : PlainText.CodePoints(said.Name) is < 2 or > NameCodePoints || said.Name.Any(char.IsAsciiDigit)
                ? DeclarationRefusals.Name
            : Texts.Required(() => asked.Place) is null ? DeclarationRefusals.Place
            : Texts.Optional(() => asked.Employer) is null || Texts.Optional(() => asked.Note) is null
                ? DeclarationRefusals.Text
            : said.Phone is { } phone && !IsPlainPhone(phone) ? DeclarationRefusals.Phone
            : !Enum.IsDefined(said.Category) || (said.Region is not null && !IsRegion(said.Region)) ? Rulebook.Invalid
            : by is null && Rights.IsPartyMember(said.Category) && joined is null ? DeclarationRefusals.Joined
            : joined < First || joined > today ? DeclarationRefusals.Joined
            : by is not null ? AskMember(by.Category, by.Relation)
            : null;
        return (refusal, said);
    }

    /// <summary>As it was typed. A number that was pasted or typed in full width is put in plain digits.</summary>
    private static string? PhoneOf(string? typed) =>
        PlainText.Clean(typed) is not { Length: > 0 } phone ? null
        : IsPlainPhone(phone) ? phone
        : RosterWords.ToTypedPhone(phone) ?? phone;

    private static bool IsPlainPhone(string phone) =>
        phone.Length <= MaxPhone && phone.All(static c => char.IsAsciiDigit(c) || c is '+' or '-' or ' ');

    /// <summary>
    /// Null: a member in this standing may declare; whose formal relation is on record asks for a transfer.
    /// </summary>
    public static Refusal? AskMember(Category category, Relation relation) =>
        Rights.IsPartyMember(category) && relation == Relation.Registered ? DeclarationRefusals.Registered : null;

    /// <summary>Null: the officer may settle the declaration.</summary>
    public static Refusal? AskSettle(Actor by, Declaration? declaration) =>
        declaration?.NodePath is not { } desk || Rights.AskPersonnel(by, desk) is not null ? Rulebook.NotFound
        : declaration.State != DeclarationState.Waiting ? DeclarationRefusals.Settled
        : null;

    /// <summary>Null: the officer may take the person into this branch, in this standing.</summary>
    public static Refusal? AskAccept(Actor by, AcceptDeclaration asked, Declaration declaration, NodeRow? branch) =>
        branch is null
        || Rights.AskPersonnel(by, branch.Path) is not null
        || branch.Kind is not (NodeKind.Branch or NodeKind.JointBranch or NodeKind.Group)
            ? DeclarationRefusals.Branch
        : !Enum.IsDefined(asked.Category) || !Enum.IsDefined(asked.Relation) ? Rulebook.Invalid
        // A formal relation is moved by a transfer, with both branches asked; a word of the person's own moves none.
        : declaration.Member is null && Rights.IsPartyMember(asked.Category) && asked.Relation == Relation.Registered
            ? DeclarationRefusals.Relation
        : null;

    public static bool IsRegion(string region) =>
        region.Length == 6 && region[0] != '0' && region.All(char.IsAsciiDigit);
}
