using System.Text.Encodings.Web;
using System.Text.Json;
using Modules.Registry;
using Platform.Storage.Queries;

namespace Modules.Supervision;

/// <summary>
/// What banks and the parties read of attestations. Nothing is cached, so a revocation holds from its commit on.
/// </summary>
[PartOf(OptionalPart.Enterprises)]
internal sealed class AttestationQueries(
    HubDatabase database,
    Parties parties,
    Partners signer,
    EffectiveCoverage coverage,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, IWorklistSource
{
    internal static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>Unknown, revoked and forged ones get the same answer.</summary>
    public async Task<AttestationCheck> Check(ByLink request)
    {
        if (
            await Where($"a.link = {PersonalLink.Hash(request.Link)}")
                is not [{ Statement: { } text, Signature: { } signature } it]
            || it.StateAt(clock.Now()) is not (AttestationState.Valid or AttestationState.Expired)
            || await signer.KeyOf(text, signature) is not { } key
        )
        {
            return new AttestationCheck(AttestationState.Invalid);
        }

        var statement = JsonSerializer.Deserialize<AttestedStatement>(text, Json)!;
        return clock.Now() < statement.Until
            ? new AttestationCheck(AttestationState.Valid, statement, text, signature, key)
            : new AttestationCheck(AttestationState.Expired);
    }

    /// <summary>Those of the organisations whose files the officer keeps, or of one of their enterprises.</summary>
    public async Task<AttestationLine[]> GetAll(Actor actor, string? enterprise, int skip)
    {
        Sql which = enterprise is null ? (Sql)$"1 = 1" : $"a.enterprise = {enterprise}";
        return await Lines(await Where($"{which} and ({Parties.Kept(actor)})", Paging.Default, skip), secretaries =>
            secretaries.Contains(actor.Member) ? AttestationParty.Secretary : null
        );
    }

    /// <summary>The enterprise's: a new contact has to be able to revoke what the last one consented to.</summary>
    public async Task<AttestationLine[]> GetAll(EnterpriseContact contact) =>
        await Lines(await Where($"a.enterprise = {contact.Enterprise}", Paging.Default), static _ =>
            AttestationParty.Contact
        );

    /// <summary>What an attestation would say now.</summary>
    public async Task<AttestedFacts> Facts(string enterprise)
    {
        var now = clock.Now();
        var it = await database.First<(
            string Organisation,
            DateTimeOffset Founded,
            string Enterprise,
            DateTimeOffset Registered,
            int Stars
        )>(
            $"""
            select n.name, n.created_at, e.name, e.registered_at, {StarQueries.OfNode} from enterprise e
                join node n on n.id = e.node where e.id = {enterprise}
            """
        );
        return new AttestedFacts(
            it.Organisation,
            calendar.DateOf(it.Founded),
            it.Enterprise,
            calendar.DateOf(it.Registered),
            coverage.LastQuarter(now).Id,
            await coverage.WasEffective(enterprise, now),
            await coverage.HadDues(enterprise, now),
            it.Stars > 0 ? it.Stars : null
        );
    }

    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var items = new List<WorkItem>();
        foreach (
            var ofNode in (
                await Where(
                    $"a.issued_at is null and a.revoked_at is null and a.until > {now} and ({Parties.Kept(officer)})",
                    Paging.Max
                )
            ).GroupBy(static it => it.Path)
        )
        {
            var secretaries = await parties.Secretaries(ofNode.Key, now);
            items.AddRange(
                ofNode
                    .Where(it =>
                        it.Holds
                        && secretaries.Contains(officer.Member)
                        && it.Missing(secretaries).Contains(AttestationParty.Secretary)
                    )
                    .Select(static it => new WorkItem(WorkItemKind.Attestation, it.Id, it.EnterpriseName, it.At, null))
            );
        }

        return items;
    }

    /// <summary>What waits or is valid first, then the latest.</summary>
    internal Task<IReadOnlyList<Attestation>> Where(Sql which, int count = 1, int skip = 0) =>
        database.Query<Attestation>(
            $"""
            select a.id, a.enterprise, e.name as enterprise_name, a.node, n.path, case when e.state = 'Active'
                and e.node = a.node then 1 else 0 end as holds, a.bank, a.purpose, a.days, a.at,
                a.contact, case when c.ended_at is null
                and c.until > {clock.Now()} then 1 else 0 end as has_contact,
                    a.secretary, a.secret, a.statement, a.signature, a.until, a.revoked_by
            from attestation a join enterprise e on e.id = a.enterprise join node n on n.id = a.node
                left join enterprise_contact c on c.id = a.contact
            where {which}
            order by case when a.revoked_at is null and a.until > {clock.Now()} then 0 else 1 end, a.at desc,
                a.id limit {count} offset {Math.Max(0, skip)}
            """
        );

    private async Task<AttestationLine[]> Lines(
        IReadOnlyList<Attestation> attestations,
        Func<string[], AttestationParty?> partyOf
    )
    {
        var (now, lines, known) = (clock.Now(), new List<AttestationLine>(), new Dictionary<string, string[]>());
        foreach (var it in attestations)
        {
            var secretaries = known[it.Path] = known.GetValueOrDefault(it.Path)
                ?? await parties.Secretaries(it.Path, now);
            var (state, party) = (it.StateAt(now), partyOf(secretaries));
            var missing = state == AttestationState.Waiting ? it.Missing(secretaries) : [];
            var facts =
                it.Statement is { } text ? JsonSerializer.Deserialize<AttestedStatement>(text, Json)!.Facts
                : state == AttestationState.Waiting ? await Facts(it.Enterprise)
                : null;
            lines.Add(
                new AttestationLine(
                    it.Id,
                    it.EnterpriseName,
                    it.Bank,
                    it.Purpose,
                    it.Days,
                    it.At,
                    it.Until,
                    state,
                    facts,
                    missing,
                    it.RevokedBy,
                    party is not null && state == AttestationState.Valid ? it.Secret : null,
                    party is { } own && missing.Contains(own),
                    party is not null && state is AttestationState.Valid or AttestationState.Waiting
                )
            );
        }

        return [.. lines];
    }
}
