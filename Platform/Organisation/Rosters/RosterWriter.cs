using System.Data.Common;
using System.Globalization;
using Platform.Storage.Audit;
using Platform.Storage.Journal;

namespace Platform.Organisation;

/// <summary>What an import has written so far.</summary>
/// <param name="Stage">
/// One of <c>nodes</c>, <c>members</c>, <c>credentials</c>, <c>offices</c>, <c>enterprises</c>, <c>done</c>.
/// </param>
/// <param name="Rows">Rows written, of <paramref name="Total"/>.</param>
public readonly record struct RosterProgress(string Stage, int Rows, int Total);

/// <summary>
/// Who imports, for the record. <paramref name="Command"/>: what makes a repeated import the same one.
/// </summary>
public sealed record RosterAct(string Actor, CommandWrite? Command = null)
{
    /// <summary>The hub itself: its operator at the command line, or the demo.</summary>
    public static RosterAct Hub { get; } = new("hub");

    public string? FileName { get; init; }

    /// <summary>What has to be committed with the import, or not at all.</summary>
    public IReadOnlyList<Sql> Alongside { get; init; } = [];
}

/// <summary>
/// Writes a checked roster in one transaction: all of it or nothing, with its line in the audit and a note of
/// <c>organisation_change</c> that tells readers of counts to count again. It raises the tree's version: whoever decides on
/// the tree before it decides anew, and a plan made before a change of the tree is held against the tree as it is.
/// On SQLite the hub's other writes wait meanwhile. Throws <see cref="RosterConflictException"/> where another process wrote
/// a colliding row since the check, or the tree changed in what the plan hangs on, and <see cref="DbException"/> where the
/// database is away.
/// </summary>
public sealed class RosterWriter(HubDatabase database, TimeProvider time) : IFeature
{
    /// <summary>Ids asked for at once.</summary>
    private const int Chunk = 500;

    private static readonly BulkTable Nodes = new(
        "node",
        "id, parent, sector_parent, kind, name, path, region, created_at"
    );
    private static readonly BulkTable Members = new(
        "member",
        "id, number, name, category, relation, phone, joined_on, node, created_at, staff_number, staff_by, staff_at, department, arrived_on, confirmed_on, came_later"
    )
    {
        MayRebuildIndexes = true,
    };
    private static readonly BulkTable Memberships = new("membership", "member, node, since")
    {
        MayRebuildIndexes = true,
    };
    private static readonly BulkTable Offices = new("office", "member, node, role, since, began_on");
    private static readonly BulkTable Credentials = new("credential", "member, hash, must_change, failures");
    private static readonly BulkTable Enterprises = new(
        "enterprise",
        "id, name, region, industry, staff, state, node, cover, registered_at, kind, large"
    );
    private static readonly BulkTable EnterpriseChanges = new(
        "enterprise_change",
        "enterprise, version, at, cause, actor, name, node"
    );
    private static readonly BulkTable Declared = new("enterprise_member", "id, enterprise, name, category, at");

    /// <summary>Imports the plan; the numbers in it count as issued from then on.</summary>
    public Task ImportAsync(
        RosterPlan plan,
        IProgress<RosterProgress>? progress = null,
        CancellationToken cancellation = default
    ) => ImportAsync(plan, RosterAct.Hub, progress, cancellation);

