using Platform.Storage;
using Platform.Storage.Journal;

namespace Platform.Core;

/// <summary>
/// What a command comes to: a refusal, or everything that is committed together, and whom to tell afterwards. Built by
/// a decision that changes nothing itself, so it can be decided again.
/// </summary>
public sealed class Changes
{
    private readonly List<RelationWrite> _writes = [];
    private readonly List<(string Action, string Subject, string Detail)> _audit = [];
    private readonly List<Action<IGrainFactory>> _notices = [];
    private string _result = "";
    private (string Action, string Subject, string Detail)? _defaultAudit;

    public Refusal? Refusal { get; private init; }

    /// <summary>A decision may answer a refusal as it is.</summary>
    public static implicit operator Changes(Refusal refusal) => new() { Refusal = refusal };

    /// <summary>Nothing to do: what the command makes exists already, under another request id.</summary>
    /// <param name="differs">It is known to differ from what is sent now.</param>
    public static Changes MadeBefore(bool differs = false)
    {
        SentContent.Note(differs ? Repeat.Changed : Repeat.Unknown);
        return new Changes();
    }

    /// <summary>
    /// A statement that has to change a row. Where it finds none, somebody else was first: nothing is written, and the
    /// command is decided again.
    /// </summary>
    public Changes Must(Sql statement) => Write(new StatementWrite(statement.Write(must: true)));

    /// <summary>A statement that may find nothing to change.</summary>
    public Changes May(Sql statement) => Write(new StatementWrite(statement.Write(must: false)));

    /// <summary>
    /// A row that thousands of members write in the same minutes; no value is null. Changes made only of such rows wait a
    /// moment to share their statements with others.
    /// </summary>
    public Changes Row(RowStatement statement, params object[] values) =>
        Write(new FrequentWrite(statement, Array.ConvertAll(values, Sql.Stored)));

    /// <summary>A change that another feature offers, such as a member's move to another branch.</summary>
    public Changes Write(params IEnumerable<RelationWrite> writes)
    {
        _writes.AddRange(writes);
        return this;
    }

    /// <summary>
    /// Everything that another decision comes to, after this one's; where it refuses, both are refused.
    /// </summary>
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
        _result = next._result.Length > 0 ? next._result : _result;
        return this;
    }

    /// <summary>An entry of the audit. <paramref name="detail"/> holds ids and words of the program, never what somebody wrote.</summary>
    public Changes Audit(string action, string subject, string detail = "")
    {
        _audit.Add((action, subject, detail));
        return this;
    }

    /// <summary>The entry of the audit where the whole command has no other.</summary>
    public Changes AuditByDefault(string action, string subject, string detail)
    {
        _defaultAudit = (action, subject, detail);
        return this;
    }

    /// <summary>Tells a member's devices that something they see has changed.</summary>
    public Changes Push(string member, string kind, string id)
    {
        _notices.Add(grains => grains.Notify(member, new Notice(kind, id)));
        return this;
    }

    /// <summary>The same for many members, in few calls.</summary>
    public Changes NotifyEach(MemberNotice[] notices)
    {
        _notices.Add(grains => grains.NotifyEach(notices));
        return this;
    }

    /// <summary>Tells everybody who has a page of places, slots, claims or marks open, wherever they belong.</summary>
    public Changes NotifyOpenPages(string kind, string id) => Push(MemberNotifications.OpenPages, kind, id);

    /// <summary>Tells the node's officers and the level above that a line of their desk is new or finished.</summary>
    public Changes NotifyWorklist(string node)
    {
        _notices.Add(grains => grains.Known<IWorklistGrain>(IWorklistGrain.Key).Changed(node).Ignore());
        return this;
    }

    /// <summary>What the command answers, also when it is sent again: an id, or a few words of the program.</summary>
    public Changes Answer(string result)
    {
        _result = result;
        return this;
    }

    /// <summary>For who commits by a journal of their own, as a demo tenant is made.</summary>
    public IReadOnlyList<RelationWrite> Writes => _writes;

    public string Result => _result;

    public IEnumerable<RowWrite> Rows => _writes.SelectMany(static write => write.Rows());

    private List<(string Action, string Subject, string Detail)> Audited =>
        _audit is [] && _defaultAudit is { } entry ? [entry] : _audit;

    public RelationWrites Facts(string actor, CommandWrite? command, DateTimeOffset now) =>
        new()
        {
            Command = command,
            Writes = _writes,
            Audit = [.. Audited.Select(entry => new AuditWrite(now, actor, entry.Action, entry.Subject, entry.Detail))],
        };

    public Changes AfterCommit(Action<IGrainFactory> notify)
    {
        _notices.Add(notify);
        return this;
    }

    public void Notify(IGrainFactory grains) => _notices.ForEach(notify => notify(grains));
}

/// <summary>A statement that a feature wrote itself.</summary>
public sealed record StatementWrite(RowWrite Row) : RelationWrite
{
    public override IEnumerable<RowWrite> Rows() => [Row];
}
