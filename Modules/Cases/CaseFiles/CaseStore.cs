namespace Modules.Cases;

/// <summary>Reads cases into files, and says in statements what has changed in one.</summary>
public sealed class CaseStore(HubDatabase database, IEnumerable<ICaseKind> kinds, WorkingDays days)
    : IFeature,
        INodeEnds
{
    /// <summary>Open cases of one kind that a person can have filed.</summary>
    internal const int MaxOpen = 5;

    private readonly Dictionary<CaseKind, ICaseKind> _kinds = kinds.ToDictionary(static it => it.Kind);

    internal IEnumerable<ICaseKind> Kinds => _kinds.Values;

    internal ICaseKind this[CaseKind kind] => _kinds[kind];

    /// <summary>
    /// Those that the caller may see, in the order of the ids. The same is read whether a case is unknown or forbidden.
    /// </summary>
    /// <param name="threads">False for lists: without entries and answers, and not for taking steps.</param>
    public async Task<CaseFile[]> Read(
        CaseCaller caller,
        string[] ids,
        DateTimeOffset now,
        bool threads,
        CancellationToken cancellation
    )
    {
        // The row comes first: what is read after it is no older than the version that a commit relies on.
        var rows = (
            await database.Query<CaseRow>(
                $"""
                select id, kind, subject, filer, naming, node, above, officer, taken_at, state, ending, filed_at,
                    limit_count, limit_unit, accept_by, due_at, late_at,
                    asked_at, paused_days, answered_at, closes_at, closed_at, reopened, raised, version
                from case_file where id in {ids}
                """,
                cancellation
            )
        ).ToDictionary(static it => it.Id);
        var parties = (
            await database.Query<PartyRow>(
                $"""
                select file, side, role, name, member, secret, is_unnamed, due_at, settled_at, outcome from case_party
                    where file in {ids} order by file, side
                """,
                cancellation
            )
        ).ToLookup(static it => it.File, static it => it.Party);
        var entries = (
            !threads
                ? []
                : await database.Query<CaseEntry>(
                    $"""
                    select file, seq, at, step, word, side, author, author_name, readers, text from case_entry
                        where file in {ids} order by file, seq
                    """,
                    cancellation
                )
        ).ToLookup(static it => it.File);
        var answers = (
            !threads
                ? []
                : await database.Query<CaseAnswer>(
                    $"""
                    select file, version, at, outcome, findings, decision, rule, remedy, officer, officer_name,
                        node_name from case_answer where file in {ids} order by file, version
                    """,
                    cancellation
                )
        ).ToLookup(static it => it.File);
        var lines = await CaseLines.Read(
            database,
            caller,
            [.. rows.Values],
            rows.Values.SelectMany(static it => new[] { it.Node, it.Above ?? it.Node }),
            now,
            cancellation
        );
        List<CaseFile> files =
        [
            .. ids.Where(rows.ContainsKey)
                .Select(id => new CaseFile(
                    new StoredCase(rows[id], [.. parties[id]], [.. entries[id]], [.. answers[id]]),
                    lines,
                    this[rows[id].Kind].Terms,
                    days,
                    caller,
                    now
                ))
                .Where(static it => it.IsVisible),
        ];
        foreach (var own in files.FindAll(static it => it.Me?.Member is not null))
        {
            if (await this[own.Row.Kind].Hides(own))
            {
                files.Remove(own);
            }
        }

        foreach (var atDesk in files.Where(static it => it.Me is null))
        {
            atDesk.Withheld = await this[atDesk.Row.Kind].Withholds(atDesk);
        }

        return [.. files];
    }

    /// <summary>A case that is not stored yet, on its desk; null: there is none for it.</summary>
    internal async Task<CaseFile?> Draft(
        CaseCaller caller,
        NewCase filing,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var filer = filing
            .Parties.FirstOrDefault(it => it.Role == PartyRole.Owner && it.Member == caller.Actor?.Member)
            ?.Member
            ?? "";
        var lines = await CaseLines.Read(database, caller, [], [filing.Node], now, cancellation);
        var naming = string.Join(
            ' ',
            [
                Folded.Get(filing.Subject),
                Appellation.Naming(filing.Text),
                Folded.Get(filing.Names),
                .. lines.NamedByPost(filing.Names, filing.Node),
            ]
        );
        var row = new CaseRow(
            Ids.New(CaseRow.Prefix),
            filing.Kind,
            filing.Subject,
            filer,
            filing.BarsNobody ? "" : naming,
            filing.Node,
            Above: null,
            Officer: null,
            TakenAt: null,
            CaseState.Filed,
            Ending: null,
            now,
            filing.Limit.Count,
            filing.Limit.Unit,
            AcceptBy: null,
            DueAt: now,
            LateAt: null,
            AskedAt: null,
            PausedDays: 0,
            AnsweredAt: null,
            ClosesAt: null,
            ClosedAt: null,
            Reopened: false,
            Raised: false,
            Version: 0
        );
        var file = new CaseFile(new StoredCase(row, [], [], []), lines, this[filing.Kind].Terms, days, caller, now);
        Array.ForEach(filing.Parties, file.Join);
        if (!file.Seat(filing.Officer))
        {
            return null;
        }

        file.Begin(filing.Text, filing.Readers);
        return file;
    }

    internal static Sql CountOpen(CaseRow row) =>
        $"select count(*) from case_file where filer = {row.Filer} and filer <> '' and kind = {row.Kind} and closed_at is null";

    internal static Changes Write(CaseFile file)
    {
        var (row, stored) = (file.Row, file.Stored);
        var changes =
            row.Version > 0
                ? new Changes()
                : new Changes().Must(
                    $"""
                    insert into case_file (id, kind, subject, filer, naming, node, state, filed_at, limit_count,
                        limit_unit, due_at, paused_days, reopened, raised, version)
                    select {row.Id}, {row.Kind}, {row.Subject}, {row.Filer}, {row.Naming}, {row.Node}, {row.State},
                        {row.FiledAt}, {row.LimitCount}, {row.LimitUnit}, {row.DueAt}, 0, 0, 0, 0
                    where ({CountOpen(row)}) < {MaxOpen}
                    """
                );
        changes.Must(
            $"""
            update case_file set {Rest(file)} above = {row.Above}, late_at = {row.LateAt},
                wakes_at = {file.WakesAt}, version = version + 1
            where id = {row.Id} and version = {row.Version}
            """
        );
        foreach (var it in file.Parties.Except(stored.Parties))
        {
            changes.Must(
                $"""
                insert into case_party (file, side, role, name, member, secret, is_unnamed, due_at, settled_at, outcome)
                values ({row.Id}, {it.Side}, {it.Role}, {it.Name}, {it.Member}, {it.Secret}, {it.IsUnnamed}, {it.DueAt},
                    {it.SettledAt}, {it.Outcome})
                on conflict (file, side) do update set role = excluded.role, name = excluded.name,
                    member = excluded.member, secret = excluded.secret,
                    is_unnamed = excluded.is_unnamed, due_at = excluded.due_at, settled_at = excluded.settled_at,
                        outcome = excluded.outcome
                """
            );
        }

        foreach (var it in file.Entries.Skip(stored.Entries.Length))
        {
            changes.Must(
                $"""
                insert into case_entry (file, seq, at, step, word, side, author, author_name, readers, text)
                values ({row.Id}, {it.Seq}, {it.At}, {it.Step}, {it.Word}, {it.Side}, {it.Author}, {it.AuthorName},
                    {it.Readers}, {it.Text})
                """
            );
        }

        foreach (var it in file.Answers.Skip(stored.Answers.Length))
        {
            changes.Must(
                $"""
                insert into case_answer (file, version, at, outcome, findings, decision, rule, remedy, officer,
                    officer_name, node_name)
                values ({row.Id}, {it.Version}, {it.At}, {it.Outcome}, {it.Findings}, {it.Decision}, {it.Rule},
                    {it.Remedy}, {it.Officer}, {it.OfficerName}, {it.NodeName})
                """
            );
        }

        return changes;
    }

    void INodeEnds.Merges(Changes changes, string node, string into, TreeEvent change) =>
        HandOver(changes, node, $"{into}");

    void INodeEnds.Ends(Changes changes, string node, TreeEvent change) => HandOver(changes, node, Parent(node));

    /// <summary>
    /// Empty if the case is only escalated, as after an outage, because SQLite rewrites the index of every column that
    /// an update sets.
    /// </summary>
    private static Sql Rest(CaseFile file) =>
        file.Row is var row && row.Version > 0 && row == file.Stored.Row with { Above = row.Above, LateAt = row.LateAt }
            ? (Sql)$""
            : $"""
                naming = {row.Naming}, node = {row.Node}, officer = {row.Officer}, taken_at = {row.TakenAt}, state = {row.State}, ending = {row.Ending}, accept_by = {row.AcceptBy}, due_at = {row.DueAt},
                asked_at = {row.AskedAt}, paused_days = {row.PausedDays}, answered_at = {row.AnsweredAt}, closes_at = {row.ClosesAt}, closed_at = {row.ClosedAt},
                reopened = {row.Reopened}, raised = {row.Raised}, deadline = {file.Deadline},
                """;

    private static Sql Parent(string node) => $"(select coalesce(parent, id) from node where id = {node})";

    private static void HandOver(Changes changes, string node, Sql heir) =>
        changes
            .May($"update case_file set node = {heir}, version = version + 1 where node = {node}")
            .May($"update case_file set above = {heir}, version = version + 1 where above = {node}");
}
