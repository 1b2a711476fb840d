using System.Text.Json.Serialization;

namespace Platform.Organisation;

/// <summary>An import of the last 30 days.</summary>
/// <param name="By">Empty for the command line and the set-up.</param>
[method: ExplicitConstructor]
public sealed record RecentImport(
    string Id,
    [property: JsonIgnore] string Node,
    [property: JsonIgnore] string Path,
    string By,
    DateTimeOffset At,
    int Added,
    int Updated,
    int Enterprises,
    DateTimeOffset? UndoneAt
)
{
    /// <summary>Absent where the upload named none.</summary>
    public string? FileName { get; init; }
}

/// <summary>Why somebody whom an import added does not simply go with it.</summary>
public enum StayReason
{
    /// <summary>They have signed in, attended or paid.</summary>
    TookPart,

    /// <summary>Their record has been changed since.</summary>
    Changed,

    /// <summary>Removing them takes somebody's confirmation.</summary>
    NeedsConfirmation,

    /// <summary>A later import lists them too.</summary>
    ListedAgain,
}

/// <summary>Somebody whom an import added.</summary>
/// <param name="Stays">Absent for those who go with it.</param>
public sealed record ImportedPerson(
    string Member,
    [property: NameOf("Member", At = "Path", KeepsId = true)] string Name,
    [property: JsonIgnore] string Path,
    StayReason? Stays
)
{
    public NamesakeHint? Namesake { get; init; }
}

/// <summary>A value that an import changed.</summary>
/// <param name="GoesBack">Undoing the import restores the earlier one.</param>
public sealed record ImportedValue(
    [property: JsonIgnore] string Member,
    [property: NameOf("Member", At = "Path")] string Name,
    [property: JsonIgnore] string Path,
    RosterChangeKind Kind,
    bool GoesBack
)
{
    public NamesakeHint? Namesake { get; init; }
}

/// <summary>What undoing an import would do. The import's enterprises stay, and so does an organisation that is not empty then.</summary>
/// <param name="Reverted">Values that go back to what they were.</param>
/// <param name="Surviving">Values that stay, because they were changed again or the officer cannot change them alone.</param>
/// <param name="Posts">Posts that it gave to people who were there before, and that end.</param>
/// <param name="Nodes">Organisations that it founded.</param>
public sealed record ImportPreview(
    RecentImport Import,
    ImportedPerson[] People,
    int Reverted,
    int Surviving,
    int Posts,
    int Nodes
)
{
    /// <summary>The first hundred of the values that go back or stay.</summary>
    public ImportedValue[]? Values { get; init; }
}

