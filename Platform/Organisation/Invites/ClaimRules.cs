namespace Platform.Organisation;

/// <summary>How a claim compares with the roster. Words of the protocol.</summary>
public enum ClaimVerdict
{
    /// <summary>Name and phone are those on the roster.</summary>
    Matches,

    /// <summary>One person has the name, and the roster has no phone for them.</summary>
    NoPhone,

    /// <summary>Another claim waits for the same person.</summary>
    Conflict,

    /// <summary>The roster has another phone for the name.</summary>
    OtherPhone,

    /// <summary>The roster has no phone for the name, and has this phone for somebody else.</summary>
    PhoneTaken,

    /// <summary>The person holds a post.</summary>
    Officer,

    /// <summary>The account is in use, is locked, or has a sign-in code from an officer.</summary>
    Active,

    /// <summary>Several people have the name, and the phone does not tell them apart.</summary>
    Namesakes,
    Unknown,
}

/// <summary>A claim that waits, with the path of the organisation whose code was scanned.</summary>
[method: ExplicitConstructor]
internal sealed record WaitingClaim(
    string Id,
    string Path,
    string Name,
    string Phone,
    string Hash,
    string Digits,
    DateTimeOffset At,
    bool IsPhoneKnown
);

/// <summary>Somebody on the roster whom a claim may mean.</summary>
[method: ExplicitConstructor]
internal sealed record Claimable(
    string Id,
    string Name,
    string? Phone,
    string Path,
    string Branch,
    bool HasPost,
    bool IsActive
);

internal sealed record JudgedClaim(WaitingClaim Claim, Claimable? Person, ClaimVerdict Verdict)
{
    public bool MayBeConfirmed => Verdict is ClaimVerdict.Matches or ClaimVerdict.NoPhone;
}

/// <summary>Whom each claim means, and whether it can be confirmed: pure.</summary>
internal static class ClaimRules
{
    public static List<JudgedClaim> Judge(IEnumerable<WaitingClaim> claims, IEnumerable<Claimable> people)
    {
        var named = people.ToLookup(static it => Folded.Get(it.Name));
        var judged = claims
            .Select(claim =>
                Judge(
                    claim,
                    [
                        .. named[Folded.Get(claim.Name)]
                            .Where(it => it.Path.StartsWith(claim.Path, StringComparison.Ordinal)),
                    ]
                )
            )
            .ToList();
        var rivals = judged.ToLookup(static it => it.Person?.Id);
        return judged.ConvertAll(it =>
            it is { Person: { HasPost: false, IsActive: false } person } && rivals[person.Id].Count() > 1
                ? it with
                {
                    Verdict = ClaimVerdict.Conflict,
                }
                : it
        );
    }

    private static JudgedClaim Judge(WaitingClaim claim, Claimable[] named)
    {
        var meant = named.Length == 1 ? named : Array.FindAll(named, it => it.Phone == claim.Phone);
        return meant is not [var person]
            ? new JudgedClaim(claim, null, named.Length == 0 ? ClaimVerdict.Unknown : ClaimVerdict.Namesakes)
            : new JudgedClaim(
                claim,
                person,
                person switch
                {
                    { IsActive: true } => ClaimVerdict.Active,
                    { HasPost: true } => ClaimVerdict.Officer,
                    { Phone: null or "" } => claim.IsPhoneKnown ? ClaimVerdict.PhoneTaken : ClaimVerdict.NoPhone,
                    _ => person.Phone == claim.Phone ? ClaimVerdict.Matches : ClaimVerdict.OtherPhone,
                }
            );
    }
}
