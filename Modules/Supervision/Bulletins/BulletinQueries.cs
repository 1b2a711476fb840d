using System.Text.Json;
using Modules.Study;
using Platform.Storage.Queries;

namespace Modules.Supervision;

/// <summary>Bulletins as people read them, and the facts from which they are drafted.</summary>
internal sealed class BulletinQueries(
    HubDatabase database,
    Catalogue catalogue,
    DutyQueries duties,
    HubCalendar calendar,
    TimeProvider clock
) : IFeature, IBulletins
{
    /// <summary>What stands in place of a name without consent.</summary>
    public const string Somebody = "某同志";

    /// <summary>Members read these. The duties' figure is left out, because they see no late marks.</summary>
    private static readonly string[] Figures = ["attendance", "duesSettled"];

    private static Sql Lines =>
        $"select b.id, b.title, n.name as node_name, b.published_at as at from bulletin b join node n on n.id = b.node where b.withdrawn_at is null";

    /// <summary>Those who keep the files, and the publicity officer.</summary>
    public static bool MayWrite(Actor actor, string path) =>
        Rights.AuthorizePersonnel(actor, path) is null
        || actor.Offices.Any(it => it.Role == Role.Publicity && it.Path == path);

    public async Task<BulletinView?> Read(Actor actor, string id)
    {
        if (await Row(id) is not { } row)
        {
            return null;
        }

        var (names, writes) = (await Names(id), MayWrite(actor, row.Path));
        var mine = names.FirstOrDefault(it => it.Member == actor.Member);
        // Who is asked for their name may read what they are asked about.
        if (
            !writes
            && mine is null
            && !(
                row.PublishedAt is not null && (Rights.Belongs(actor, row.Path) || Rights.IsOfficerOf(actor, row.Path))
            )
        )
        {
            return null;
        }

        var facts = row.Facts is null ? await Facts(row) : JsonSerializer.Deserialize<BulletinFacts>(row.Facts)!;
        // A draft's facts may have gained a name since it was saved.
        var unasked =
            row.Facts is null && !writes
                ? (await Named(row.Path, Texts(row.Words, facts))).ExceptBy(
                    names.Select(static it => it.Member),
                    static it => it.Member
                )
                : [];
        string[] hidden =
            writes && row.PublishedAt is null
                ? []
                :
                [
                    .. names
                        .Concat(unasked)
                        .Where(it => it.Agreed != true && (it != mine || it.Agreed == false))
                        .Select(static it => it.Name)
                        .OrderByDescending(static it => it.Length),
                ];
        string Hide(string text) =>
            hidden.Aggregate(text, static (rest, name) =>
                rest.Replace($"{name}同志", Somebody, StringComparison.Ordinal)
                    .Replace(name, Somebody, StringComparison.OrdinalIgnoreCase)
            );
        return new BulletinView(
            id,
            row.Node,
            row.NodeName,
            row.Period,
            row.Title,
            Hide(row.Words),
            facts with
            {
                Decisions = [.. facts.Decisions.Select(Hide)],
                Results = [.. facts.Results.Select(Hide)],
            },
            row.Version,
            row.PublishedAt,
            writes,
            writes ? [.. names] : [],
            mine
        )
        {
            PostedAt = row.PostedAt,
            BeforeHub = Period.Parse(row.Period)!.Value.First < calendar.DateOf(row.NodeCreatedAt),
        };
    }

    /// <summary>With its drafts, for those who write them.</summary>
    public Task<BulletinList> OfNode(NodeRow node, int offset) =>
        Page($"(b.node = {node.Id} or b.merged_from = {node.Id})", offset);

    /// <summary>What the member's branch and the organisations above it have published.</summary>
    public Task<BulletinList> OfMember(Actor actor, int offset) =>
        Page($"b.node in {actor.Path.Split('/')} and b.published_at is not null", offset);

    public Task<IReadOnlyList<Naming>> Namings(string member) =>
        database.Query<Naming>(
            $"""
            select b.id, b.title, n.name as node_name, x.agreed, x.at from bulletin_name x
                join bulletin b on b.id = x.bulletin join node n on n.id = b.node
            where x.member = {member} and b.withdrawn_at is null order by x.at desc, b.id limit {Paging.Max}
            """
        );

    /// <summary>Those of <see cref="OfMember"/> that were published in these days.</summary>
    public Task<IReadOnlyList<BulletinLine>> Between(
        Actor actor,
        DateTimeOffset from,
        DateTimeOffset to,
        CancellationToken cancellation
    ) =>
        database.Query<BulletinLine>(
            $"{Lines} and b.node in {actor.Path.Split('/')} and b.published_at >= {from} and b.published_at < {to} order by b.published_at desc, b.id limit {Paging.Default}",
            cancellation
        );

    internal Task<BulletinRow?> Row(string id) =>
        database.First<BulletinRow>(
            $"""
            select b.id, b.node, n.name as node_name, n.path, b.period, b.title, b.words, b.facts, b.version,
                b.published_at, b.posted_at, n.created_at as node_created_at
            from bulletin b join node n on n.id = b.node where b.id = {id} and b.withdrawn_at is null
            """
        );

    internal Task<IReadOnlyList<BulletinName>> Names(string id) =>
        database.Query<BulletinName>(
            $"select member, name, agreed from bulletin_name where bulletin = {id} order by name, member"
        );

    internal static string Texts(string words, BulletinFacts facts) =>
        string.Join('\n', [words, .. facts.Decisions, .. facts.Results]);

    /// <summary>
    /// Everybody whose name stands in the text, among those who belong or belonged to the subtree or hold a post there
    /// or above it.
    /// </summary>
    internal async Task<BulletinName[]> Named(string path, string text)
    {
        Sql below = $"select id from node where path >= {path} and path < {Paths.End(path)}";
        var people = await database.Query<(string Member, string Name)>(
            $"""
            select id, name from member where id in (
                select member from membership where node in ({below}) union select member from office
                where node in ({below}) or node in {path.Split('/')})
            """
        );
        var beginnings = text.Zip(text.Skip(1), static (first, second) =>
                (char.ToUpperInvariant(first), char.ToUpperInvariant(second))
            )
            .ToHashSet();
        return
        [
            .. people
                .Where(it =>
                    it.Name is [var first, var second, ..]
                    && beginnings.Contains((char.ToUpperInvariant(first), char.ToUpperInvariant(second)))
                    && text.Contains(it.Name, StringComparison.OrdinalIgnoreCase)
                )
                .Select(static it => new BulletinName(it.Member, it.Name, null)),
        ];
    }

    internal async Task<BulletinFacts> Facts(BulletinRow row)
    {
        var period = Period.Parse(row.Period)!.Value;
        var (from, to) = (period.Begins(calendar), period.Ends(calendar));
        Sql below = $"select id from node where path >= {row.Path} and path < {Paths.End(row.Path)}";
        Sql signed =
            $"g.node_path >= {row.Path} and g.node_path < {Paths.End(row.Path)} and g.state = 'Signed' and g.opened_at >= {from} and g.opened_at < {to}";
        Sql accepted = $"accepted_at >= {from} and accepted_at < {to}";
        var figures = await catalogue.Count(
            [.. Figures.Select(catalogue.Find).OfType<Definition>()],
            new NodeRow(row.Node, null, default, row.NodeName, row.Path),
            period
        );
        return new BulletinFacts(
            clock.Now(),
            [.. await Held(row.Path, period, signed)],
            [.. figures.Select(static it => new BulletinFigure(it.Id, it.Numerator, it.Denominator, it.Tenths))],
            [
                .. await database.Query<string>(
                    $"""
                    select d.text from gathering g join published_decision d on d.gathering = g.id
                    where {signed} and g.node = {row.Node} and coalesce(d.passed, 1) = 1
                        order by g.opened_at, d.decision
                    """
                ),
            ],
            [
                .. await database.Query<string>(
                    $"select title from result where node = {row.Node} and state = 'Confirmed' and day >= {period.First} and day <= {period.Last} order by day, id"
                ),
            ],
            await database.First<int>(
                $"select count(*) from member where node in ({below}) and joined_on >= {period.First} and joined_on <= {period.Last} and category in ('Full', 'Probationary', 'Disciplined')"
            ),
            await database.First<int>(
                $"select coalesce(sum(members), 0) from transfer where target in ({below}) and coalesce(source, '') not in ({below}) and {accepted}"
            ),
            await database.First<int>(
                $"select coalesce(sum(members), 0) from transfer where source in ({below}) and coalesce(target, '') not in ({below}) and {accepted}"
            )
        );
    }

    /// <summary>The organisation's own gatherings and those of others that count for it, each also under the kinds whose duties it does.</summary>
    private Task<IReadOnlyList<HeldKind>> Held(string path, Period period, Sql signed)
    {
        Sql all =
            $"select g.id, g.type from gathering g where {signed} union select gathering, kind from met where kind <> 'Flash'";
        foreach (var (kind, duty) in Serving.Within)
        {
            Sql served =
                $"{all} union select gathering, {kind} from met where ' ' || duties || ' ' like {"% " + duty + " %"}";
            all = served;
        }

        return database.Query<HeldKind>(
            $"""
            with met as (
                select distinct h.gathering, h.kind, h.duties from node n cross join held h
                where n.path >= {path} and n.path < {Paths.End(path)} and h.node = n.id and {duties.HeldIn(period)}
                and h.signed = 1 and h.present > 0 and (h.valid = 1 or h.tallied = 1))
            select type, count(*) as count from ({all}) counted group by type order by type
            """
        );
    }

    private async Task<BulletinList> Page(Sql which, int offset)
    {
        var lines = await database.Query<BulletinLine>(
            $"{Lines} and {which} order by b.edited_at desc, b.id limit {Paging.Default + 1} offset {offset}"
        );
        return new BulletinList([.. lines.Take(Paging.Default)], lines.Count > Paging.Default);
    }
}
