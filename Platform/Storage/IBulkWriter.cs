using System.Data.Common;

namespace Platform.Storage;

/// <summary>Writes many rows of one table as fast as the product can, inside the caller's transaction.</summary>
public interface IBulkWriter
{
    /// <param name="rows">Values in the order of the table's columns: text, number (long) or null.</param>
    Task WriteAsync(
        DbConnection connection,
        DbTransaction transaction,
        BulkTable table,
        IEnumerable<object?[]> rows,
        CancellationToken cancellation
    );
}

/// <summary>
/// A table that imports fill: how each product takes its rows, and what has the planner look at them.
/// </summary>
public sealed record BulkTable(string Name, string Columns)
{
    /// <summary>Neither a trigger nor a foreign key reads its plain indexes while rows are added.</summary>
    public bool MayRebuildIndexes { get; init; }

    public string Copy { get; } = "copy " + Name + " (" + Columns + ") from stdin (format binary)";

    public string Insert { get; } =
        "insert into "
        + Name
        + " ("
        + Columns
        + ") values ("
        + string.Join(", ", Columns.Split(',').Select(static _ => "?"))
        + ")";

    public string Analyze { get; } = "analyze " + Name;
}
