namespace Platform.Organisation;

/// <summary>
/// The tree while a roster is read: what exists, what the roster adds. One root, as a hub serves one tenant.
/// </summary>
internal sealed class RosterTree
{
    private readonly Dictionary<(string Parent, string Name), RosterNode> _byPlace = [];
    private readonly Dictionary<string, RosterNode> _byId = new(StringComparer.Ordinal);
    private readonly Dictionary<string, int> _added = new(StringComparer.Ordinal);
    private readonly Func<string> _mint;
    private readonly HashSet<string> _declared = [];

    /// <summary>Ids by <see cref="RosterPath.Likeness"/>; made when a name is first looked for.</summary>
    private Dictionary<string, List<string>>? _byLikeness;

    /// <summary>Made when children are first asked for.</summary>
    private ILookup<string?, RosterNode>? _byParent;

    public RosterTree(IReadOnlyList<NodeRow> existing, Func<string> mint)
    {
        _mint = mint;
        foreach (var row in existing)
        {
            Enter(new RosterNode(row.Id, row.Parent, row.Kind, row.Name, row.Path));
        }
    }

    public RosterNode? Root { get; private set; }

    /// <summary>New nodes, parents first.</summary>
    public List<RosterNode> Added { get; } = [];

    public RosterNode? this[string? id] => _byId.GetValueOrDefault(id ?? "");

    /// <summary>The node at these levels from the root, if it exists or was added.</summary>
    public RosterNode? Known(IEnumerable<RosterLevel> levels)
    {
        RosterNode? node = null;
        return levels.All(level => (node = Child(node, level.Name)) is not null) ? node : null;
    }

    /// <summary>The nodes of that name; where there is none, those of which it is another spelling.</summary>
    public List<RosterNode> Named(string name)
    {
        _byLikeness ??= _byId
            .Values.GroupBy(static it => RosterPath.Likeness(it.Name))
            .ToDictionary(static it => it.Key, static it => it.Select(static node => node.Id).ToList());
        List<RosterNode> alike =
        [
            .. _byLikeness.GetValueOrDefault(RosterPath.Likeness(name), []).Select(id => _byId[id]),
        ];
        return alike.FindAll(it => Key(it.Name) == Key(name)) is { Count: > 0 } same ? same : alike;
    }

    /// <summary>Those right below a node. Nodes that are added after the first call are not among them.</summary>
    public IEnumerable<RosterNode> Children(RosterNode node) =>
        (_byParent ??= _byId.Values.ToLookup(static it => it.Parent))[node.Id];

    /// <summary>From the root down to the node.</summary>
    public RosterNode[] Lineage(RosterNode node) =>
        [.. node.Path.Split('/', StringSplitOptions.RemoveEmptyEntries).Select(id => _byId[id])];

    public string PathOf(RosterNode node) => string.Join('/', Lineage(node).Select(static it => it.Name));

    /// <summary>Replaces an added node by one that says more about it.</summary>
    public void Put(RosterNode node) => Enter(Added[_added[node.Id]] = node);

    public bool IsAdded(RosterNode node) => _added.ContainsKey(node.Id);

    /// <summary>The added node of that id; null where it was there before.</summary>
    public RosterNode? AddedOf(string id) => _added.TryGetValue(id, out var at) ? Added[at] : null;

    /// <summary>
    /// Finds or adds every node of a path and answers them from the root down; null where the path has problems,
    /// which are added to <paramref name="problems"/>.
    /// </summary>
    /// <param name="kind">Kind of the last node where the file says it; it counts before what the name tells.</param>
    public RosterNode[]? Find(RosterLevel[] levels, int line, List<TableProblem> problems, NodeKind? kind = null)
    {
        if (levels.Length > RosterPath.MaxDepth || levels.Any(level => level.Name.Length == 0))
        {
            problems.Add(RosterProblem.PathShape(line));
            return null;
        }
        if (kind is not null)
        {
            levels[^1] = levels[^1] with { Kind = kind };
        }
        if (Judge(levels, line) is { } problem)
        {
            problems.Add(problem);
            return null;
        }
        var lineage = new RosterNode[levels.Length];
        for (var level = 0; level < levels.Length; level++)
        {
            lineage[level] = Take(level == 0 ? null : lineage[level - 1], levels[level]);
        }
        if (kind is not null)
        {
            _declared.Add(lineage[^1].Id);
        }
        return lineage;
    }

    // Nothing is added while any level is wrong: a half-built path would hide the next line's conflict.
    private TableProblem? Judge(RosterLevel[] levels, int line)
    {
        RosterNode? parent = null;
        NodeKind? above = null;
        var known = true;
        for (var level = 0; level < levels.Length; level++)
        {
            var (name, kind) = levels[level];
            var there = known ? Child(parent, name) : null;
            if (level == 0 && there is null && Root is not null)
            {
                return RosterProblem.PathRoot(line);
            }
            if (name.EnumerateRunes().Count() > RosterPath.MaxName)
            {
                return RosterProblem.TooLong(line, RosterColumn.Path, RosterPath.MaxName);
            }
            if ((kind ?? there?.Kind) is not { } certain)
            {
                return RosterProblem.PathKind(line, level + 1);
            }
            // A name that tells another kind than a sheet of organisations says is just a name.
            if (there is not null && there.Kind != certain && !_declared.Contains(there.Id))
            {
                return RosterProblem.PathConflict(line, level + 1);
            }
            if (there is null && !RosterPath.MayStand(certain, above))
            {
                return RosterProblem.PathOrder(line, level + 1);
            }
            (parent, above, known) = (there, there?.Kind ?? certain, there is not null);
        }
        return null;
    }

    private RosterNode Take(RosterNode? parent, RosterLevel level)
    {
        if (Child(parent, level.Name) is { } there)
        {
            return there;
        }
        var id = _mint();
        var node = new RosterNode(id, parent?.Id, level.Kind!.Value, level.Name, $"{parent?.Path ?? "/"}{id}/");
        Enter(node);
        _added[id] = Added.Count;
        Added.Add(node);
        if (_byLikeness is not null && RosterPath.Likeness(node.Name) is var likeness)
        {
            _byLikeness[likeness] = [.. _byLikeness.GetValueOrDefault(likeness, []), id];
        }
        return node;
    }

    private RosterNode? Child(RosterNode? parent, string name) =>
        _byPlace.GetValueOrDefault((parent?.Id ?? "", Key(name)));

    private void Enter(RosterNode node)
    {
        _byPlace[(node.Parent ?? "", Key(node.Name))] = _byId[node.Id] = node;
        Root = node.Parent is null ? node : Root;
    }

    // Full-width brackets and stray spaces make no other organisation.
    private static string Key(string name) => TableText.Squeeze(RosterPath.AsLevel(name));
}