    /// <summary>Imports the plan as someone's act.</summary>
    public async Task ImportAsync(
        RosterPlan plan,
        RosterAct act,
        IProgress<RosterProgress>? progress = null,
        CancellationToken cancellation = default
    )
    {
        var now = time.GetUtcNow().Ms();
        // Ids are random. In their order, rows that are found by them alone are appended to an index instead of scattered over it.
        var credentials = plan
            .Members.Where(static it => it.CredentialHash is not null)
            .OrderBy(static it => it.Id, StringComparer.Ordinal)
            .ToList();
        var declared = plan
            .Enterprises.SelectMany(
                static one => one.Declared,
                static (one, member) => (Enterprise: one.Id, Member: member)
            )
            .ToList();
        var total =
            plan.Nodes.Count
            + plan.Members.Count
            + credentials.Count
            + plan.Offices.Count
            + plan.Enterprises.Count
            + declared.Count;
        var officer = act.Actor == RosterAct.Hub.Actor ? null : act.Actor;
        var cameLater = await WithEarlierRoster(plan, now.Moment(), cancellation);
        var written = 0;
        try
        {
            await database.WriteAsync(
                async (connection, transaction) =>
                {
                    async Task Write<T>(
                        string stage,
                        BulkTable table,
                        IReadOnlyCollection<T> items,
                        Func<T, object?[]> row
                    )
                    {
                        await database.Bulk.WriteAsync(connection, transaction, table, items.Select(row), cancellation);
                        written += stage == "" ? 0 : items.Count;
                        progress?.Report(new RosterProgress(stage == "" ? "members" : stage, written, total));
                    }

                    using var cache = database.WidenCache(connection);
                    if (database.Product == "sqlite")
                    {
                        // A parent on the sector's line may be written after those who hang on it.
                        await transaction.Execute($"pragma defer_foreign_keys = on");
                    }

                    await Write("nodes", Nodes, plan.Nodes, node =>
                        [
                            node.Id,
                            node.Parent,
                            node.Sector,
                            Names.Get(node.Kind),
                            node.Name,
                            node.Path,
                            node.Region,
                            now,
                        ]
                    );
                    await Write("members", Members, plan.Members, member =>
                        [
                            member.Id,
                            member.Number,
                            member.Name,
                            Names.Get(member.Category),
                            Names.Get(member.Relation),
                            member.Phone,
                            member.Joined?.Text(),
                            member.Node,
                            now,
                            member.StaffNumber,
                            member.StaffNumber is null ? null : officer,
                            member.StaffNumber is null ? null : now,
                            member.Department,
                            member.Arrived?.Text(),
                            member.Confirmed?.Text(),
                            cameLater.Contains(member.Node).Bit(),
                        ]
                    );
                    await Write(
                        "",
                        Memberships,
                        [.. plan.Members.OrderBy(static it => it.Id, StringComparer.Ordinal)],
                        member => [member.Id, member.Node, now]
                    );
                    await Write("credentials", Credentials, credentials, member =>
                        [member.Id, member.CredentialHash, member.MustChange.Bit(), 0L]
                    );
                    await KeptRows.WriteAsync(database, transaction, plan, cancellation);
                    string[] coded = officer is null ? [] : [.. credentials.Select(static member => member.Id)];
                    await IdentityLock.AfterNewCodes(database, transaction, coded, act.Actor, time.GetUtcNow());
                    await NumberMint.Raise(
                        transaction,
                        plan.Members.Concat(plan.Past.Leavers.Select(static it => it.Person))
                            .Select(static member => member.Number)
                    );
                    // On PostgreSQL everyone who changes relations waits from here to the commit, so what is long stands above.
                    // Offices and enterprises stand below: others write their keys in that order, too, and would wait in a circle.
                    await database.OrderAsync(connection, transaction, cancellation);
                    var version = await EnterAsync(plan, transaction, cancellation);
                    await RosterUpdates.WriteAsync(database, transaction, plan, act, now.Moment());
                    await Write("offices", Offices, plan.Offices, office =>
                        [office.Member, office.Node, Names.Get(office.Role), now, office.BeganOn?.Text()]
                    );
                    await Write("enterprises", Enterprises, plan.Enterprises, one =>
                        [
                            one.Id,
                            one.Name,
                            one.Region,
                            one.Industry,
                            (long)one.Staff,
                            "Active",
                            one.Node,
                            Names.Get(one.Cover),
                            now,
                            Names.Get(one.Kind),
                            one.Large ? 1L : 0L,
                        ]
                    );
                    await Write("enterprises", EnterpriseChanges, plan.Enterprises, one =>
                        [one.Id, version, now, "registered", act.Actor, one.Name, one.Node]
                    );
                    await Write("enterprises", Declared, declared, one =>
                        [Ids.New("d-"), one.Enterprise, one.Member.Name, Names.Get(one.Member.Category), now]
                    );
                    foreach (var statement in act.Alongside)
                    {
                        await transaction.Execute(statement);
                    }

                    await NoteAsync(plan, act, version, transaction, cancellation);
                    return written;
                },
                cancellation
            );
        }
        catch (Exception error) when (database.IsConflict(error))
        {
            throw new RosterConflictException(
                "The roster collides with what the database holds by now; nothing was written.",
                error
            );
        }

        progress?.Report(new RosterProgress("done", total, total));
    }

