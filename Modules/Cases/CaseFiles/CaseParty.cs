using System.Security.Cryptography;
using System.Text;

namespace Modules.Cases;

/// <summary>How somebody takes part, the most rights first. Whoever has any of these never handles the case. The names are stored.</summary>
public enum PartyRole
{
    /// <summary>The filer, or one of several equals. Withdraws, is asked, and says whether it is solved.</summary>
    Owner,

    /// <summary>Reads and writes, as the other side does.</summary>
    Party,

    /// <summary>
    /// Reads only what was written for it, as an agency does: no subject, no answer, no names of parties.
    /// </summary>
    Consulted,

    /// <summary>Reads the subject and the answer.</summary>
    Follower,

    /// <summary>Is involved, and finds no trace of the case.</summary>
    Barred,
}

/// <summary>Somebody who takes part in a case.</summary>
/// <param name="Side">
/// Names them within the case: a word of the kind or an id, without spaces. Other parties see it.
/// </param>
public sealed record CaseParty(string Side, PartyRole Role, string Name)
{
    /// <summary>The side of the one who files for themselves.</summary>
    public const string Filer = "filer";

    public string? Member { get; init; }

    /// <summary>For somebody without an account: what <see cref="CaseCaller.SecretOf"/> makes of their code.</summary>
    public string? Secret { get; init; }

    /// <summary>Only the desk learns the name.</summary>
    public bool IsUnnamed { get; init; }

    /// <summary>Until when their part is to be answered; null: they have none.</summary>
    public DateTimeOffset? DueAt { get; init; }

    public DateTimeOffset? SettledAt { get; init; }

    /// <summary>What their part came to, in a word of the kind.</summary>
    public string? Outcome { get; init; }

    public bool IsAwaited => DueAt is not null && SettledAt is null;

    public static CaseParty From(Actor filer) => new(Filer, PartyRole.Owner, filer.Name) { Member = filer.Member };

    public static CaseParty Barred(string member) => new(member, PartyRole.Barred, "") { Member = member };
}

/// <summary>A row of <c>case_party</c>.</summary>
[method: ExplicitConstructor]
internal sealed record PartyRow(
    string File,
    string Side,
    PartyRole Role,
    string Name,
    string? Member,
    string? Secret,
    bool IsUnnamed,
    DateTimeOffset? DueAt,
    DateTimeOffset? SettledAt,
    string? Outcome
)
{
    public CaseParty Party =>
        new(Side, Role, Name)
        {
            Member = Member,
            Secret = Secret,
            IsUnnamed = IsUnnamed,
            DueAt = DueAt,
            SettledAt = SettledAt,
            Outcome = Outcome,
        };
}

/// <summary>Who comes to a case.</summary>
public sealed class CaseCaller
{
    /// <summary>The hub itself. It reads everything and holds no desk.</summary>
    public static readonly CaseCaller Hub = new();

    private CaseCaller() { }

    public Actor? Actor { get; private init; }

    internal string? Side { get; private init; }

    internal string? Name { get; private init; }

    public static CaseCaller From(Actor actor) => new() { Actor = actor };

    /// <summary>
    /// Somebody without an account, whose code or personal link has shown that they speak for this side.
    /// </summary>
    /// <param name="name">The person, where the side is a body.</param>
    public static CaseCaller For(string side, string? name = null) => new() { Side = side, Name = name };

    /// <summary>What is stored of a code, which has 100 random bits and so needs no salt.</summary>
    public static string SecretOf(string code) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"case:{code}")));
}
