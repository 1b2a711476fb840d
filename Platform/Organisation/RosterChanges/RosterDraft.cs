namespace Platform.Organisation;

/// <summary>
/// Collects the statements of one command on the roster: the changes themselves, the fields that they set, and whom to
/// tell. It follows each person's standing, so one command can change it twice.
/// </summary>
public sealed class RosterDraft(Actor actor, DateTimeOffset now)
{
    /// <summary>The kind of live notice.</summary>
    public const string Notice = "roster-change";

    /// <summary>The cause of a change of standing. A running meeting keeps the voters that it began with.</summary>
    public const string Cause = "roster";

    /// <summary>A larger change reaches devices when they next read.</summary>
    private const int MaxTold = 200;

    private readonly string _command = Ids.New("");
    private readonly Dictionary<string, Standing> _standings = [];
    private readonly List<RosterChange> _news = [];
    private readonly Dictionary<string, (string Joined, string Confirmed)> _days = [];

    public Changes Changes { get; private set; } = new();

    public Actor Actor => actor;

    public DateTimeOffset Now => now;

    public void Add(Changes more) => Changes = Changes.Refusal is null ? Changes.Then(more) : Changes;

    /// <param name="changes">All of one kind that come to hold with this command.</param>
    public RosterStep Step(RosterChange[] changes, DateTimeOffset since) => new(_command, changes, actor, since, now);

    /// <summary>Stores new changes, each as waiting or as done. Answers those that are done.</summary>
    public RosterChange[] Record(params IEnumerable<RosterChange> changes)
    {
        RosterChange[] rows =
        [
            .. changes.Select(it =>
                it.Needs == Confirmation.Nobody ? it with { State = RosterChangeState.Done, DecidedAt = now } : it
            ),
        ];
        _news.AddRange(rows);
        Changes.Insert(
            $"""
            roster_change (id, kind, state, needs, member, other, node, was, wanted, reason, day, parent, made_by, at,
                changed_at, decided_at, command, version)
            """,
            rows,
            it =>
                $"""
                    {it.Id}, {it.Kind}, {it.State}, {it.Needs}, {it.Member}, {it.Other}, {it.Node}, {it.Was}, {it.Wanted},
                    {it.Reason}, {it.Day}, {it.Parent}, {it.MadeBy}, {now}, {now}, {it.DecidedAt}, {_command}, {it.Version}
                    """
        );
        foreach (var it in rows.Where(static it => it.Parent is null))
        {
            Changes.Audit(RollActions.Change, it.Node, $"{it.Member} {it.Kind}");
        }

        return Array.FindAll(rows, static it => it.State == RosterChangeState.Done);
    }

    /// <summary>Stores the next state of a change, unless somebody else was first.</summary>
    /// <param name="action">For the audit; null where the entry of an import or a merge covers it.</param>
    public void Save(RosterChange was, RosterChange next, string? action)
    {
        _news.Add(next);
        Changes.Must(
            $"""
            update roster_change set state = {next.State}, changed_at = {now}, agreed = {next.Agreed},
                decided_by = {next.DecidedBy}, decided_at = {next.DecidedAt}, undone_by = {next.UndoneBy},
                answer = {next.Answer}, command = {_command}, version = {next.Version}
            where id = {was.Id} and state = {was.State} and coalesce(agreed, '') = {was.Agreed ?? ""}
            """
        );
        if (action is not null)
        {
            Changes.Audit(action, was.Node, $"{was.Member} {was.Kind}");
        }
    }

