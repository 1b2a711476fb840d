using System.Data.Common;
using Platform.Storage.Queries;

namespace Platform.Organisation;

/// <summary>
/// An officer who has seen a sign-in code could use the account to read incomes or to sign for somebody else. So the code locks dues
/// and funds until another officer confirms that the member has the account. It locks even an account without a base or a post,
/// because either may come later. A code from the command line lifts the lock.
/// </summary>
public static class IdentityLock
{
    public static Sql Locks => $"kind = 'Identity' and state in ('Pending', 'Refused')";

    /// <summary>
    /// Whether an officer has replaced the first way into the account of the member <c>m</c>, whose credential is <c>c</c>.
    /// </summary>
    public static Sql IsReset => $"(c.code_until is not null or m.phone_by is not null or m.staff_at > m.created_at)";

    /// <summary>
    /// Whether the account was in use when an officer reset it, and nobody has confirmed its owner since (<see cref="OwnerChecks"/>),
    /// or an officer has found it in other hands.
    /// </summary>
    public static Sql AwaitsConfirmation(Sql member) =>
        $"""
            exists (select 1 from dues_request doubt where doubt.member = {member} and doubt.kind = 'Identity'
                and (doubt.state = 'Refused' or (doubt.state = 'Pending' and doubt.is_reset = 1 and doubt.witness is null)))
            """;

    /// <summary>Part of the transaction that stores the codes, before a password is replaced.</summary>
    public static async Task AfterNewCodes(
        HubDatabase database,
        DbTransaction transaction,
        string[] members,
        string officer,
        DateTimeOffset now
    )
    {
        await Run(Close($"{members}", now));
        await Run(Open($"{members}", officer, now, wasUsed: SignedIn.Ever($"m.id")));

        Task Run(Sql statement)
        {
            var (text, values) = statement.Read();
            return transaction.Connection!.ExecuteAsync(database.Dialect(text), values, transaction);
        }
    }

    /// <summary>
    /// The same for an account that was opened by an officer's slip, or by a claim that an officer confirmed.
    /// </summary>
    /// <remarks>
    /// Not where the hub's first secretary invites the first roster. The set-up link stands for the command line, whose codes lock
    /// nothing, and there would be no second officer with an open account to confirm anybody.
    /// </remarks>
    public static Changes AfterInvitation(string member, string officer, DateTimeOffset now)
    {
        Sql members = $"""
            (select i.id from member i where i.id = {member}
                and not exists (select 1 from setup s where s.founder = {officer} and s.ended_at >= i.created_at))
            """;
        return new Changes().May(Close(members, now)).May(Open(members, officer, now, wasUsed: $"1 = 0"));
    }

    /// <summary>
    /// Anybody can hand in a declaration, so an officer who accepts one and gives its author a post may be that author.
    /// </summary>
    public static Changes AfterAppointment(string member, string officer, DateTimeOffset now)
    {
        Sql members = $"""
            (select subject from organisation_change where subject = {member} and version = 0 and cause = 'declared'
                and actor = {officer}
                and not exists (select 1 from dues_request where member = {member} and kind = 'Identity'))
            """;
        return new Changes().May(Open(members, officer, now, wasUsed: $"1 = 0"));
    }

    private static Sql Close(Sql members, DateTimeOffset now) =>
        $"update dues_request set state = 'Closed', decided_at = {now} where member in {members} and {Locks}";

    // If the issuer's own account is locked, it may be in the hands of whoever issued its code. That is who must not confirm.
    private static Sql Open(Sql members, string officer, DateTimeOffset now, Sql wasUsed) =>
        $"""
            insert into dues_request (id, member, kind, state, desk, since, quarters, barred, note, answer, at, issued_by,
                is_reset)
            select {Ids.New("d-")} || m.id, m.id, 'Identity', 'Pending',
                case when n.kind = 'Group' then n.parent else n.id end,
                {new HubCalendar().DateOf(now).FirstOfMonth()}, 0,
                coalesce((select max(barred) from dues_request where member = o.id and {Locks}), o.id), '', '',
                {now}, o.id,
                case when {wasUsed} or exists (select 1 from dues_request earlier
                    where earlier.member = m.id and earlier.is_reset = 1) then 1 else 0 end
            from member m join node n on n.id = m.node join member o on o.id = {officer} where m.id in {members}
            """;

    /// <summary>Selects the officer who may still have the member's account; nobody once that is confirmed.</summary>
    public static Sql Issuer(string member) =>
        $"(select max(barred) from dues_request where member = {member} and {Locks})";

    /// <summary>A condition on a row of <c>office</c>: its holder could confirm this member's account.</summary>
    public static Sql MayEnd(Sql post, Sql member, Sql issuer) =>
        $"""
            {Flow.Identity.Decides(post, member)} and {post}.member <> coalesce({issuer}, '') and {SignedIn.Ever(
                $"{post}.member"
            )}
            and not exists (select 1 from dues_request where member = {post}.member and {Locks})
            """;

    public static async Task<bool> IsOn(HubDatabase database, string member) =>
        await database.First<string>($"select id from dues_request where member = {member} and {Locks}") is not null;

    /// <summary>Whether the account has had no unconfirmed <c>code</c> since that moment.</summary>
    public static Sql IsInSameHands(string member, Sql since) =>
        $"not exists (select 1 from dues_request code where code.member = {member} and {Locks} and code.at > {since})";

    /// <summary>Null for an account that is not locked.</summary>
    public static Task<AccountDoubt?> Find(HubDatabase database, string member) =>
        database.First<AccountDoubt>(
            $"""
            select r.at as since, case when r.state = 'Refused' or {IsReset} then 1 else 0 end as is_reset,
                case when r.note = '' then 0 else 1 end as has_asked,
                case when r.state = 'Pending' and r.witness is not null then 1 else 0 end as has_witness
            from dues_request r join member m on m.id = r.member left join credential c on c.member = r.member
            where r.member = {member} and {Locks} order by r.at desc limit 1
            """
        );

    /// <summary>
    /// The checks at one desk. Each waits until the code has been used, because the issuer could still use it afterwards.
    /// Officers are also listed at the levels above, since their own branch may have nobody left who can confirm them.
    /// A reset also locks earlier consultations and cases, so it is listed without books too, at the branch and one level up.
    /// So is an account whose holder has asked for it. Where nobody there can confirm it, the levels above list it too.
    /// </summary>
    /// <param name="branches">Those whose members the desk looks after.</param>
    public static Sql Checks(string desk, string path, string[] branches) =>
        $"""
            select r.*, m.name from dues_request r join member m on m.id = r.member
                join credential c on c.member = r.member join node n on n.id = r.desk
            where r.decided_at is null and r.kind = 'Identity' and c.must_change = 0 and (
                (r.desk in {branches} and m.category in ('Full', 'Probationary', 'Disciplined'))
                or (({IsReset} or r.note <> '') and ({desk} in (n.id, n.parent) or (replace(n.path, {path}, '') <> n.path
                    and not exists (select 1 from office nearer where nearer.node in (n.id, n.parent)
                        and {MayEnd($"nearer", $"r.member", $"r.barred")}))))
                or (replace(n.path, {path}, '') <> n.path and exists (
                    select 1 from office o where o.member = r.member and substr(o.node, 1, 2) = 'b-'
                        and o.ended_at is null
                        and o.role not in ('Operations', 'Publicist', 'Instructor'))))
            order by r.at limit {Paging.Max}
            """;
}
