namespace Platform.Organisation;

/// <summary>A claim as an officer sees it: what was typed, and what the roster says to it.</summary>
/// <param name="Branch">Of the person whom it means.</param>
public sealed record ClaimLine(
    string Id,
    string Name,
    string Phone,
    string Digits,
    DateTimeOffset At,
    ClaimVerdict Verdict,
    string? Branch
);

/// <summary>Confirms claims, or turns them down: all of them or none.</summary>
public sealed record DecideClaims(string? RequestId, string[]? Claims, bool? Confirm);

/// <summary>
/// The officers' side of claims. They are compared with the roster whenever they are read or decided.
/// </summary>
public sealed class ClaimService(CommandRunner commands, HubDatabase database, NameRule names, InvitationNews news)
    : IFeature,
        IWorklistSource
{
    public const int AtOnce = 200;

    /// <summary>What waits for an officer who keeps the files of the node at this path, the oldest first.</summary>
    public async Task<ClaimLine[]> Waiting(Actor actor, string path, DateTimeOffset now) =>
        [
            .. (await Judged(actor, path, now)).Select(static it => new ClaimLine(
                it.Claim.Id,
                it.Claim.Name,
                it.Claim.Phone,
                it.Claim.Digits,
                it.Claim.At,
                it.Verdict,
                it.Person?.Branch
            )),
        ];

    /// <param name="node">One whose files the officer keeps.</param>
    public Task<Refusal?> Decide(Actor actor, NodeRow node, DecideClaims request) =>
        commands.Run(actor.Member, request.RequestId, $"claims {node.Id}", async now =>
        {
            if (request is not { Claims.Length: > 0 and <= AtOnce, Confirm: { } confirm })
            {
                return CommonRefusals.Invalid;
            }

            var chosen = (await Judged(actor, node.Path, now)).FindAll(it => request.Claims.Contains(it.Claim.Id));
            return
                chosen.Count < request.Claims.Distinct().Count()
                || (confirm && !chosen.TrueForAll(static it => it.MayBeConfirmed))
                ? InvitationRefusals.Claim
                : chosen.Aggregate(await news.Around(node.Path), (all, it) =>
                    all.Then(confirm ? Confirm(actor, it, now) : Refuse(node, it))
                );
        });

    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        await OfficerScope.Read<WorkItem>(OfficerScope.PathsOf(officer), async path =>
            [
                .. (await Judged(officer, path, now)).Select(it => new WorkItem(
                    WorkItemKind.Claim,
                    it.Claim.Id,
                    it.Claim.Name,
                    it.Claim.At,
                    null
                )
                {
                    To = $"/org/invite?node={NodePaths.Upwards(path)[0]}",
                }),
            ]
        );

    private static Changes Confirm(Actor actor, JudgedClaim it, DateTimeOffset now)
    {
        var (claim, member) = (it.Claim, it.Person!.Id);
        return new Changes()
            .Must(
                $"""
                update account_claim set state = 'Confirmed', member = {member}
                where id = {claim.Id} and state = 'Waiting' and not {HasPost($"{member}", now)}
                    and not {IsReserved($"{member}")}
                """
            )
            .Then(Joining.Open(member, claim.Hash, actor.Member, now, isClaim: true))
            // Without a phone on the roster they could not sign in a second time: they do not know their number.
            .May(
                $"""
                update member set phone = {claim.Phone}, phone_by = {actor.Member}, phone_at = {now}
                where id = {member} and coalesce(phone, '') = '' and not exists (select 1 from member o
                    where o.phone = {claim.Phone})
                """
            )
            .Audit(InvitationActions.Confirm, member);
    }

    private static Changes Refuse(NodeRow node, JudgedClaim it) =>
        new Changes()
            .Must(
                $"""
                update account_claim set state = 'Refused', name = '', phone = '', hash = '' where id = {it.Claim.Id}
                    and state = 'Waiting'
                """
            )
            .Audit(InvitationActions.Refuse, node.Id);

    private static Sql HasPost(Sql member, DateTimeOffset now) =>
        $"exists (select 1 from office o where o.member = {member} and o.ended_at is null and (o.until is null or o.until > {now}))";

    // An officer's code says that the account may have been in use, and that somebody has a way in already; so does a confirmed claim.
    private static Sql IsReserved(Sql member) =>
        $"exists (select 1 from credential c where c.member = {member} and (c.code_until is not null or c.locked_at is not null or c.claimed = 1))";

    // A member of the node may have scanned the code of any organisation on their line, so all of those are judged together.
    private async Task<List<JudgedClaim>> Judged(Actor actor, string path, DateTimeOffset now)
    {
        var claims = await database.Query<WaitingClaim>(
            $"""
            select c.id, n.path, c.name, c.phone, c.hash, c.digits, c.at,
                case when exists (select 1 from member m where m.phone = c.phone) then 1 else 0 end as is_phone_known
            from account_claim c join node n on n.id = c.node
            where c.state = 'Waiting' and c.until > {now}
                and (n.id in {NodePaths.Upwards(path)} or (n.path > {path} and n.path < {Paths.End(path)}))
            order by c.at, c.id
            """
        );
        if (claims.Count == 0)
        {
            return [];
        }

        var people = await Meant(claims, now);
        // Otherwise an officer could find out, by a claim of their own, about somebody who hides from them.
        var withheld = await names.Withheld(new ListReader(actor), people.Select(static it => it.Id));
        return ClaimRules
            .Judge(claims, people)
            .ConvertAll(it =>
                it.Person is not { } person || !withheld.Contains(person.Id)
                    ? it
                    : new JudgedClaim(it.Claim, null, ClaimVerdict.Unknown)
            )
            .FindAll(it => (it.Person?.Path ?? it.Claim.Path).StartsWith(path, StringComparison.Ordinal));
    }

    private Task<IReadOnlyList<Claimable>> Meant(IReadOnlyList<WaitingClaim> claims, DateTimeOffset now)
    {
        var top = claims.MinBy(static it => it.Path.Length)!.Path;
        top = claims.All(it => it.Path.StartsWith(top, StringComparison.Ordinal))
            ? top
            : $"/{NodePaths.Upwards(top)[^1]}/";
        string[] names = [.. claims.Select(static it => it.Name).Distinct()],
            phones = [.. claims.Select(static it => it.Phone).Distinct()];
        return database.Query<Claimable>(
            $"""
            select m.id, m.name, m.phone, n.path,
                {BranchOfGroup.PlaceName($"n")} as branch,
                case when {HasPost($"m.id", now)} then 1 else 0 end as has_post,
                case when {SignedIn.Ever($"m.id")} or {IsReserved($"m.id")} then 1 else 0 end as is_active
            from member m join node n on n.id = m.node
            where n.path >= {top} and n.path < {Paths.End(top)} and n.dissolved_at is null
                and (m.name in {names} or m.phone in {phones})
            """
        );
    }
}
