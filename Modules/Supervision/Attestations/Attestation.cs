namespace Modules.Supervision;

/// <summary>Asks for an attestation for one bank and one purpose. Asking is the sender's consent.</summary>
/// <param name="Link">The contact's; a secretary names the <paramref name="Enterprise"/> instead.</param>
/// <param name="Days">1 to 90, counted from the second consent.</param>
internal sealed record RequestAttestation(
    string? RequestId,
    [Optional] string? Link,
    [Optional] string? Enterprise,
    [Text(40)] string? Bank,
    [Text(100)] string? Purpose,
    int Days
) : ByLink(Link);

/// <summary>Consents to an attestation, or revokes it.</summary>
/// <param name="Link">The contact's.</param>
internal sealed record AttestationStep(string? RequestId, [Optional] string? Link) : ByLink(Link);

/// <summary>All that an attestation says: no people, head-counts or scores.</summary>
/// <param name="OrganisationSince">Since when the hub has it on record as running, like <paramref name="EnterpriseSince"/>.</param>
/// <param name="Quarter">The last whole one, such as 2026-Q3.</param>
/// <param name="WithDues">Otherwise dues are kept elsewhere, and <paramref name="Effective"/> is about gatherings alone.</param>
/// <param name="Stars">Absent before the first assessment.</param>
internal sealed record AttestedFacts(
    string Organisation,
    DateOnly OrganisationSince,
    string Enterprise,
    DateOnly EnterpriseSince,
    string Quarter,
    bool Effective,
    bool WithDues,
    int? Stars
);

/// <summary>What is signed.</summary>
internal sealed record AttestedStatement(
    string Id,
    string Bank,
    string Purpose,
    AttestedFacts Facts,
    DateTimeOffset IssuedAt,
    DateTimeOffset Until
);

/// <summary>Words of the protocol. A bank is told only the first three.</summary>
internal enum AttestationState
{
    Valid,
    Expired,

    /// <summary>
    /// For a bank also: unknown or revoked. For the parties: the enterprise has ended or has another organisation.
    /// </summary>
    Invalid,
    Waiting,

    /// <summary>The second consent was refused, or did not come in time.</summary>
    Dropped,
    Revoked,
}

/// <summary>The two who consent. The names are stored; never rename one.</summary>
public enum AttestationParty
{
    Contact,
    Secretary,
}

/// <summary>What a scan finds. Everything but the state is there only while it is valid.</summary>
/// <param name="Signed">The statement's exact text. <paramref name="Signature"/> is over its UTF-8 bytes: ECDSA P-256 with SHA-256, in Base64.</param>
/// <param name="PublicKey">This installation's, as in its operator's card.</param>
internal sealed record AttestationCheck(
    AttestationState State,
    AttestedStatement? Statement = null,
    string? Signed = null,
    string? Signature = null,
    string? PublicKey = null
);

/// <summary>An attestation as a party reads it.</summary>
/// <param name="Facts">What it says; while it waits, what it would say now.</param>
/// <param name="Missing">Whose consent it waits for.</param>
/// <param name="Link">For the QR code, while it is valid and the reader is a party.</param>
internal sealed record AttestationLine(
    string Id,
    string Enterprise,
    string Bank,
    string Purpose,
    int Days,
    DateTimeOffset At,
    DateTimeOffset Until,
    AttestationState State,
    AttestedFacts? Facts,
    AttestationParty[] Missing,
    AttestationParty? RevokedBy,
    string? Link,
    bool MayConsent,
    bool MayRevoke
);

/// <param name="Holds">The enterprise is running, under the organisation that the attestation names.</param>
/// <param name="HasContact">The contact who consented still has a valid link.</param>
[method: ExplicitConstructor]
internal sealed record Attestation(
    string Id,
    string Enterprise,
    string EnterpriseName,
    string Node,
    string Path,
    bool Holds,
    string Bank,
    string Purpose,
    int Days,
    DateTimeOffset At,
    string? Contact,
    bool HasContact,
    string? Secretary,
    string? Secret,
    string? Statement,
    string? Signature,
    DateTimeOffset Until,
    AttestationParty? RevokedBy
)
{
    public AttestationState StateAt(DateTimeOffset now) =>
        Statement is null
            ? RevokedBy is null && Holds && now < Until
                ? AttestationState.Waiting
                : AttestationState.Dropped
            : RevokedBy is not null
                ? AttestationState.Revoked
                : !Holds
                    ? AttestationState.Invalid
                    : now < Until
                        ? AttestationState.Valid
                        : AttestationState.Expired;

    /// <summary>Whose consent is still needed. One lapses when its giver loses the link or the post.</summary>
    public AttestationParty[] Missing(IEnumerable<string> secretaries) =>
        [
            .. Enum.GetValues<AttestationParty>()
                .Where(party => party == AttestationParty.Contact ? !HasContact : !secretaries.Contains(Secretary)),
        ];

    /// <summary>Never printed: it holds the link.</summary>
    public override string ToString() => $"{nameof(Attestation)} {Id}";
}

/// <summary>The audit's names for what is done here. They are stored: never rename one.</summary>
internal static class AttestationActions
{
    public const string Ask = "attestation.ask";
    public const string Consent = "attestation.consent";
    public const string Revoke = "attestation.revoke";
}
