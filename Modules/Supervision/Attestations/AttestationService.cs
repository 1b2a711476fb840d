using System.Text.Json;
using Modules.Registry;

namespace Modules.Supervision;

/// <summary>
/// Attestations for banks. The contact and the secretary consent to each, and either of them can revoke it.
/// </summary>
internal sealed class AttestationService(
    CommandRunner commands,
    HubDatabase database,
    AttestationQueries queries,
    ContactService contacts,
    EnterpriseRegistry registry,
    Parties parties,
    Partners signer,
    RestoreHold hold
) : IFeature
{
    private const int MaxDays = 90;

    /// <summary>How long the first consent waits for the second.</summary>
    private const int WaitingDays = 30;
    private const int MaxWaiting = 5;

    public Task<Refusal?> Request(RequestAttestation request) =>
        contacts.Run(request, request.RequestId, "ask-attestation", (contact, now) =>
            Request(request, contact.Enterprise, contact.Node, contact.Path, contact.Id, null, now)
        );

    public Task<Refusal?> Request(Actor actor, RequestAttestation request) =>
        commands.Run(actor.Member, request.RequestId, $"ask-attestation {request.Enterprise}", async now =>
            await registry.One(request.Enterprise) is not { } enterprise ? CommonRefusals.NotFound
            : await AuthorizeSecretary(actor, enterprise.NodePath, now) is { } refusal ? refusal
            : enterprise.State != EnterpriseState.Active ? EnterpriseRefusals.Ended
            : !(await contacts.GetAll(actor, enterprise.Id))!.Any(static it => it.IsValid) ? AttestationRefusals.Contact
            : await Request(request, enterprise.Id, enterprise.Node, enterprise.NodePath, null, actor.Member, now)
        );

    /// <param name="actor">Null for the contact, who is known by the link.</param>
    public Task<Refusal?> Consent(Actor? actor, string id, AttestationStep request) =>
        AsParty(actor, id, request, "consent", async (it, party, who, now) =>
        {
            var missing = it.Missing(await parties.Secretaries(it.Path, now));
            if (it.StateAt(now) != AttestationState.Waiting || !missing.Contains(party))
            {
                return AttestationRefusals.Answered;
            }

            var (contact, secretary) = party == AttestationParty.Contact ? (who, it.Secretary) : (it.Contact, who);
            var changes = new Changes()
                .Audit(AttestationActions.Consent, it.Node, id)
                .Must(
                    $"""
                    update attestation set contact = {contact}, secretary = {secretary}
                    where id = {id} and issued_at is null and revoked_at is null
                        and coalesce(contact, '') = {it.Contact ?? ""}
                        and coalesce(secretary, '') = {it.Secretary ?? ""}
                    """
                );
            return missing.Length > 1 ? changes : changes.Then(await Issue(it, now));
        });

    /// <summary>Before it is issued, this refuses or takes back a consent.</summary>
    public Task<Refusal?> Revoke(Actor? actor, string id, AttestationStep request) =>
        AsParty(actor, id, request, "revoke", (it, party, _, now) =>
            Task.FromResult(
                it.StateAt(now) is not (AttestationState.Valid or AttestationState.Waiting)
                    ? AttestationRefusals.Answered
                    : (
                        party == AttestationParty.Contact && it.Secretary is { } secretary
                            ? Parties.Call(secretary, id, now)
                            : new Changes()
                    )
                        .Audit(AttestationActions.Revoke, it.Node, id)
                        .Must(
                            $"update attestation set revoked_by = {party}, revoked_at = {now} where id = {id} and revoked_at is null"
                        )
            )
        );

    private async Task<Changes> Request(
        RequestAttestation request,
        string enterprise,
        string node,
        string path,
        string? contact,
        string? secretary,
        DateTimeOffset now
    )
    {
        if (
            Texts.Required(() => request.Bank) is not { } bank
            || Texts.Required(() => request.Purpose) is not { } purpose
            || request.Days is < 1 or > MaxDays
        )
        {
            return AttestationRefusals.Fields;
        }

        var id = Ids.New("at-");
        Sql waiting =
            $"select count(*) from attestation where enterprise = {enterprise} and node = {node} and issued_at is null and revoked_at is null and until > {now}";
        Sql same = $"{waiting} and bank = {bank} and purpose = {purpose}";
        return await database.First<long>(same) > 0 || await database.First<long>(waiting) >= MaxWaiting
            ? AttestationRefusals.Waiting
            : Parties
                .Notify(await parties.Secretaries(path, now), id)
                .Audit(AttestationActions.Ask, node, id)
                .Must(
                    $"update enterprise set node = node where id = {enterprise} and ({same}) = 0 and ({waiting}) < {MaxWaiting}"
                )
                .Must(
                    $"""
                    insert into attestation (id, enterprise, node, bank, purpose, days, at, contact, secretary, until)
                    values ({id}, {enterprise}, {node}, {bank}, {purpose}, {request.Days}, {now}, {contact},
                        {secretary}, {now.AddDays(WaitingDays)})
                    """
                );
    }

    /// <summary>A test copy has the real system's key, so it signs nothing.</summary>
    private async Task<Changes> Issue(Attestation it, DateTimeOffset now)
    {
        if (await hold.IsOn())
        {
            return AttestationRefusals.Restored;
        }

        var (link, until) = (Ids.New(""), now.AddDays(it.Days));
        var statement = JsonSerializer.Serialize(
            new AttestedStatement(it.Id, it.Bank, it.Purpose, await queries.Facts(it.Enterprise), now, until),
            AttestationQueries.Json
        );
        return new Changes().Must(
            $"""
            update attestation set secret = {link}, link = {PersonalLink.Hash(link)}, statement = {statement},
                signature = {await signer.Sign(statement)}, issued_at = {now}, until = {until}
            where id = {it.Id} and exists (select 1 from enterprise_contact c where c.id = attestation.contact
                and c.ended_at is null)
            """
        );
    }

    private Task<Refusal?> AsParty(
        Actor? actor,
        string id,
        AttestationStep request,
        string step,
        Func<Attestation, AttestationParty, string, DateTimeOffset, Task<Changes>> decide
    )
    {
        async Task<Changes> Told(Attestation it, AttestationParty party, string who, DateTimeOffset now) =>
            Parties
                .Notify(await parties.Secretaries(it.Path, now), id)
                .NotifyWorklist(it.Node)
                .Then(await decide(it, party, who, now));

        return actor is null
            ? contacts.Run(request, request.RequestId, $"{step} {id}", async (contact, now) =>
                await queries.Where($"a.id = {id} and a.enterprise = {contact.Enterprise}") is [var it]
                    ? await Told(it, AttestationParty.Contact, contact.Id, now)
                    : CommonRefusals.NotFound
            )
            : commands.Run(actor.Member, request.RequestId, $"{step} {id}", async now => await queries.Where(
                    $"a.id = {id}"
                )
                    is not [var it]
                    ? CommonRefusals.NotFound
                : await AuthorizeSecretary(actor, it.Path, now) is { } refusal ? refusal
                : await Told(it, AttestationParty.Secretary, actor.Member, now));
    }

    private async Task<Refusal?> AuthorizeSecretary(Actor actor, string path, DateTimeOffset now) =>
        Rights.AuthorizePersonnel(actor, path) is not null ? CommonRefusals.NotFound
        : (await parties.Secretaries(path, now)).Contains(actor.Member) ? null
        : AttestationRefusals.Secretary;
}
