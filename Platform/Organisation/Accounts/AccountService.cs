using System.Data.Common;
using Platform.Storage.Audit;
using Platform.Storage.Journal;

namespace Platform.Organisation;

/// <summary>
/// A session to open. <paramref name="Id"/> is the SHA-256 of the cookie's token, in hex: the token itself is stored
/// nowhere.
/// </summary>
/// <param name="IsKnown">The member has signed in on this device before, or something else vouches for it.</param>
public sealed record NewSession(
    string Id,
    string Device,
    DateTimeOffset At,
    DateTimeOffset Expires,
    bool IsKnown = true
)
{
    /// <summary>Who vouched for it; null where the password did.</summary>
    public Provider? Provider { get; init; }
}

/// <summary>Limits of accounts.</summary>
public static class AccountLimits
{
    public static readonly TimeSpan SessionLife = TimeSpan.FromDays(30);

    /// <summary>Of a sign-in code that replaces a forgotten password.</summary>
    public static readonly TimeSpan CodeLife = TimeSpan.FromDays(7);

    /// <summary>Of the code that a new member gets from an import or a declaration. Handing out thousands takes weeks.</summary>
    public static readonly TimeSpan FirstCodeLife = TimeSpan.FromDays(30);
    public static readonly TimeSpan Fresh = TimeSpan.FromMinutes(15);
    public const int MaxSessions = 10;
}

/// <summary>
/// A credential as stored. <paramref name="MustChange"/>: the first sign-in has to set a new password.
/// </summary>
[method: ExplicitConstructor]
public sealed record Credential(string Member, string Hash, bool MustChange);

/// <summary>
/// What sign-in has to know of a person. Who has no credential has an empty hash, which no password fits.
/// </summary>
[method: ExplicitConstructor]
public sealed record Account(string Member, string Number, string Name, string Hash, bool MustChange);

/// <summary>A running session. <paramref name="MustChange"/>: only setting a new password is allowed.</summary>
/// <param name="Id">SHA-256 of the cookie's token, lower hex.</param>
/// <param name="FactorDueAt">
/// From then on only setting up a second factor is allowed. Null where the member has one, or needs none.
/// </param>
[method: ExplicitConstructor]
public sealed record Session(
    string Id,
    string Member,
    string Device,
    DateTimeOffset OpenedAt,
    DateTimeOffset ExpiresAt,
    DateTimeOffset SeenAt,
    bool MustChange,
    DateTimeOffset? FactorDueAt = null
);

/// <summary>
/// Credentials and sessions. Each change is one transaction that names the hash it was decided on, so of two at once, on
/// whichever web node, one holds. It answers the sessions that ended. Hashing is the web node's work.
/// </summary>
public sealed class AccountService(HubDatabase database) : IFeature
{
    /// <summary>How stale "last seen" may be: one write a minute and session, however busy.</summary>
    private static readonly TimeSpan TouchEvery = TimeSpan.FromMinutes(1);

    /// <summary>Sessions asked for in one statement.</summary>
    private const int Chunk = 500;

    /// <summary>Null where nobody has the number.</summary>
    public Task<Account?> Find(string number, CancellationToken cancellation) =>
        Only($"m.number = {number}", cancellation);

    /// <summary>Null where nobody has the phone number, or more than one person does.</summary>
    public Task<Account?> FindByPhone(string phone, CancellationToken cancellation) =>
        Only($"m.phone = {phone}", cancellation);

