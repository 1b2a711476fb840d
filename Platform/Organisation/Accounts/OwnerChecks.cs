namespace Platform.Organisation;

/// <summary>A reset account that waits for somebody to confirm its owner, or that the reader confirmed within a day.</summary>
/// <param name="MayConfirm">False for the officer who gave out the code, who has to ask somebody else.</param>
[method: ExplicitConstructor]
public sealed record OwnerCheck(string Id, string Member, string Name, bool MayConfirm, bool IsConfirmed);

/// <param name="Confirmed">False takes the caller's own confirmation back.</param>
public sealed record ConfirmOwner(string? RequestId, bool? Confirmed);

/// <summary>
/// Lets an account that an officer has reset back into 生活会 and votes. Any other member of its branch, or an officer above, can
/// confirm its owner, so a branch with a single officer can do it in the meeting. Dues and private texts open only if that is
/// somebody who could also end the <see cref="IdentityLock"/> under 待办.
/// </summary>
public sealed class OwnerChecks(
    CommandRunner commands,
    HubDatabase database,
    IOrganisationStore organisation,
    NameRule names,
    IGrainFactory grains,
    TimeProvider clock
) : IFeature
{
    /// <summary>The kind of notice after which pages read the list again.</summary>
    public const string Notice = "owner-checks";

    private const int MaxListed = 50;
    private static readonly TimeSpan UndoWithin = TimeSpan.FromDays(1);

    /// <summary>The checks <c>r</c> of accounts whose code has been used, each with its member <c>m</c> and branch <c>b</c>.</summary>
    private static Sql Checks =>
        $"""
            dues_request r join member m on m.id = r.member
                join credential c on c.member = r.member and c.must_change = 0
                join node n on n.id = m.node join node b on b.id = case when n.kind = 'Group' then n.parent else n.id end
            """;

    private static Sql IsWaiting => $"r.is_reset = 1 and r.state = 'Pending' and r.witness is null";

    /// <summary>Officers see their own branch's accounts at once. Everybody else sees those whose holders have asked.</summary>
    public async Task<OwnerCheck[]> For(Actor reader)
    {
        var rows = await database.Query<Row>(
            $"""
            select r.id, r.member, m.name, r.note, case when {MayConfirm($"w")} then 1 else 0 end as may_confirm,
                case when r.witness is null then 0 else 1 end as is_confirmed
            from {Checks} join member w on w.id = {reader.Member}
            where r.is_reset = 1 and r.state in ('Pending', 'Granted') and r.member <> w.id and (
                {IsConfirmedBy(reader.Member)}
                or ({IsWaiting} and {IsNear($"w")} and (r.note <> '' or exists (
                    select 1 from office o where o.member = w.id and o.node = b.id and {IsRunning}))))
            order by r.at limit {MaxListed}
            """
        );
        var withheld = await names.Withheld(
            new ListReader(reader),
            rows.Where(static it => it.Note == "").Select(static it => it.Member)
        );
        return
        [
            .. from it in rows
            where !withheld.Contains(it.Member)
            select new OwnerCheck(it.Id, it.Member, it.Name, it.MayConfirm, it.IsConfirmed),
        ];
    }

    /// <summary>The people who have signed in and could confirm this member now.</summary>
    public Task<IReadOnlyList<string>> Confirmers(string member) =>
        PeopleNear(member, $"{IsWaiting} and {MayConfirm($"w")}");

    /// <summary>The holder of an account has used its code. If that was a reset, the open pages around them show it.</summary>
    public async Task Announce(string member) => (await Notify(member)).SendNotices(grains);

    public Task<Refusal?> Confirm(Actor actor, string id, ConfirmOwner request) =>
        commands.Run(actor.Member, request.RequestId, $"owner-check {id}", async now =>
        {
            if (
                Array.Find(await For(actor), it => it.Id == id) is not { } check
                || await organisation.Actor(check.Member, default) is not { } owner
            )
            {
                return CommonRefusals.NotFound;
            }

            if (request.Confirmed is not { } isConfirmed)
            {
                return CommonRefusals.Invalid;
            }

            if (isConfirmed == check.IsConfirmed)
            {
                return new Changes();
            }

            if (isConfirmed && !check.MayConfirm)
            {
                return AccountRefusals.OtherWitness;
            }

            DateTimeOffset? witnessedAt = isConfirmed ? now : null;
            var decidedAt = isConfirmed && await MayEndLock(actor, owner) ? witnessedAt : null;
            return new Changes()
                .Must(
                    $"""
                    update dues_request set witness = {(
                        isConfirmed ? actor.Member : null
                    )}, witnessed_at = {witnessedAt},
                        state = {(decidedAt is null ? "Pending" : "Granted")}, decided_at = {decidedAt}
                    where id = {id} and state in ('Pending', 'Granted')
                        and coalesce(witness, '') = {(isConfirmed ? "" : actor.Member)}
                    """
                )
                .Audit(isConfirmed ? AccountActions.ConfirmOwner : AccountActions.UnconfirmOwner, owner.Member)
                .Push(owner.Member, NoticeKinds.Me, owner.Member)
                .Then(await Notify(owner.Member))
                .NotifyWorklist(owner.Branch.Id);
        });

    /// <summary>Tells everybody whose list may hold this member's account, the code's issuer included.</summary>
    public async Task<Changes> Notify(string member) =>
        new Changes().NotifyEach([
            .. from reader in await PeopleNear(member, $"r.is_reset = 1 and (r.state = 'Pending' or {CanBeUndone})")
            select new MemberNotice(reader, new Notice(Notice, member)),
        ]);

    /// <summary>Those <c>w</c> who have signed in, of the member's branch and the officers above it.</summary>
    private Task<IReadOnlyList<string>> PeopleNear(string member, Sql condition)
    {
        // The subquery looks the branch up itself. If it used the outer row, PostgreSQL would run it once for every member.
        Sql branch = $"""
            member own join node home on home.id = own.node and own.id = {member}
                join node b on b.id = case when home.kind = 'Group' then home.parent else home.id end
            """;
        return database.Query<string>(
            $"""
            select distinct w.id from {Checks} cross join member w
            where r.member = {member} and w.id in (
                select p.id from {branch} cross join node part cross join member p where {IsPartOfBranch} and p.node = part.id
                union select o.member from {branch} cross join office o join node a on a.id = o.node where {IsAbove})
                and {SignedIn.Ever($"w.id")} and {condition}
            """
        );
    }

    private async Task<bool> MayEndLock(Actor actor, Actor owner) =>
        actor.TrustedOffices.Any(it =>
            it.Role is Role.Secretary or Role.Deputy or Role.Finance
            && owner.Path.StartsWith(it.Path, StringComparison.Ordinal)
        ) && !await IdentityLock.IsOn(database, actor.Member);

    private Sql IsRunning => $"o.ended_at is null and (o.until is null or o.until > {clock.Now()})";

    private Sql IsAbove => $"{IsRunning} and substr(b.path, 1, length(a.path)) = a.path";

    private static Sql IsPartOfBranch => $"(part.id = b.id or (part.parent = b.id and part.kind = 'Group'))";

    private static Sql PartsOfBranch => $"select part.id from node part where {IsPartOfBranch}";

    private Sql CanBeUndone => $"r.witnessed_at > {clock.Now() - UndoWithin}";

    private Sql IsConfirmedBy(string member) =>
        $"""
            (r.witness = {member} and {CanBeUndone}
                and not exists (select 1 from dues_request later
                    where later.member = r.member and later.kind = 'Identity' and later.at > r.at))
            """;

    private Sql IsNear(Sql person) =>
        $"""
            ({person}.node in ({PartsOfBranch})
                or exists (select 1 from office o join node a on a.id = o.node where o.member = {person}.id and {IsAbove}))
            """;

    // The issuer could also be behind an account that they opened lately. It counts only in a branch that has no other.
    private static Sql MayConfirm(Sql person) =>
        $"""
            ({IsOtherMember(person)} and (not {IsNewFromIssuer(person)} or not exists (
                select 1 from member other where other.node in ({PartsOfBranch})
                    and {IsOtherMember($"other")} and not {IsNewFromIssuer($"other")} and {SignedIn.Ever(
                $"other.id"
            )})))
            """;

    private static Sql IsOtherMember(Sql person) =>
        $"""
            {person}.id not in (r.member, coalesce(r.barred, ''), coalesce(r.issued_by, ''))
            and {person}.category in ('Full', 'Probationary', 'Disciplined')
            and not {IdentityLock.AwaitsConfirmation($"{person}.id")}
            """;

    private static Sql IsNewFromIssuer(Sql person) =>
        $"""
            exists (select 1 from dues_request opened where opened.member = {person}.id and opened.kind = 'Identity'
                and opened.state = 'Pending' and opened.witness is null and opened.barred = r.barred
                and opened.at > r.at - {(long)AccountLimits.FirstCodeLife.TotalMilliseconds})
            """;

    [method: ExplicitConstructor]
    private sealed record Row(string Id, string Member, string Name, string Note, bool MayConfirm, bool IsConfirmed);
}
