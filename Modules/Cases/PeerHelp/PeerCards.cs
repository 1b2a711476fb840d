using System.Globalization;
using Platform.Storage.Queries;

namespace Modules.Cases;

/// <summary>
/// The cards of the secretaries who take part in 书记找书记, and the order in which one of them reads the others.
/// </summary>
internal sealed class PeerCards(CommandRunner commands, HubDatabase database, IOrganisationStore organisation)
    : IFeature,
        INodeEnds
{
    private const int MaxThings = 5;
    private const int ShownFrom = 5;

    /// <summary>The highest secretary's post that the member has in the tree.</summary>
    public static Office? PostOf(Actor actor) =>
        actor
            .TrustedOffices.Where(static it =>
                it.Role == Role.Secretary && it.Path.StartsWith("/b-", StringComparison.Ordinal)
            )
            .MinBy(static it => it.Path.Length);

    public Task<Refusal?> Set(Actor actor, SetPeerCard request) =>
        commands.Run(actor.Member, request.RequestId, "peer card", now => Task.FromResult<Changes>(
                PostOf(actor) is not { } post ? PeerRefusals.SecretaryOnly
                : request.Card is not { } card
                    ? new Changes().May($"delete from peer_card where member = {actor.Member}")
                : !Enum.IsDefined(card.Level)
                || (
                    Texts.Required(() => card.Industry),
                    Lines(Texts.Each(() => card.Offers)),
                    Lines(Texts.Each(() => card.Needs))
                )
                    is not
                    ({ } industry, { } offers, { } needs)
                    ? PeerRefusals.CardFields
                : new Changes().Must(
                    $"""
                    insert into peer_card (member, node, level, industry, offers, needs, at)
                        values ({actor.Member}, {post.Node}, {card.Level}, {industry}, {offers}, {needs}, {now})
                    on conflict (member) do update set node = excluded.node, level = excluded.level,
                        industry = excluded.industry, offers = excluded.offers, needs = excluded.needs, at = excluded.at
                    """
                )
            ));

    /// <summary>Null: the reader is no secretary.</summary>
    /// <param name="word">Only cards that have it somewhere.</param>
    public async Task<PeersView?> List(Actor actor, string? word, int skip, CancellationToken cancellation = default)
    {
        if (PostOf(actor) is not { } post)
        {
            return null;
        }

        var rows = await Read($"1 = 1", cancellation);
        var own = rows.FirstOrDefault(it => it.Member == actor.Member);
        var peers = own is null
            ? []
            : await Sorted(own, rows.Where(it => it != own && it.Has(Folded.Get(word ?? ""))), cancellation);
        var (joint, helpful) = await database.First<(long, long)>(
            $"select count(*), cast(coalesce(sum(helpful), 0) as bigint) from peer_outcome",
            cancellation
        );
        var level = (await organisation.Node(post.Node, cancellation))?.Kind switch
        {
            NodeKind.Branch or NodeKind.JointBranch => PeerLevel.Branch,
            NodeKind.GeneralBranch => PeerLevel.GeneralBranch,
            _ => PeerLevel.Committee,
        };
        return new PeersView(
            own?.Card,
            level,
            [.. peers.Skip(skip).Take(Paging.Default)],
            peers.Length - Paging.Default > skip
                ? (skip + Paging.Default).ToString(CultureInfo.InvariantCulture)
                : null,
            joint < ShownFrom ? null : joint,
            helpful < ShownFrom ? null : helpful
        );
    }

    /// <summary>The name of a secretary who takes part; null: they don't.</summary>
    internal async Task<string?> NameOf(string? member) =>
        await Read($"c.member = {member ?? ""}", default) is [var row] ? row.Name : null;

    void INodeEnds.Merges(Changes changes, string node, string into, TreeEvent change) =>
        changes.May($"update peer_card set node = {into} where node = {node}");

    private async Task<Peer[]> Sorted(Row own, IEnumerable<Row> others, CancellationToken cancellation)
    {
        // A unit may belong to a cluster on the formal line or on that of its sector.
        var cluster = (
            await database.Query<string>(
                $"""
                with recursive above (id) as (
                    select id from node where id = {own.Node} union select p.id from above
                        join node n on n.id = above.id join node p on p.id in (n.parent, n.sector_parent)),
                inside (id) as (
                    select n.id from above join node n on n.id = above.id where n.kind = {NodeKind.Cluster}
                    union select n.id from inside join node n on n.parent = inside.id or n.sector_parent = inside.id)
                select id from inside
                """,
                cancellation
            )
        ).ToHashSet();
        string[] offers = [.. own.Card.Offers.Select(Folded.Get)],
            needs = [.. own.Card.Needs.Select(Folded.Get)];
        return
        [
            .. others
                .Select(it => new Peer(
                    it.Member,
                    it.Name,
                    it.NodeName,
                    it.Card,
                    [.. Matching(it.Card.Offers, needs).Union(Matching(it.Card.Needs, offers))],
                    cluster.Contains(it.Node)
                ))
                .OrderByDescending(static it => it.Matches.Length > 0)
                .ThenByDescending(it => it.Card.Level == own.Level)
                .ThenByDescending(static it => it.InCluster)
                .ThenBy(static it => it.Name, StringComparer.Ordinal)
                .ThenBy(static it => it.Member, StringComparer.Ordinal),
        ];
    }

    /// <summary>People word things differently, so 物流 meets 冷链物流. A single character is too little for that.</summary>
    private static IEnumerable<string> Matching(string[] theirs, string[] own) =>
        theirs.Where(it =>
            Folded.Get(it) is { Length: > 0 } thing
            && own.Any(other =>
                thing == other
                || (
                    Math.Min(thing.Length, other.Length) > 1
                    && (
                        thing.Contains(other, StringComparison.Ordinal)
                        || other.Contains(thing, StringComparison.Ordinal)
                    )
                )
            )
        );

    private static string? Lines(string[]? things) =>
        things?.Distinct().ToArray() is { Length: <= MaxThings } all ? string.Join('\n', all) : null;

    private Task<IReadOnlyList<Row>> Read(Sql which, CancellationToken cancellation) =>
        database.Query<Row>(
            $"""
            select c.member, m.name, c.node, n.name as node_name, c.level, c.industry, c.offers, c.needs
                from peer_card c join member m on m.id = c.member join node n on n.id = c.node
            where {which} and exists (select 1 from office o where o.member = c.member and o.node = c.node
                and o.role = {Role.Secretary} and o.ended_at is null)
            """,
            cancellation
        );

    [method: ExplicitConstructor]
    private sealed record Row(
        string Member,
        string Name,
        string Node,
        string NodeName,
        PeerLevel Level,
        string Industry,
        string Offers,
        string Needs
    )
    {
        public PeerCard Card =>
            new(
                Level,
                Industry,
                Offers.Split('\n', StringSplitOptions.RemoveEmptyEntries),
                Needs.Split('\n', StringSplitOptions.RemoveEmptyEntries)
            );

        public bool Has(string word) =>
            word is ""
            || Folded.Get($"{Name} {NodeName} {Industry} {Offers} {Needs}").Contains(word, StringComparison.Ordinal);
    }
}