    /// <summary>
    /// Whether the member's sign-in code is past its end, or was issued before they took an office in the tree.
    /// The officer who issued it might rank below that office. It also ends once that officer no longer keeps the member's roster.
    /// </summary>
    public async Task<bool> HasExpiredCode(string member, DateTimeOffset now, CancellationToken cancellation) =>
        await database.First<long>(
            $"""
            select count(*) from credential c where c.member = {member} and c.must_change = 1 and (
                coalesce(c.code_until, c.first_code_until, {(long)AccountLimits.FirstCodeLife.TotalMilliseconds}
                    + (select m.created_at from member m where m.id = c.member)) <= {now}
                or exists (select 1 from office o where o.member = c.member and substr(o.node, 1, 2) not in ('v-', 'l-')
                    and o.since > c.code_until - {(long)AccountLimits.CodeLife.TotalMilliseconds})
                or exists (select 1 from dues_request r join member m on m.id = r.member join node n on n.id = m.node
                    where r.member = c.member and r.kind = 'Identity' and r.state = 'Pending' and not exists (
                        select 1 from office o join node a on a.id = o.node
                        where o.member = coalesce(r.issued_by, r.barred) and o.ended_at is null
                            and (o.until is null or o.until > {now}) and substr(n.path, 1, length(a.path)) = a.path
                            and o.role in ('Secretary', 'Deputy', 'Organisation', 'Clerk'))))
            """,
            cancellation
        ) > 0;

    public async Task<bool> IsLocked(string member) =>
        await database.First<long>($"select count(*) from credential where member = {member} and locked_at is not null")
        > 0;

    /// <summary>
    /// Whether the company has signed in somebody who has no password yet. They may set one without their first code, so that the
    /// company never is their only way in. Not where an officer has since changed the 工号 or the phone: the session may be that officer's.
    /// </summary>
    public async Task<bool> MaySetFirstPassword(string session, CancellationToken cancellation) =>
        await database.First<long>(
            $"""
            select count(*) from session s join credential c on c.member = s.member join member m on m.id = s.member
            where s.id = {session} and s.provider is not null and (c.hash = '' or c.must_change = 1)
                and m.phone_by is null and (m.staff_by is null or m.staff_at <= m.created_at)
            """,
            cancellation
        ) > 0;

    public async Task<bool> IsOpen(string session, CancellationToken cancellation) =>
        await database.First<long>($"select count(*) from session where id = {session}", cancellation) > 0;

    public Task<Credential?> Load(string member, CancellationToken cancellation) =>
        database.First<Credential>(
            $"select member, hash, must_change from credential where member = {member}",
            cancellation
        );

    /// <summary>
    /// Opens a session and ends the oldest beyond <see cref="AccountLimits.MaxSessions"/>. Null: the password is
    /// another by now, or the account is locked.
    /// </summary>
    /// <param name="was">The hash that the password was checked against.</param>
    /// <param name="hash">The hash to keep: the same, or a stronger one of the same password.</param>
    public Task<IReadOnlyList<string>?> Open(
        string member,
        NewSession session,
        string was,
        string hash,
        CancellationToken cancellation
    ) =>
        database.WriteAsync(
            async (_, transaction) =>
            {
                // Holds the row until the commit: of a sign-in and a new code at the same moment, the code ends the session.
                if (
                    await transaction.Execute(
                        $"update credential set hash = {hash} where member = {member} and hash = {was} and locked_at is null"
                    ) == 0
                )
                {
                    return null;
                }

                if (!session.IsKnown)
                {
                    await transaction.Execute(NewDevice.Line(member, session));
                }

                await transaction.Execute(
                    $"""
                    insert into session (id, member, device, opened_at, expires_at, seen_at, provider)
                    values ({session.Id}, {member}, {session.Device}, {session.At}, {session.Expires}, {session.At},
                        {session.Provider})
                    on conflict do nothing
                    """
                );
                return await transaction.Query<string>(
                    $"""
                    delete from session
                    where member = {member} and id not in (
                        select id from session where member = {member}
                            order by opened_at desc, id desc limit {AccountLimits.MaxSessions})
                    returning id
                    """
                );
            },
            cancellation
        );

    /// <summary>Stores a stronger hash of the same password. False: the password is another by now.</summary>
    public async Task<bool> Rehash(string member, string was, string hash) =>
        await database.Execute($"update credential set hash = {hash} where member = {member} and hash = {was}") > 0;