    /// <summary>The nodes whose new people are no part of a first roster. A new group goes by its branch.</summary>
    private async Task<HashSet<string>> WithEarlierRoster(
        RosterPlan plan,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var known = (
            await database.Query<string>(RosterAsItWas.HaveRoster([.. plan.Roots()], now), cancellation)
        ).ToHashSet();
        var groups = plan.Nodes.Where(it => it.Kind == NodeKind.Group && known.Contains(it.Parent!));
        return [.. known, .. groups.Select(static it => it.Id)];
    }

    /// <summary>
    /// Raises the version of the tree and answers it. Asked once relations are in order (see <see cref="HubDatabase.OrderAsync"/>),
    /// so nobody changes the tree between here and the commit.
    /// </summary>
    /// <exception cref="RosterConflictException">What the plan hangs on has ended or moved, or somebody founded what it founds.</exception>
    private async Task<long> EnterAsync(RosterPlan plan, DbTransaction transaction, CancellationToken cancellation)
    {
        var head = (await transaction.Query<long>($"select version from organisation_tree where id = 1"))[0];
        // The book was read at this version, and each change of the tree raises it: then everything is as it was.
        if (plan.Tree != head && !await FitsAsync(plan, transaction, cancellation))
        {
            throw new RosterConflictException(isTree: true);
        }

        await transaction.Execute($"update organisation_tree set version = version + 1 where id = 1");
        return head + 1;
    }

    private async Task<bool> FitsAsync(RosterPlan plan, DbTransaction transaction, CancellationToken cancellation)
    {
        // A hub serves one tree.
        if (
            plan.Tree is not null
            && plan.Nodes.FirstOrDefault(static node => node.Parent is null) is { } top
            && (
                await transaction.Query<string>(
                    $"""
                    select id from node
                    where parent is null and dissolved_at is null and kind not in ('Virtual', 'LifeGroup')
                        and id <> 'x-outside' and id <> {top.Id}
                    """
                )
            ).Count > 0
        )
        {
            return false;
        }

        var there = (
            await NodesAsync(plan.Roots(), static ids => $"id in {ids}", transaction, cancellation)
        ).ToDictionary(static node => node.Id, static node => node.Path, StringComparer.Ordinal);
        var own = plan.Nodes.Select(static node => node.Id).ToHashSet(StringComparer.Ordinal);
        var parents = plan.Nodes.Select(static node => node.Parent).OfType<string>().Where(there.ContainsKey);
        var taken = (await NodesAsync(parents, static ids => $"parent in {ids}", transaction, cancellation))
            .Where(node => !own.Contains(node.Id))
            .Select(static node => (node.Parent, node.Name))
            .ToHashSet();
        return plan.Roots().All(there.ContainsKey)
            && plan.Paths.All(root => there.GetValueOrDefault(root.Key) == root.Value)
            && plan.Nodes.All(node =>
                node.Parent is not { } parent
                || !there.TryGetValue(parent, out var path)
                || (node.Path == $"{path}{node.Id}/" && (plan.Tree is null || !taken.Contains((parent, node.Name))))
            );
    }

    private async Task<IReadOnlyList<NodeRow>> NodesAsync(
        IEnumerable<string> ids,
        Func<string[], Sql> which,
        DbTransaction transaction,
        CancellationToken cancellation
    )
    {
        var nodes = new List<NodeRow>();
        foreach (var some in ids.Distinct(StringComparer.Ordinal).Chunk(Chunk))
        {
            Sql sql = $"select id, parent, kind, name, path from node where {which(some)} and dissolved_at is null";
            var (text, values) = sql.Read();
            nodes.AddRange(
                await transaction.Connection!.QueryAsync<NodeRow>(
                    new CommandDefinition(database.Dialect(text), values, transaction, cancellationToken: cancellation)
                )
            );
        }

        return nodes;
    }

