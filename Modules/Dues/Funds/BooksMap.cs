using System.Text.Json;

namespace Modules.Dues;

/// <summary>
/// An organisation of the tree. A committee that has opened its books has a <paramref name="FirstMonth"/>.
/// </summary>
[method: ExplicitConstructor]
public sealed record BooksNode(
    string Id,
    string? Parent,
    NodeKind Kind,
    string Name,
    string Path,
    DateTimeOffset? DissolvedAt,
    string? Successor,
    DateOnly? FirstMonth,
    DateTimeOffset? OpenedAt
)
{
    /// <summary>
    /// A committee may, and so may an organisation that has none above it, such as a branch with a hub of its own.
    /// </summary>
    public bool MayKeepBooks => Kind == NodeKind.Committee || Parent is null;
}

/// <summary>
/// The tree as money sees it, with the policies and exchange rates. It never changes; a newer one replaces it.
/// </summary>
public sealed class BooksMap(
    (long Tree, long Settings) version,
    IReadOnlyList<BooksNode> nodes,
    IReadOnlyList<DuesPolicy> policies,
    IReadOnlyList<ExchangeRate> rates
)
{
    private readonly Dictionary<string, BooksNode> _nodes = nodes.ToDictionary(static it => it.Id);
    private readonly string[] _books =
    [
        .. nodes.Where(static it => it.FirstMonth is not null).Select(static it => it.Id),
    ];
    private readonly ILookup<string?, BooksNode> _children = nodes
        .Where(static it => it.DissolvedAt is null)
        .ToLookup(static it => it.Parent);

    public (long Tree, long Settings) Version => version;

    public IReadOnlyList<DuesPolicy> Policies => policies;

    public IReadOnlyList<ExchangeRate> Rates => rates;

    /// <summary>The first month of the oldest books.</summary>
    public DateOnly? FirstMonth { get; } = nodes.Min(static it => it.FirstMonth);

    public BooksNode? Find(string? id) => id is null ? null : _nodes.GetValueOrDefault(id);

    public string NameOf(string? id) => Find(id)?.Name ?? "";

    /// <summary>
    /// The branch that a roster's money belongs to today: a group's is its branch's, a merged branch's its successor's.
    /// </summary>
    public BooksNode? Branch(string? id) =>
        Find(id) switch
        {
            { Kind: NodeKind.Group } group => Branch(group.Parent),
            { DissolvedAt: not null } gone => Branch(gone.Successor ?? gone.Parent),
            var node => node,
        };

    /// <summary>The branch and everything above it, nearest first.</summary>
    public IEnumerable<BooksNode> Upwards(string? id)
    {
        for (var node = Branch(id); node is not null; node = Find(node.Parent))
        {
            yield return node;
        }
    }

    public IEnumerable<BooksNode> Children(string id) => _children[id];

    /// <summary>The node and everything below it, in tree order.</summary>
    public IEnumerable<BooksNode> Downwards(BooksNode node) => _children[node.Id].SelectMany(Downwards).Prepend(node);

    /// <summary>The nearest committee, or the top organisation where there is none.</summary>
    public BooksNode? Committee(string? id) => Upwards(id).FirstOrDefault(static it => it.MayKeepBooks);

    /// <summary>The nearest committee, if it has opened its books.</summary>
    public BooksNode? Books(string? id) => Committee(id) is { FirstMonth: not null } books ? books : null;

    /// <summary>The books of these organisations, and of committees that were merged into them.</summary>
    public string[] BooksKeptBy(string[] keepers) =>
        [.. _books.Where(it => Branch(it) is { } keeper && keepers.Contains(keeper.Id))];

    /// <summary>The committee, if it kept books and was then merged into another.</summary>
    public BooksNode? MergedBooks(string? id) =>
        Find(id) is { FirstMonth: not null, DissolvedAt: not null } books ? books : null;

    /// <summary>The books that carry on for these: their successor's after a merger, otherwise the same.</summary>
    public string HeirOf(string books) => Books(books)?.Id ?? books;

    /// <summary>The books one level up: a branch's own committee, or the committee above a committee.</summary>
    public BooksNode? Above(string? id) => Books(Branch(id)?.Parent);

    public DuesPolicy PolicyOf(DateOnly month) => policies.Last(it => it.Since <= month || it.Version == 0);
}

/// <summary>What one person may do with money.</summary>
/// <param name="staffed">The finance officers of each organisation.</param>
/// <param name="locked">See <see cref="IdentityLock"/>.</param>
public sealed class FundRights(Actor actor, BooksMap map, ILookup<string, string> staffed, bool locked)
{
    /// <summary>The person, without their posts while the account is locked.</summary>
    public Actor Actor => actor;

    public bool Locked => locked;

    /// <summary>The answer to a command that these rights do not allow.</summary>
    public Refusal Denied => locked ? DuesRefusals.Locked : CommonRefusals.NotFound;

    public BooksMap Map => map;

    /// <summary>Applies a rule on these rights through <see cref="Flows.Check"/>.</summary>
    public Refusal? Check(Flow flow, Func<FundRights, bool> rule) =>
        flow.Check(actor, it => rule(new FundRights(it, map, staffed, locked)) ? null : Denied);

    /// <summary>The organisations at which the person is finance officer, secretary or deputy.</summary>
    public IEnumerable<BooksNode> Desks =>
        actor
            .Offices.Select(it => map.Find(it.Node))
            .OfType<BooksNode>()
            .Where(it => HoldsPost(it.Id) || Leads(it.Id))
            .Distinct();

