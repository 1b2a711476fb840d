using System.Globalization;

namespace Modules.Registry;

/// <summary>What a declaration must say, and what an officer may make of it: pure.</summary>
internal static class DeclarationRules
{
    internal const int NameCodePoints = 40;
    private const int MaxPhone = 20;
    private static readonly DateOnly First = new(1921, 7, 1);

    /// <summary>What was said with texts cleaned, or the rule that refuses.</summary>
    /// <param name="actor">
    /// A member who declares: their name, category and when they joined are on record. Null for a new person.
    /// </param>
    public static (Refusal? Refusal, Declaration Said) Check(string id, Actor? actor, Declare request, DateOnly today)
    {
        DateOnly? joined = DateOnly.TryParseExact(
            request.Joined,
            "yyyy-MM",
            CultureInfo.InvariantCulture,
            DateTimeStyles.None,
            out var month
        )
            ? month
            : null;
        var said = new Declaration(
            id,
            actor?.Member,
            PlainText.Clean(actor?.Name ?? request.Name),
            actor?.Category ?? request.Category,
            joined,
            request.Region is { Length: > 0 } region ? region : null,
            PlainText.Clean(request.Place),
            PlainText.Clean(request.Employer),
            PhoneOf(request.Phone),
            PlainText.Clean(request.Note, lines: true)
        );
        var refusal =
            joined is null && request.Joined is { Length: > 0 } ? CommonRefusals.Invalid
            : PlainText.CodePoints(said.Name) is < 2 or > NameCodePoints || said.Name.Any(char.IsAsciiDigit)
                ? DeclarationRefusals.Name
            : Texts.Required(() => request.Place) is null ? DeclarationRefusals.Place
            : Texts.Optional(() => request.Employer) is null || Texts.Optional(() => request.Note) is null
                ? DeclarationRefusals.Text
            : said.Phone is { } phone && !IsPlainPhone(phone) ? DeclarationRefusals.Phone
            : !Enum.IsDefined(said.Category) || (said.Region is not null && !IsRegion(said.Region))
                ? CommonRefusals.Invalid
            : actor is null && Rights.IsPartyMember(said.Category) && joined is null ? DeclarationRefusals.Joined
            : joined < First || joined > today ? DeclarationRefusals.Joined
            : actor is not null ? ValidateMember(actor.Category, actor.Relation)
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
    public static Refusal? ValidateMember(Category category, Relation relation) =>
        Rights.IsPartyMember(category) && relation == Relation.Registered ? DeclarationRefusals.Registered : null;

    /// <summary>Null: the officer may settle the declaration.</summary>
    public static Refusal? AuthorizeSettle(Actor actor, Declaration? declaration) =>
        declaration?.NodePath is not { } desk || Rights.AuthorizePersonnel(actor, desk) is not null
            ? CommonRefusals.NotFound
        : declaration.State != DeclarationState.Waiting ? DeclarationRefusals.Settled
        : null;

    /// <summary>Null: the officer may take the person into this branch, in this standing.</summary>
    public static Refusal? ValidateAccept(
        Actor actor,
        AcceptDeclaration request,
        Declaration declaration,
        NodeRow? branch
    ) =>
        branch is null
        || Rights.AuthorizePersonnel(actor, branch.Path) is not null
        || branch.Kind is not (NodeKind.Branch or NodeKind.JointBranch or NodeKind.Group)
            ? DeclarationRefusals.Branch
        : !Enum.IsDefined(request.Category) || !Enum.IsDefined(request.Relation) ? CommonRefusals.Invalid
        // A formal relation is moved by a transfer, with both branches asked; a word of the person's own moves none.
        : declaration.Member is null
        && Rights.IsPartyMember(request.Category)
        && request.Relation == Relation.Registered
            ? DeclarationRefusals.Relation
        : null;

    public static bool IsRegion(string region) =>
        region.Length == 6 && region[0] != '0' && region.All(char.IsAsciiDigit);
}