    /// <summary>
    /// The member's hash, for who needs no password because a provider vouches for them: an empty one fits none.
    /// </summary>
    public async Task<string> Vouched(string member, CancellationToken cancellation) =>
        await database.First<string>($"select hash from credential where member = {member}", cancellation)
        ?? await database.WriteAsync(
            async (_, transaction) =>
                (
                    await transaction.Query<string>(
                        $"""
                        insert into credential (member, hash, must_change, failures) values ({member}, '', 0, 0)
                        on conflict (member) do update set hash = credential.hash returning hash
                        """
                    )
                )[0],
            cancellation
        );

    /// <summary>Sets a new password and ends all sessions but one. Null: the password is another by now.</summary>
    public Task<IReadOnlyList<string>?> Change(
        string member,
        string was,
        string hash,
        string keep,
        CancellationToken cancellation
    ) =>
        database.WriteAsync(
            async (_, transaction) =>
            {
                if (
                    await transaction.Execute(
                        $"update credential set hash = {hash}, must_change = 0 where member = {member} and hash = {was}"
                    ) == 0
                )
                {
                    return null;
                }

                await Disown(transaction, member);
                return await transaction.Query<string>(
                    $"delete from session where member = {member} and id <> {keep} returning id"
                );
            },
            cancellation
        );

    /// <summary>
    /// Puts a new sign-in code in the place of the password, whatever was there, and ends every session.
    /// </summary>
    /// <param name="record">Says who did it.</param>
    public Task<IReadOnlyList<string>> Reset(
        string member,
        string hash,
        AuditWrite record,
        CancellationToken cancellation
    ) =>
        database.WriteAsync(
            async (connection, transaction) =>
            {
                await IdentityLock.AfterNewCodes(database, transaction, [member], record.Actor, record.At);
                await transaction.Execute(
                    $"""
                    insert into credential (member, hash, must_change, failures, code_until)
                    values ({member}, {hash}, 1, 0, {record.At + AccountLimits.CodeLife})
                    on conflict (member) do update set hash = excluded.hash, must_change = 1,
                        code_until = excluded.code_until
                    """
                );
                await transaction.Execute($"delete from slip where member = {member}");
                // The phone may be what was lost or stolen.
                await transaction.Execute(
                    $"delete from contact where member = {member} and channel = {DeliveryChannel.Sms}"
                );
                return await ShutOut(connection, transaction, member, record, cancellation);
            },
            cancellation
        );

