namespace Platform.Organisation;

/// <summary>
/// Whether full members of a node whose formal relation is elsewhere vote there (S0-35). Off where there is none. Each
/// decision is a version of its own; the last one holds, within its time.
/// </summary>
[method: ExplicitConstructor]
public sealed record VotePolicy(long Version, long Allowed, string Reason, DateTimeOffset Since, DateTimeOffset Until)
{
    public static readonly TimeSpan Longest = TimeSpan.FromDays(366);

    public bool HoldsAt(DateTimeOffset now) => Allowed != 0 && Since <= now && now < Until;
}

/// <summary>Turns votes for those whose relation is elsewhere on or off, by an officer above the node. Moments are Unix milliseconds.</summary>
/// <param name="Version">The last version the officer has seen; 0: none.</param>
public sealed record SetVotePolicy(
    string? RequestId,
    long Version,
    bool Allowed,
    [Text(200)] string? Reason,
    long Since,
    long Until
);

/// <summary>The policies of nodes. Rosters that are frozen already stay as they are.</summary>
public sealed class VotePolicyService(CommandRunner commands, HubDatabase database, IOrganisationStore organisation)
    : IFeature
{
    public Task<Refusal?> Set(Actor actor, string node, SetVotePolicy request) =>
        commands.Run(
            actor.Member,
            request.RequestId,
            $"{node}/vote-policy/{request.Version}/{request.Allowed}",
            async now =>
            {
                var (place, last, reason) = (
                    await organisation.Node(node, default),
                    await Latest(node, default),
                    PlainText.Clean(request.Reason ?? "")
                );
                if (Validate(actor, request, place, last?.Version ?? 0, now.ToUnixTimeMilliseconds()) is { } refusal)
                {
                    return refusal;
                }

                // Of two who decide at once the second finds the version taken.
                var version = request.Version + 1;
                return new Changes()
                    .Must(
                        $"""
                        insert into vote_policy (node, version, allowed, reason, since, until, decided_by, at)
                        values ({node}, {version}, {request.Allowed}, {reason}, {request.Since}, {request.Until}, {actor.Member},
                            {now})
                        """
                    )
                    .Audit(
                        request.Allowed ? VotePolicyActions.Allow : VotePolicyActions.End,
                        node,
                        $"version {version}"
                    )
                    .NotifyPage(node, NoticeKinds.Offices, node);
            }
        );

    /// <summary>The last version; null: the node never had one, which is off.</summary>
    public Task<VotePolicy?> Latest(string node, CancellationToken cancellation) => LatestOf($"{node}", cancellation);

    /// <summary>The same of a member's own branch.</summary>
    public Task<VotePolicy?> LatestAtHome(string member, CancellationToken cancellation) =>
        LatestOf(HomeOf(member), cancellation);

    private static Sql HomeOf(string member) =>
        $"(select {BranchOfGroup.IdOf($"m.node")} from member m where m.id = {member})";

    private Task<VotePolicy?> LatestOf(Sql node, CancellationToken cancellation) =>
        database.First<VotePolicy>(
            $"select version, allowed, reason, since, until from vote_policy where node = {node} order by version desc limit 1",
            cancellation
        );

    private static Refusal? Validate(Actor actor, SetVotePolicy request, NodeRow? node, long version, long now) =>
        node is null || !node.Path.StartsWith("/b-", StringComparison.Ordinal) ? CommonRefusals.NotFound
        : DataRights.AuthorizeVotes(actor, node.Kind, node.Path) is { } notYours
            ? Rights.Belongs(actor, node.Path) || Rights.IsOfficerOf(actor, node.Path) ? notYours
                : CommonRefusals.NotFound
        : Texts.Required(() => request.Reason) is null ? OfficeRefusals.VotePolicyReason
        : !Moments.Is(request.Since)
        || !Moments.Is(request.Until)
        || (
            request.Allowed
            && (
                request.Until <= now
                || request.Until <= request.Since
                || request.Until - request.Since > VotePolicy.Longest.TotalMilliseconds
            )
        )
            ? OfficeRefusals.VotePolicyTime
        : request.Version != version ? OfficeRefusals.VotePolicyVersion
        : null;
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
public static class VotePolicyActions
{
    public const string Allow = "vote-policy.allow";
    public const string Applied = "vote-policy.applied";
    public const string End = "vote-policy.end";
}
