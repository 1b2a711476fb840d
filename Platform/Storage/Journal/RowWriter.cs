using Platform.Storage.Audit;

namespace Platform.Storage.Journal;

/// <summary>
/// Takes the rows of a transaction. SQLite runs each at once. PostgreSQL gathers them and sends all together: the rows of
/// each <see cref="RowStatement"/> as arrays, then the single statements in their order, then the audit.
/// </summary>
public abstract class RowWriter(HubDatabase database)
{
    public HubDatabase Database => database;

    /// <summary>Takes rows that come by the thousand.</summary>
    public abstract Rows Rows(RowStatement statement);

    /// <summary>The same for rows that are written after <see cref="Order"/>, which this includes.</summary>
    public virtual Rows OrderedRows(RowStatement statement) => Rows(statement);

    /// <summary>Takes a statement that comes now and then.</summary>
    public abstract void Write(RowWrite row);

    /// <summary>
    /// Lets the transactions of all processes follow one another from here on, so that the order of these changes is the
    /// order of the commits.
    /// </summary>
    public abstract void Order();

    public void Write(IReadOnlyList<AuditWrite> audit)
    {
        if (audit.Count == 0)
        {
            return;
        }

        Order();
        var rows = Rows(AuditRows.Append);
        foreach (var entry in audit)
        {
            rows.Bind(entry.At).Bind(entry.Actor).Bind(entry.Action).Bind(entry.Subject).Bind(entry.Detail).Add();
        }
    }
}

/// <summary>Takes one row after the other, value by value. A column has one type.</summary>
public abstract class Rows
{
    public abstract Rows Bind(string? value);

    public abstract Rows Bind(long value);

    public abstract Rows Bind(long? value);

    public Rows Bind(bool value) => Bind(value.Bit());

    public Rows Bind(DateTimeOffset at) => Bind(at.Ms());

    /// <summary>The row is complete.</summary>
    public abstract void Add();
}

/// <summary>A statement that many rows go through, as each product takes them.</summary>
/// <param name="each">On SQLite, run for each row, with its values as <c>$1</c>, <c>$2</c> ….</param>
/// <param name="all">On PostgreSQL, run once for all rows, with each column as an array.</param>
/// <param name="must">A row that changes nothing takes its whole batch with it.</param>
public sealed class RowStatement(string each, string all, bool must = false)
{
    public string Each => each;

    public string All => all;

    public bool Must => must;

    /// <param name="conflict">
    /// What is to be done where the row is there already; by default its batch is refused.
    /// </param>
    /// <param name="must">A row that changes nothing takes its whole batch with it.</param>
    public static RowStatement Insert(string table, string columns, string conflict = "", bool must = false)
    {
        var into = string.Concat("insert into ", table, " (", columns, ") ");
        var values = string.Join(", ", columns.Split(',').Select(static (_, i) => $"${i + 1}"));
        return new RowStatement(
            string.Concat(into, "values (", values, ") ", conflict),
            string.Concat(into, "select * from unnest(", values, ") ", conflict),
            must
        );
    }
}