    /// <summary>Gives one field a value, provided that it is still as it was read.</summary>
    public void Set(RosterEntry entry, RosterChange change, string value)
    {
        var (member, was) = (entry.Member, _standings.GetValueOrDefault(entry.Member) ?? entry.Standing);
        var next = change.Kind switch
        {
            RosterChangeKind.Category => was with { Category = Enum.Parse<Category>(value) },
            RosterChangeKind.Relation => was with { Relation = Enum.Parse<Relation>(value) },
            RosterChangeKind.Place => was with { Node = value },
            _ => null,
        };
        if (next is not null)
        {
            _standings[member] = next with { Version = was.Version + 1 };
            Changes.Write(
                new StandingChange(
                    member,
                    was.Version,
                    next.Node,
                    next.Category,
                    next.Relation,
                    now,
                    Cause,
                    change.Id,
                    actor.Member
                )
            );
            return;
        }

        if (change.Kind is RosterChangeKind.Joined or RosterChangeKind.Confirmed)
        {
            var (joined, confirmed) = _days.GetValueOrDefault(
                member,
                (entry.ValueOf(RosterChangeKind.Joined), entry.ValueOf(RosterChangeKind.Confirmed))
            );
            _days[member] = change.Kind == RosterChangeKind.Joined ? (value, confirmed) : (joined, value);
        }

        // A company account can get in by the phone or the 工号, so the hub remembers who entered them.
        var enteredBy = change.Kind switch
        {
            RosterChangeKind.Phone => (Sql)$", phone_by = {change.MadeBy}, phone_at = {now}",
            RosterChangeKind.StaffNumber => (Sql)$", staff_by = {actor.Member}, staff_at = {now}",
            _ => (Sql)$"",
        };
        var column = Column(change.Kind);
        Changes.Must(
            $"""
            update member set {column} = nullif({value}, ''){enteredBy}
            where id = {member} and coalesce({column}, '') = {entry.ValueOf(change.Kind)}
            """
        );
        if (change.Kind == RosterChangeKind.StaffNumber)
        {
            Changes.Then(Identities.Doubt(member, $"entered_by is not null"));
        }
    }

    /// <summary>Empties the field that a change has filled, unless it has been changed again.</summary>
    public static Sql Clear(RosterChange change) =>
        $"update member set {Column(change.Kind)} = null where id = {change.Member} and {Column(change.Kind)} = {change.Wanted}";

    /// <summary>Everything, with the notices and the answer.</summary>
    public Changes Finish()
    {
        if (Changes.Refusal is not null)
        {
            return Changes;
        }

        // Only now, because one command may move both days.
        if (!_days.Values.All(static it => EditedValues.AreInOrder(it.Joined, it.Confirmed)))
        {
            return RosterChangeRefusals.DayOrder;
        }

        // A membership may have ended last year, whose duties then count one person less.
        var lastYear = HubCalendar.Usual.DateOf(now).Year - 1;
        var year = _news.Exists(it => it.Day?.Year <= lastYear) ? lastYear : (int?)null;
        foreach (var node in _news.Select(static it => it.Node).Distinct().Take(MaxTold))
        {
            Changes
                .TouchDuties(node, year)
                .NotifyPage(node, Notice, node)
                .NotifyPage(node, "members", node)
                .NotifyWorklist(node);
        }

        foreach (var member in _news.SelectMany(static it => it.People).Distinct().Take(MaxTold))
        {
            Changes.Push(member, NoticeKinds.Me, member).Push(member, Notice, member);
        }

        var rung = _news.Where(Rings).SelectMany(static it => it.People).Where(it => it != actor.Member).Distinct();
        foreach (var member in rung)
        {
            Changes.May(new Notification(member, Urgency.Soon, now).Line);
        }

        var waiting = _news.Count(static it => it.State == RosterChangeState.Waiting);
        return Changes.Answer(new RosterOutcome(_news.Count - waiting, waiting).Text);
    }

    private static Sql Column(RosterChangeKind kind) =>
        kind switch
        {
            RosterChangeKind.Name => $"name",
            RosterChangeKind.Phone => $"phone",
            RosterChangeKind.StaffNumber => $"staff_number",
            RosterChangeKind.Joined => $"joined_on",
            RosterChangeKind.Arrived => $"arrived_on",
            RosterChangeKind.Confirmed => $"confirmed_on",
            _ => $"department",
        };

    private static bool Rings(RosterChange change) =>
        change
            is { Parent: null, Kind: not (RosterChangeKind.Department or RosterChangeKind.Place) }
                or { IsBranchCorrection: true }
        && !(change.Ends(EndReason.Deceased) && change.State is RosterChangeState.Done or RosterChangeState.Waiting);
}
