using Platform.Storage.Journal;

namespace Platform.Core;

/// <summary>
/// The result of deciding a command: either a refusal, or the writes and audit entries to commit together and the
/// notices to send afterwards. <see cref="CommandRunner"/> commits it. The code that builds it must have no side
/// effects, so that the command can be decided again after a conflict.
/// </summary>
public sealed class Changes
{
    private readonly List<RelationWrite> _writes = [];
    private readonly List<(string Action, string Subject, string Detail)> _audit = [];
    private readonly List<Action<IGrainFactory>> _notices = [];
    private string _result = "";
    private (string Action, string Subject, string Detail)? _defaultAudit;

    public Refusal? Refusal { get; private init; }

    /// <summary>Lets a decision return a refusal directly.</summary>
    public static implicit operator Changes(Refusal refusal) => new() { Refusal = refusal };

    /// <summary>
    /// Returns empty changes, for something that was already created under another request id. As its one side effect,
    /// it marks the current HTTP request as a retry, which the response tells the client.
    /// </summary>
    /// <param name="differs">Whether the existing object is known to differ from this request.</param>
    public static Changes MadeBefore(bool differs = false)
    {
        SentContent.Note(differs ? Repeat.Changed : Repeat.Unknown);
        return new Changes();
    }

    /// <summary>
    /// Adds a statement that must change a row. If it changes none, a concurrent change came first: nothing is written,
    /// and the command is decided again.
    /// </summary>
    public Changes Must(Sql statement) => Write(new StatementWrite(statement.Write(must: true)));

    /// <summary>Adds a statement that may change no row.</summary>
    public Changes May(Sql statement) => Write(new StatementWrite(statement.Write(must: false)));

    /// <summary>
    /// Adds a row of a kind that thousands of members write within minutes. No value may be null. Changes that consist
    /// only of such rows wait a moment, so that they can share statements with other commands.
    /// </summary>
    public Changes Row(RowStatement statement, params object[] values) =>
        Write(new FrequentWrite(statement, Array.ConvertAll(values, Sql.Stored)));

    /// <summary>Adds writes that another feature provides, such as a member's move to another branch.</summary>
    public Changes Write(params IEnumerable<RelationWrite> writes)
    {
        _writes.AddRange(writes);
        return this;
    }

    /// <summary>Appends the changes of another decision. If that is a refusal, returns it instead.</summary>
    public Changes Then(Changes next)
    {
        if (next.Refusal is not null)
        {
            return next;
        }

        _writes.AddRange(next._writes);
        _audit.AddRange(next._audit);
        _defaultAudit ??= next._defaultAudit;
        _notices.AddRange(next._notices);
        if (next._result.Length > 0)
        {
            _result = next._result;
        }

        return this;
    }

    /// <summary>
    /// Adds an audit entry. <paramref name="detail"/> may hold ids and fixed words, but never text that a user wrote.
    /// </summary>
    public Changes Audit(string action, string subject, string detail = "")
    {
        _audit.Add((action, subject, detail));
        return this;
    }

    /// <summary>Sets the audit entry to write if the whole command adds no other.</summary>
    public Changes AuditByDefault(string action, string subject, string detail)
    {
        _defaultAudit = (action, subject, detail);
        return this;
    }

    /// <summary>After the commit, notifies a member's devices that the given item has changed.</summary>
    public Changes Push(string member, string kind, string id)
    {
        _notices.Add(grains => grains.Notify(member, new Notice(kind, id)));
        return this;
    }

    /// <summary>Like <see cref="Push"/> for many members, in few grain calls.</summary>
    public Changes NotifyEach(MemberNotice[] notices)
    {
        _notices.Add(grains => grains.NotifyEach(notices));
        return this;
    }

    /// <summary>
    /// After the commit, notifies everybody, in any branch, who has a page open that other people's actions change,
    /// such as one of free places or slots.
    /// </summary>
    public Changes NotifyOpenPages(string kind, string id) => Push(MemberNotifications.OpenPages, kind, id);

    /// <summary>
    /// After the commit, notifies the officers of the organisation and of the level above that their worklist has
    /// changed.
    /// </summary>
    public Changes NotifyWorklist(string node)
    {
        _notices.Add(grains => grains.GetCachedGrain<IWorklistGrain>(IWorklistGrain.Key).Changed(node).Ignore());
        return this;
    }

    /// <summary>Sets what the command returns, also to a retry: an id or a few fixed words.</summary>
    public Changes Answer(string result)
    {
        _result = result;
        return this;
    }

    /// <summary>The writes so far, for code that inspects them or, like the demo, commits them itself.</summary>
    public IReadOnlyList<RelationWrite> Writes => _writes;

    public string Result => _result;

    /// <summary>The SQL statements of all the writes, each with its values.</summary>
    public IEnumerable<RowWrite> Rows => _writes.SelectMany(static write => write.Rows());

    private List<(string Action, string Subject, string Detail)> AuditEntries =>
        _audit is [] && _defaultAudit is { } entry ? [entry] : _audit;

    /// <summary>Builds the batch for the journal, with the row by which a retry is recognised, if any.</summary>
    public RelationWrites ToWrites(string actor, CommandWrite? command, DateTimeOffset now) =>
        new()
        {
            Command = command,
            Writes = _writes,
            Audit =
            [
                .. AuditEntries.Select(entry => new AuditWrite(now, actor, entry.Action, entry.Subject, entry.Detail)),
            ],
        };

    /// <summary>Queues an action to run after the commit, with the notices.</summary>
    public Changes AfterCommit(Action<IGrainFactory> notify)
    {
        _notices.Add(notify);
        return this;
    }

    /// <summary>Sends all queued notices. The runner calls it once the commit has succeeded.</summary>
    public void SendNotices(IGrainFactory grains) => _notices.ForEach(notify => notify(grains));
}

/// <summary>A write that consists of one SQL statement.</summary>
public sealed record StatementWrite(RowWrite Row) : RelationWrite
{
    public override IEnumerable<RowWrite> Rows() => [Row];
}
