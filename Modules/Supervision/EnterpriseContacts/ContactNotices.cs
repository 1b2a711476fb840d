using Platform.Storage.Queries;

namespace Modules.Supervision;

[method: ExplicitConstructor]
internal sealed record ContactNotice(ContactNews News, string Id, string Title, DateTimeOffset At);

/// <summary>Reads a member's notices back from the rows themselves.</summary>
internal sealed class ContactNotices(HubDatabase database) : IFeature
{
    public Task<IReadOnlyList<ContactNotice>> GetAll(
        string member,
        DateTimeOffset since,
        CancellationToken cancellation
    ) =>
        database.Query<ContactNotice>(
            $"""
            with own as (select a.id, a.at, a.agreed_at, a.withdrawn_at, s.title, s.ended_at
                from selection_application a join selection s on s.id = a.selection where a.member = {member})
            select news, id, title, at from (
                select 'ContractFiled' as news, id, '' as title, at from contract_filing where member = {member}
                    and contact is not null
                union all select 'ContractAnswered', id, '', answered_at from contract_filing where member = {member}
                union all select 'Recommended', id, title, at from own where agreed_at is null and withdrawn_at is null
                    and ended_at is null
                union all select 'SelectionAnswered', id, title, ended_at from own where withdrawn_at is null
                union all select 'ScoreAnswered', own.id, own.title, max(d.answered_at) from own
                    join selection_dispute d on d.application = own.id group by own.id, own.title
                union all select 'Examining', id, title, examiners_at from selection where state = 'Open'
                    and {member} in (first_examiner, second_examiner, third_examiner)
                union all select 'AttestationRevoked', id, bank, revoked_at from attestation
                    where node in (select node from office where member = {member} and ended_at is null)
                        and secretary = {member} and revoked_by = 'Contact') told
            where at > {since} order by at desc, id limit {Paging.Default}
            """,
            cancellation
        );
}
