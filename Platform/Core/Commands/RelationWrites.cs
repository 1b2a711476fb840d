using Platform.Storage.Journal;

namespace Platform.Core;

/// <summary>
/// The batch in which the journal commits one ordinary command, such as a change to memberships, offices, organisations
/// or cases, with its audit entries. The writes run in order, all or none. If one that must change a row finds none, or
/// a key already exists, the outcome is <see cref="Commit.Fenced"/>. Rooms and points ledgers, which write far more
/// often, have batch types of their own.
/// </summary>
public sealed record RelationWrites : WriteBatch
{
    /// <summary>The record of the command, by which a retry changes nothing and gets the same result.</summary>
    public CommandWrite? Command { get; init; }
    public IReadOnlyList<RelationWrite> Writes { get; init; } = [];
    public IReadOnlyList<AuditWrite> Audit { get; init; } = [];

    /// <summary>Rows that thousands of members write may wait a moment, to share a transaction with others.</summary>
    public override bool CanWait => Writes.Count > 0 && Writes.All(static write => write is FrequentWrite);

    public override void Write(RowWriter writer)
    {
        // From here on the transactions of all processes take turns, so the changes are in the order of the commits.
        writer.Order();
        if (Command is not null)
        {
            writer.Write(Sql.Must(Command.Insert));
        }

        foreach (var write in Writes)
        {
            write.Write(writer);
        }

        writer.Write(Audit);
    }

    public override void Committed(HubDatabase database)
    {
        foreach (var write in Writes)
        {
            write.Committed(database);
        }
    }
}

/// <summary>
/// One write of a command, which supplies its own SQL statements. A change that several features make gets a subclass,
/// next to the code that owns the data.
/// </summary>
public abstract record RelationWrite
{
    public abstract IEnumerable<RowWrite> Rows();

    public virtual void Write(RowWriter writer)
    {
        foreach (var row in Rows())
        {
            writer.Write(row);
        }
    }

    /// <summary>Runs after the commit, before anybody is answered. It must not wait for the database.</summary>
    public virtual void Committed(HubDatabase database) { }
}
