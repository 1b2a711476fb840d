using System.Data.Common;
using Platform.Storage.Audit;
using Platform.Storage.Journal;

namespace Platform.Organisation;

/// <summary>Gives a member a 工号, or takes it away where it is empty.</summary>
public sealed record SetStaffNumber(string? RequestId, string? StaffNumber, FieldValues? Was = null) : IEdit;

/// <summary>A member's 工号.</summary>
/// <param name="IsShared">Somebody else has it too, so it links neither.</param>
[method: ExplicitConstructor]
public sealed record StaffNumber(string? Text, bool IsShared);

/// <summary>An outside identity of a member.</summary>
/// <param name="Vouches">False until the member has signed in from it with the password once more.</param>
[method: ExplicitConstructor]
public sealed record Identity(Provider Provider, bool Vouches);

/// <summary>
/// Links between members and who they are at their company's providers. Each identity belongs to one member.
/// </summary>
public sealed class Identities(
    HubDatabase database,
    CommandRunner commands,
    IOrganisationStore organisation,
    TimeProvider clock
) : IFeature
{
    /// <summary>
    /// The member whom a provider may sign in, linking them now if it is the first time. Null: it takes the password
    /// once.
    /// </summary>
    public async Task<(string Member, bool IsNew)?> Owner(
        Provider provider,
        OutsidePerson person,
        CancellationToken cancellation
    )
    {
        var link = await database.First<(string Member, bool Vouches, bool Listed)?>(
            $"select member, vouches, listed from {TableOf(provider)} where channel = {provider} and address = {person.Subject}",
            cancellation
        );
        if (link is { Vouches: true } linked)
        {
            return (linked.Member, false);
        }

        var found = link is { } waiting
            ? waiting.Listed
                ? await Only($"m.id = {waiting.Member}")
                : null
            : await Find(person);
        return
            found is { MayLink: true }
            && await database.WriteAsync(
                (connection, transaction) => LinkFirst(connection, transaction, provider, person.Subject, found),
                cancellation
            )
            ? (found.Id, true)
            : null;
    }

    /// <summary>
    /// The member has signed in with the password, coming from this identity. One that is somebody else's stays theirs, and who has
    /// another one at the provider keeps that until they take it away.
    /// </summary>
    public Task<Refusal?> Link(string member, Provider provider, string subject) =>
        commands.Run(
            new Changes()
                .May(Outdated(member, provider, subject))
                .May(
                    $"""
                    insert into {TableOf(provider)} (channel, address, member)
                    values ({provider}, {subject}, {member})
                    on conflict (channel, member) do update set vouches = 1, listed = 0, entered_by = null
                    where {TableOf(provider)}.address = excluded.address
                    """
                )
                .Audit(AccountActions.Link, member),
            member
        );

    /// <summary>Takes the link away. The sessions that it opened end, except the one that asks.</summary>
    public Task<Refusal?> Unlink(string member, Provider provider, string session) =>
        commands.Run(
            new Changes()
                .May($"delete from {TableOf(provider)} where member = {member} and channel = {provider}")
                .May(Declined(member, provider))
                .May($"delete from session where member = {member} and provider = {provider} and id <> {session}")
                .Audit(AccountActions.Unlink, member, provider.ToString()),
            member
        );

    public async Task<IEnumerable<Identity>> GetAll(string member, CancellationToken cancellation) =>
        (
            await database.Query<Identity>(
                $"""
                select channel as provider, case when vouches + listed > 0 then 1 else 0 end as vouches from contact
                    where member = {member} and channel in {Enum.GetNames<Provider>()}
                union all select channel, vouches from oidc_identity where member = {member}
                """,
                cancellation
            )
        ).OrderBy(static it => it.Provider);

    /// <summary>How many members each provider has.</summary>
    public async Task<Dictionary<Provider, int>> Count() =>
        (
            await database.Query<(string Channel, int Members)>(
                $"""
                select channel, count(*) from contact where channel in {Enum.GetNames<Provider>()} group by channel
                union all select channel, count(*) from oidc_identity group by channel
                """
            )
        ).ToDictionary(static it => Enum.Parse<Provider>(it.Channel), static it => it.Members);

    /// <summary>部门, as the roster names it.</summary>
    public Task<string?> DepartmentOf(string member, CancellationToken cancellation) =>
        database.First<string>($"select department from member where id = {member}", cancellation);

    public async Task<StaffNumber> StaffNumberOf(string member, CancellationToken cancellation) =>
        (
            await database.First<StaffNumber>(
                $"""
                select staff_number as text, case when exists (select 1 from member o
                    where o.staff_number = m.staff_number and o.id <> m.id) then 1 else 0 end as is_shared
                from member m where id = {member}
                """,
                cancellation
            )
        )!;

    /// <summary>
    /// Whoever has the 工号 at the company can sign in as the member, so entering it follows the rules of a sign-in code.
    /// </summary>
    public Task<Refusal?> Set(Actor caller, string member, SetStaffNumber request) =>
        commands.Run(caller.Member, request.RequestId, $"staff-number {member}", async now =>
        {
            var stored = await database.First<string>($"select staff_number from member where id = {member}");
            var clash = Edits.Merge(request, request with { StaffNumber = stored }, out var edit);
            var staffNumber = RosterWords.ToStaffNumber(edit.StaffNumber);
            var refusal =
                await organisation.Actor(member, default) is not { } actor
                || Rights.AuthorizePersonnel(caller, actor.Path) is not null
                    ? CommonRefusals.NotFound
                : AccountRules.AuthorizeCode(caller, actor) is not null ? AccountRefusals.StaffNumberAbove
                : staffNumber is null && !string.IsNullOrWhiteSpace(edit.StaffNumber) ? AccountRefusals.StaffNumberShape
                : IdentityCard.IsWholeIn(staffNumber ?? "") ? AccountRefusals.StaffNumberIdentityCard
                : clash;
            return refusal is not null ? refusal
                : stored == staffNumber ? new Changes()
                : new Changes()
                    .Must(
                        $"""
                        update member set staff_number = {staffNumber}, staff_by = {caller.Member}, staff_at = {now}
                        where id = {member} and coalesce(staff_number, '') = {stored ?? ""}
                        """
                    )
                    .Then(Doubt(member, $"entered_by is not null"))
                    .May(new Notification(member, Urgency.Security, now).Line)
                    .Audit(AccountActions.StaffNumber, member);
        });

    /// <summary>
    /// Ends these links of the member, with the sessions that they opened and the tokens that those may have made.
    /// </summary>
    internal static Changes Doubt(string member, Sql which)
    {
        Sql mine = $"member = {member} and vouches = 1 and {which}";
        Sql providers =
            $"(select channel from oidc_identity where {mine} union all select channel from contact where {mine})";
        return new Changes()
            .May($"delete from session where member = {member} and provider in {providers}")
            .May($"delete from api_token where made_by = {member} and exists {providers}")
            .May($"delete from calendar_address where member = {member} and exists {providers}")
            .May($"update oidc_identity set vouches = 0 where {mine}")
            .May($"update contact set vouches = 0 where {mine}");
    }

    /// <summary>Keeps the 工号, the phone and the directory from making again a link that the member took away.</summary>
    public static Sql Declined(string member, Provider provider) =>
        $"insert into unlinked (member, provider) values ({member}, {provider}) on conflict do nothing";

    private async Task<Candidate?> Find(OutsidePerson person)
    {
        var staffNumber = RosterWords.ToStaffNumber(person.StaffNumber);
        if (staffNumber is not null && await Only($"m.staff_number = {staffNumber}") is { } byStaffNumber)
        {
            return byStaffNumber;
        }

        // Numbers get new owners: another 工号 says that this is not the member.
        return
            RosterWords.ToTypedPhone(person.Phone) is { } phone
            && await Only($"m.phone = {phone}", byPhone: true) is { } byPhone
            && (staffNumber is null || (byPhone.StaffNumber ?? staffNumber) == staffNumber)
            ? byPhone
            : null;
    }

    // An officer who entered the 工号 or the phone might rank below an office that the member took afterwards.
    private async Task<Candidate?> Only(Sql which, bool byPhone = false)
    {
        var (by, at) = byPhone ? ((Sql)$"m.phone_by", (Sql)$"m.phone_at") : ((Sql)$"m.staff_by", (Sql)$"m.staff_at");
        return
            await database.Query<Candidate>(
                $"""
                select m.id, m.staff_number, {by} as entered_by, case when {at} > m.created_at then 1
                    else 0 end as is_late,
                    case when {by} is not null and exists (
                        select 1 from office o where o.member = m.id and substr(o.node, 1, 2) not in ('v-', 'l-')
                            and o.since > {at}) then 0
                        when exists (select 1 from leaver l where l.member = m.id and l.left_at is not null) then 0
                            else 1 end as may_link
                from member m where {which} limit 2
                """
            )
                is [var only]
            ? only
            : null;
    }

    private async Task<bool> LinkFirst(
        DbConnection connection,
        DbTransaction transaction,
        Provider provider,
        string subject,
        Candidate member
    )
    {
        await transaction.Execute(Outdated(member.Id, provider, subject));
        await transaction.Execute(
            $"""
            insert into {TableOf(provider)} (channel, address, member, vouches, listed)
            select {provider}, {subject}, {member.Id}, 0, 1
            where not exists (select 1 from unlinked where member = {member.Id} and provider = {provider})
                on conflict do nothing
            """
        );
        if (
            await transaction.Execute(
                $"""
                update {TableOf(provider)} set vouches = 1, listed = 0, entered_by = {member.EnteredBy}
                where channel = {provider} and address = {subject} and member = {member.Id} and listed = 1
                """
            ) == 0
        )
        {
            return false;
        }

        var now = clock.Now();
        if (member is { EnteredBy: { } officer, IsLate: true })
        {
            // As with a code: the officer may have entered their own.
            await IdentityLock.AfterNewCodes(database, transaction, [member.Id], officer, now);
            await transaction.Execute(new Notification(member.Id, Urgency.Security, now).Line);
        }

        await AuditRows.AppendAsync(
            database,
            connection,
            transaction,
            [new AuditWrite(now, member.Id, AccountActions.Link, member.Id, provider.ToString())],
            default
        );
        return true;
    }

    /// <summary>An identity at an issuer that the hub no longer uses makes room.</summary>
    private static Sql Outdated(string member, Provider provider, string subject)
    {
        var issuer = subject[..(subject.IndexOf(' ', StringComparison.Ordinal) + 1)];
        Sql delete =
            $"delete from oidc_identity where member = {member} and channel = {provider} and substr(address, 1, length({issuer})) <> {issuer}";
        return delete;
    }

    private static Sql TableOf(Provider provider) =>
        provider == Provider.Oidc ? (Sql)$"oidc_identity" : (Sql)$"contact";

    /// <param name="EnteredBy">The officer who entered the 工号 or the phone that the member was found by.</param>
    /// <param name="IsLate">The member was on the roster already then.</param>
    [method: ExplicitConstructor]
    private sealed record Candidate(string Id, string? StaffNumber, string? EnteredBy, bool IsLate, bool MayLink);
}