    /// <summary>
    /// A finance officer serves everything below them in their own books, and other books only where nobody nearer
    /// holds the post.
    /// </summary>
    public bool Serves(string? node) =>
        map.Upwards(node).FirstOrDefault(it => HoldsPost(it.Id)) is { } own
        && (
            map.Committee(own.Id) == map.Committee(node)
            || map.Upwards(node).FirstOrDefault(it => staffed.Contains(it.Id)) == own
        );

    /// <summary>Secretary or deputy of this very organisation.</summary>
    public bool Leads(string? node) => map.Branch(node) is { } branch && Rights.LeadsDesk(actor, branch.Id);

    /// <summary>Finance officer, secretary or deputy here or above.</summary>
    public bool Oversees(string? node) => map.Upwards(node).Any(it => HoldsPost(it.Id) || Leads(it.Id));

    /// <summary>Whether the receiver has a finance officer who is not also the sender's.</summary>
    public bool HasOtherFinance(string? receiver, string sender) => FinanceOf(receiver).Except(FinanceOf(sender)).Any();

    /// <summary>Known only to finance officers, and to the officers of an organisation that keeps books.</summary>
    public bool HasFinance(string node) => FinanceOf(node).Any();

    public string[] ServedBelow(BooksNode node) => [.. map.Downwards(node).Select(static it => it.Id).Where(Serves)];

    private IEnumerable<string> FinanceOf(string? node) =>
        staffed[map.Upwards(node).FirstOrDefault(it => staffed.Contains(it.Id))?.Id ?? ""];

    private bool HoldsPost(string node) =>
        Rights.IsPartyMember(actor.Category) && actor.Offices.Any(it => it.Role == Role.Finance && it.Node == node);
}

[method: ExplicitConstructor]
internal sealed record FundOfficer(string Member, string Node, Role Role);

/// <summary>
/// Keeps the current <see cref="BooksMap"/> and knows the officers. Each call checks the versions, so no process sees
/// an old tree.
/// </summary>
public sealed class BooksDirectory(HubDatabase database, TimeProvider clock) : IFeature
{
    /// <summary>The kind of notice that makes officers' pages read again.</summary>
    public const string Notice = "funds";

    private BooksMap? _map;

    private Sql Running =>
        $"o.ended_at is null and (o.until is null or o.until > {clock.Now()}) and m.category in ('Full', 'Probationary', 'Disciplined') and not {LeaverRows.IsPaused($"o.member")}";

    public async Task<BooksMap> Map()
    {
        var version = await database.First<(long, long)>(
            $"select t.version, r.settings from organisation_tree t, dues_run r"
        );
        return _map is { } known && known.Version == version
            ? known
            : _map = new BooksMap(
                version,
                await database.Query<BooksNode>(
                    $"""
                    select n.id, n.parent, n.kind, n.name, n.path, n.dissolved_at, s.successor, b.first_month,
                        b.opened_at
                    from node n left join books b on b.node = n.id left join node_successor s on s.node = n.id
                    where substr(n.path, 1, 3) = '/b-' order by n.name, n.id
                    """
                ),
                [
                    DuesPolicy.Regulation with
                    {
                        Yearly = await database.First<int>($"select yearly from dues_run") == 1,
                    },
                    .. (await database.Query<string>($"select body from dues_policy order by version")).Select(
                        static it => JsonSerializer.Deserialize<DuesPolicy>(it)!
                    ),
                ],
                await database.Query<ExchangeRate>(
                    $"select currency, month, millionths, at from dues_rate order by month desc, currency"
                )
            );
    }

    /// <summary>
    /// Every officer's right to dues and funds comes from here, so this is where a locked account loses them all.
    /// </summary>
    public async Task<FundRights> RightsOf(Actor actor)
    {
        var locked = actor.Offices.Length > 0 && await IdentityLock.IsOn(database, actor.Member);
        var map = await Map();
        // A large hub has thousands of finance officers, and a branch's secretary never needs to know them.
        var staffed = !actor.Offices.Any(it => it.Role == Role.Finance || map.Find(it.Node)?.FirstMonth is not null)
            ? []
            : await database.Query<FundOfficer>(
                $"select o.member, o.node, o.role from office o join member m on m.id = o.member where o.role = 'Finance' and {Running}"
            );
        return new(
            actor with
            {
                Offices = locked ? [] : actor.TrustedOffices,
            },
            map,
            staffed.ToLookup(static it => it.Node, static it => it.Member),
            locked
        );
    }

    /// <summary>Finance officers, secretaries and deputies from a branch upwards, nearest first.</summary>
    internal async Task<List<FundOfficer>> Officers(BooksMap map, string? node)
    {
        string[] line = [.. map.Upwards(node).Select(static it => it.Id)];
        var officers = await database.Query<FundOfficer>(
            $"""
            select o.member, o.node, o.role from office o join member m on m.id = o.member
            where o.node in {line} and o.role in ('Finance', 'Secretary', 'Deputy') and {Running}
            """
        );
        return [.. officers.OrderBy(it => Array.IndexOf(line, it.Node)).ThenBy(static it => it.Role)];
    }

    /// <summary>Updates the desks of these organisations and of the levels above.</summary>
    internal Task<Changes> NotifyDesks(BooksMap map, params IEnumerable<string?> nodes) => Notify(Notice, map, nodes);

    /// <summary>Payments come by the thousand, so they have a notice that only open pages of figures follow.</summary>
    internal Task<Changes> NotifyPaid(BooksMap map, IEnumerable<string> nodes) => Notify("paid", map, nodes);

    private async Task<Changes> Notify(string kind, BooksMap map, IEnumerable<string?> nodes)
    {
        var changes = new Changes();
        foreach (var node in nodes.OfType<string>().Distinct())
        {
            (await Officers(map, node)).ForEach(it => changes.Push(it.Member, kind, it.Node));
        }

        return changes;
    }
}