/// <summary>Undoes an import within 30 days, as far as the officer could make each of the changes by hand.</summary>
public sealed class ImportUndo(
    CommandRunner commands,
    HubDatabase database,
    RosterEntries entries,
    RosterEffects effects,
    TreeService tree,
    TimeProvider clock
) : IFeature
{
    private const int MaxListed = 20;
    private const int MaxValues = 100;

    private static readonly TimeSpan Window = TimeSpan.FromDays(RosterUpdates.MistakeDays);

    /// <summary>Those that touched the node's line and that the officer may look at, the latest first.</summary>
    public async Task<RecentImport[]> Recent(Actor actor, NodeRow node)
    {
        var imports = await Imports(
            $"""
            i.at > {clock.Now() - Window} and (i.node in {NodePaths.Upwards(node.Path)}
                or (n.path >= {node.Path} and n.path < {Paths.End(node.Path)}))
            order by i.at desc, i.id limit {MaxListed}
            """
        );
        return [.. imports.Where(it => DataRights.AuthorizeRolls(actor, it.Path) is null)];
    }

    public async Task<(Refusal? Refusal, ImportPreview? Preview)> Preview(Actor actor, string id)
    {
        var (refusal, plan) = await PlanFor(actor, id, clock.Now());
        return (refusal, plan?.Preview);
    }

    public async Task<CommandOutcome> Undo(Actor actor, string id, UndoImport request)
    {
        var outcome = await commands.RunFor(actor.Member, request.RequestId, $"undo {id}", async now =>
        {
            var (refusal, plan) = await PlanFor(actor, id, now);
            return plan is null ? refusal! : await Write(new RosterDraft(actor, now), plan, [.. request.Remove ?? []]);
        });
        // The tree decides about each organisation, and refuses one that still holds something.
        foreach (var node in outcome.Refusal is null ? await Founded(id) : [])
        {
            await tree.Dissolve(actor, node, new DissolveNode(Ids.New("r-"), null));
        }

        return outcome;
    }

    private async Task<Changes> Write(RosterDraft draft, Plan plan, HashSet<string> chosen)
    {
        var (import, actor, now) = (plan.Preview.Import, draft.Actor, draft.Now);
        draft
            .Changes.Must($"update roster_import set undone_at = {now} where id = {import.Id} and undone_at is null")
            .Audit(RollActions.UndoImport, import.Node)
            .NotifyPage(import.Node, RosterDraft.Notice, import.Node)
            .Then(RosterPast.Undo(import.Id, now));
        foreach (var change in plan.Reverted)
        {
            await effects.Undo(draft, change, plan.Entries[change.Member], "", action: null);
        }

        foreach (var post in plan.Posts)
        {
            draft.Add(
                OfficeService
                    .Change(OfficeActions.Dismiss, post.Node, post.Member, post.Role)
                    .May(
                        DepartureRows.EndPosts(
                            $"member = {post.Member} and node = {post.Node} and role = {post.Role}",
                            actor,
                            now
                        )
                    )
            );
        }

        var removals = plan
            .Preview.People.Where(it => it.Stays is null || chosen.Contains(it.Member))
            .Select(it => Removal(actor, plan.Entries[it.Member], now) with { Parent = import.Id });
        await effects.Apply(draft, draft.Record(removals), plan.Entries);
        return draft.Finish();
    }

    private async Task<(Refusal? Refusal, Plan? Plan)> PlanFor(Actor actor, string id, DateTimeOffset now)
    {
        if (
            await Imports($"i.id = {id}") is not [var import]
            || DataRights.AuthorizeRolls(actor, import.Path) is not null
        )
        {
            return (CommonRefusals.NotFound, null);
        }

        if (import.UndoneAt is not null || import.At <= now - Window)
        {
            return (RosterChangeRefusals.ImportOver, null);
        }

        if (import.Added + import.Updated > ImportRecord.MaxPeople)
        {
            return (RosterChangeRefusals.ImportLarge, null);
        }

        var added = (await database.Query<string>(TouchedRows.Keys(id, ImportRecord.Member))).ToHashSet();
        var updates = await database.Query<RosterChange>(
            $"select * from roster_change where parent = {id} and state = 'Done'"
        );
        var posts = (await RunningPosts(id)).Where(it => !added.Contains(it.Member) && MayEnd(actor, it)).ToArray();
        var people = await entries.Get(added.Concat(updates.Select(static it => it.Member)));
        var later = await database.Query<(string Member, RosterChangeState State, RosterChangeKind Kind)>(
            $"""
            select coalesce(other, member), state, kind from roster_change where state in ('Waiting', 'Done')
                and (member in ({TouchedRows.Keys(id, ImportRecord.Member)})
                    or other in ({TouchedRows.Keys(id, ImportRecord.Member)}))
            """
        );
        var changed = later.Select(static it => it.Member).ToHashSet();
        var listedAgain = (await ListedSince(import)).ToHashSet();
        // Somebody whose removal already waits needs no second one.
        added.ExceptWith(
            later
                .Where(static it => it is { State: RosterChangeState.Waiting, Kind: RosterChangeKind.Remove })
                .Select(static it => it.Member)
        );
        var reverted = new List<RosterChange>();
        foreach (var change in updates)
        {
            var entry = people[change.Member];
            var home = new NodeRow(entry.Person.Node, null, entry.Kind, "", entry.Path);
            if (
                (
                    RosterDecisions.AuthorizeUndo(actor, change, entry, home)
                    ?? await effects.AuthorizeUndo(actor, change, entry)
                )
                is null
            )
            {
                reverted.Add(change);
            }
        }

        ImportedPerson[] listed =
        [
            .. added
                .Select(it => people[it])
                .Where(it => RosterEntries.Keeps(actor, it))
                .Select(it => new ImportedPerson(it.Member, it.Person.Name, it.Path, Stays(it)))
                .OrderBy(static it => Pinyin.SortKey(it.Name), StringComparer.Ordinal)
                .ThenBy(static it => it.Member, StringComparer.Ordinal),
        ];
        var preview = new ImportPreview(
            import,
            listed,
            reverted.Count,
            updates.Count - reverted.Count,
            posts.Length,
            (await Founded(id)).Count
        )
        {
            Values =
            [
                .. updates
                    .OrderBy(reverted.ToHashSet().Contains)
                    .Take(MaxValues)
                    .Select(it => new ImportedValue(
                        it.Member,
                        people[it.Member].Person.Name,
                        people[it.Member].Path,
                        it.Kind,
                        reverted.Contains(it)
                    )),
            ],
        };
        return (null, new Plan(preview, people, reverted, posts));

        StayReason? Stays(RosterEntry it) =>
            it.TookPart ? StayReason.TookPart
            : changed.Contains(it.Member) ? StayReason.Changed
            : listedAgain.Contains(it.Member) ? StayReason.ListedAgain
            : Removal(actor, it, now).Needs != Confirmation.Nobody ? StayReason.NeedsConfirmation
            : null;
    }

    private static RosterChange Removal(Actor actor, RosterEntry entry, DateTimeOffset now)
    {
        var change = RosterChange.From(entry, RosterChangeKind.Remove, "", "", actor, now);
        return change with { Needs = RosterChangeRules.Needs(actor, change, entry) };
    }

    private static bool MayEnd(Actor actor, GivenPost post) =>
        post.Member != actor.Member && Rights.AuthorizeAppoint(actor, post.Role, post.Kind, post.Path) is null;

    private Task<IReadOnlyList<GivenPost>> RunningPosts(string import) =>
        database.Query<GivenPost>(
            $"""
            select o.member, o.node, o.role, n.kind, n.path from office o join node n on n.id = o.node
            where o.ended_at is null and o.appointed_by is null and o.election is null
                and o.member || '/' || o.node || '/' || o.role in ({TouchedRows.Keys(import, ImportRecord.Post)})
            """
        );

    private Task<IReadOnlyList<string>> ListedSince(RecentImport import) =>
        database.Query<string>(
            $"""
            select r.key from roster_import i join roster_change_row r on r.change = i.id
            where i.at >= {import.At} and i.undone_at is null and r.kind = {ImportRecord.ListedAgain}
            """
        );

    /// <summary>The lowest first.</summary>
    private Task<IReadOnlyList<string>> Founded(string import) =>
        database.Query<string>(
            $"""
            select id from node where id in ({TouchedRows.Keys(import, ImportRecord.Node)}) and dissolved_at is null
                and parent is not null order by path desc
            """
        );

    private Task<IReadOnlyList<RecentImport>> Imports(Sql which) =>
        database.Query<RecentImport>(
            $"""
            select i.id, i.node, n.path, coalesce(m.name, '') as "by", i.at, i.added, i.updated, i.enterprises, i.undone_at,
                i.file_name
            from roster_import i join node n on n.id = i.node left join member m on m.id = i.made_by where {which}
            """
        );

    [method: ExplicitConstructor]
    private sealed record GivenPost(string Member, string Node, Role Role, NodeKind Kind, string Path);

    private sealed record Plan(
        ImportPreview Preview,
        Dictionary<string, RosterEntry> Entries,
        List<RosterChange> Reverted,
        GivenPost[] Posts
    );
}
