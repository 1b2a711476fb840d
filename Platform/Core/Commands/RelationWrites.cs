using Platform.Storage;
using Platform.Storage.Journal;

namespace Platform.Core;

/// <summary>
/// Changes of relations (standings, memberships, offices, nodes, cases …) and the facts that go with them. They are
/// written in the order given, all or none: where a write that has to change a row finds none, or a key exists already,
/// the answer is <see cref="Commit.Fenced"/>. For rare changes; gatherings and ledgers have batches of their own.
/// </summary>
public sealed record RelationWrites : WriteBatch
{
    /// <summary>The command that this does, so that sending it again does nothing and answers the same.</summary>
    public CommandWrite? Command { get; init; }
    public IReadOnlyList<RelationWrite> Writes { get; init; } = [];
    public IReadOnlyList<AuditWrite> Audit { get; init; } = [];

    public override bool CanWait => Writes.Count > 0 && Writes.All(static write => write is FrequentWrite);

    public override void Write(RowWriter writer)
    {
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
/// A change that several features make: it stands beside the noun that it changes, with its statements.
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

    public virtual void Committed(HubDatabase database) { }
}