    /// <summary>
    /// Sets the password of a member who has the code from their phone, and ends every session. Null: the code no
    /// longer works.
    /// </summary>
    public Task<IReadOnlyList<string>?> Recover(
        RightCode code,
        string hash,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        database.WriteAsync(
            async (connection, transaction) =>
                await transaction.Execute(code.Spend) == 0
                // An officer's code that came meanwhile wins. An import's does not: who signs in through the company may never have used it.
                || await transaction.Execute(
                    $"""
                    update credential set hash = {hash}, must_change = 0 where member = {code.Member}
                        and (must_change = 0 or code_until is null)
                    """
                ) == 0
                    ? null
                    : await ShutOut(
                        connection,
                        transaction,
                        code.Member,
                        new AuditWrite(now, code.Member, AccountActions.Reset, code.Member, ""),
                        cancellation
                    ),
            cancellation
        );

    /// <summary>
    /// After a password was replaced without being known: ends all that it opened, and notifies the member.
    /// </summary>
    private async Task<IReadOnlyList<string>> ShutOut(
        DbConnection connection,
        DbTransaction transaction,
        string member,
        AuditWrite record,
        CancellationToken cancellation
    )
    {
        await Disown(transaction, member);
        var ended = await transaction.Query<string>($"delete from session where member = {member} returning id");
        await transaction.Execute(new Notification(member, Urgency.Security, record.At) { IsReset = true }.Line);
        await AuditRows.AppendAsync(database, connection, transaction, [record], cancellation);
        return ended;
    }

    // Whoever had the old password may have linked a phone of their own with it, or made a token.
    private static async Task Disown(DbTransaction transaction, string member)
    {
        await transaction.Execute($"update contact set vouches = 0 where member = {member}");
        await transaction.Execute($"delete from api_token where made_by = {member}");
        await transaction.Execute($"update oidc_identity set vouches = 0 where member = {member}");
        await transaction.Execute($"delete from calendar_address where member = {member}");
    }

    /// <summary>Ends one session, or all of the member's where null.</summary>
    public Task<IReadOnlyList<string>> End(string member, string? session, CancellationToken cancellation) =>
        database.WriteAsync(
            (_, transaction) =>
                session is null
                    ? transaction.Query<string>($"delete from session where member = {member} returning id")
                    : transaction.Query<string>(
                        $"delete from session where member = {member} and id = {session} returning id"
                    ),
            cancellation
        );

    /// <summary>The running sessions of a member, newest first.</summary>
    public Task<IReadOnlyList<Session>> SessionsOf(
        string member,
        DateTimeOffset now,
        CancellationToken cancellation = default
    ) => Sessions($"s.member = {member} and s.expires_at > {now} order by s.opened_at desc, s.id", cancellation);

    /// <summary>Those of the sessions that run, by id.</summary>
    public async Task<IReadOnlyDictionary<string, Session>> Running(
        IEnumerable<string> sessions,
        DateTimeOffset now,
        CancellationToken cancellation = default
    )
    {
        var running = new Dictionary<string, Session>(StringComparer.Ordinal);
        foreach (var ids in sessions.Chunk(Chunk))
        {
            foreach (var session in await Sessions($"s.id in {ids} and s.expires_at > {now}", cancellation))
            {
                running[session.Id] = session;
            }
        }

        return running;
    }

    /// <summary>The password was typed again in this session.</summary>
    public Task Confirm(string session, DateTimeOffset now) =>
        database.Execute($"update session set confirmed_at = {now} where id = {session}");

    /// <summary>
    /// Whether the session was opened or confirmed just now. One that somebody finds open must not change how the
    /// member signs in.
    /// </summary>
    public async Task<bool> IsFresh(string session, DateTimeOffset now) =>
        await database.First<long>(
            $"select count(*) from session where id = {session} and coalesce(confirmed_at, opened_at) > {now - AccountLimits.Fresh}"
        ) > 0;

    /// <summary>Notes that these sessions are in use, in one write; each at most once a minute.</summary>
    public Task Touch(string[] sessions, DateTimeOffset now) =>
        database.Execute($"update session set seen_at = {now} where id in {sessions} and seen_at < {now - TouchEvery}");

    private async Task<Account?> Only(Sql which, CancellationToken cancellation) =>
        await database.Query<Account>(
            $"""
            select m.id as member, m.number, m.name, coalesce(c.hash, '') as hash,
                coalesce(c.must_change, 1) as must_change
            from member m left join credential c on c.member = m.id where {which} limit 2
            """,
            cancellation
        )
            is [var only]
            ? only
            : null;

    private Task<IReadOnlyList<Session>> Sessions(Sql which, CancellationToken cancellation) =>
        database.Query<Session>(
            $"""
            select s.id, s.member, s.device, s.opened_at, s.expires_at, s.seen_at, case when s.provider is null
                then coalesce(c.must_change, 0) else 0 end as must_change,
                (select d.due_at from factor_duty d where d.member = s.member
                and not {SecondFactors.Has($"d.member")}) as factor_due_at
            from session s left join credential c on c.member = s.member where {which}
            """,
            cancellation
        );
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
public static class AccountActions
{
    public const string Code = "account.code";
    public const string Reset = "account.reset";
    public const string ConfirmOwner = "account.confirm-owner";
    public const string UnconfirmOwner = "account.unconfirm-owner";
    public const string Link = "account.link";
    public const string Unlink = "account.unlink";
    public const string StaffNumber = "account.staff-number";
}