    private async Task NoteAsync(
        RosterPlan plan,
        RosterAct act,
        long version,
        DbTransaction transaction,
        CancellationToken cancellation
    )
    {
        if (await RootAsync(plan, transaction) is not { } root)
        {
            return;
        }

        if (act.Command is { } command)
        {
            await transaction.Execute(command.Insert);
        }

        var now = time.GetUtcNow();
        await ImportRecord.WriteAsync(database, transaction, plan, act, root, now, cancellation);
        var counts = string.Create(
            CultureInfo.InvariantCulture,
            $"nodes {plan.Nodes.Count}, members {plan.Members.Count}, posts {plan.Offices.Count}"
        );
        counts +=
            plan.Enterprises.Count == 0
                ? ""
                : string.Create(CultureInfo.InvariantCulture, $", enterprises {plan.Enterprises.Count}");
        counts +=
            plan.StaffNumbers == 0
                ? ""
                : string.Create(CultureInfo.InvariantCulture, $", staff numbers {plan.StaffNumbers}");
        counts +=
            plan.Updates.Count == 0
                ? ""
                : string.Create(CultureInfo.InvariantCulture, $", updated {plan.Updates.Count}");
        await transaction.Execute(
            $"""
            insert into organisation_change (at, kind, subject, version, cause, source, actor)
            values ({now}, 'Recount', {root}, {version}, 'import', {act.Command?.Id ?? ""}, {act.Actor})
            """
        );
        await AuditRows.AppendAsync(
            database,
            transaction.Connection!,
            transaction,
            [
                (new AuditWrite(now, act.Actor, ImportActions.Write, root, counts), root),
                .. Entries(plan, act.Actor, now),
            ],
            cancellation
        );
    }

    /// <summary>
    /// One for each organisation that got something, where its own officers find it, and one for each post, as an
    /// appointment has.
    /// </summary>
    private static IEnumerable<(AuditWrite Fact, string Place)> Entries(
        RosterPlan plan,
        string actor,
        DateTimeOffset now
    )
    {
        var homes = plan.Members.ToDictionary(
            static member => member.Id,
            static member => member.Node,
            StringComparer.Ordinal
        );
        var members = plan.Members.CountBy(static member => member.Node).ToDictionary(StringComparer.Ordinal);
        var enterprises = plan
            .Enterprises.CountBy(static enterprise => enterprise.Node)
            .ToDictionary(StringComparer.Ordinal);
        var founded = plan.Nodes.Select(static node => node.Id).ToHashSet(StringComparer.Ordinal);
        foreach (var node in founded.Concat(members.Keys).Concat(enterprises.Keys).Distinct(StringComparer.Ordinal))
        {
            var detail = string.Create(
                CultureInfo.InvariantCulture,
                $"nodes {(founded.Contains(node) ? 1 : 0)}, members {members.GetValueOrDefault(node)}, enterprises {enterprises.GetValueOrDefault(node)}"
            );
            yield return (new AuditWrite(now, actor, ImportActions.Branch, node, detail), node);
        }

        foreach (var (_, updated) in plan.Updates)
        {
            yield return (
                new AuditWrite(now, actor, ImportActions.Update, updated.Actor.Member, ""),
                updated.Actor.Node
            );
        }

        foreach (var office in plan.Offices)
        {
            yield return (
                new AuditWrite(now, actor, OfficeActions.Appoint, office.Member, $"{office.Node} {office.Role}"),
                homes.GetValueOrDefault(office.Member, office.Node)
            );
        }
    }

    /// <summary>The root of the tree that the plan adds to; null: it adds nothing.</summary>
    private static async Task<string?> RootAsync(RosterPlan plan, DbTransaction transaction)
    {
        var node = plan
            .Members.Select(static member => member.Node)
            .Concat(plan.Offices.Select(static office => office.Node))
            .Concat(plan.Past.Nodes)
            .Concat(plan.Enterprises.Select(static enterprise => enterprise.Node))
            .FirstOrDefault();
        node ??= plan.Updates.Select(static update => update.Now.Actor.Node).FirstOrDefault();
        var path =
            plan.Nodes.Count > 0 ? plan.Nodes[0].Path
            : await transaction.Query<string>($"select path from node where id = {node ?? ""}") is [var found, ..]
                ? found
            : null;
        return path?.Split('/', StringSplitOptions.RemoveEmptyEntries)[0];
    }
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
public static class ImportActions
{
    public const string Branch = "import.branch";
    public const string Update = "import.update";
    public const string Write = "import.write";
}
