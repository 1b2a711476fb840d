using Platform.Storage.Journal;

namespace Platform.Core;

/// <summary>
/// A row of a kind that thousands of members write within minutes, added by <see cref="Changes.Row"/>. On PostgreSQL
/// the journal combines the rows of many commands into one statement, and writes those that must change something
/// first.
/// </summary>
internal sealed record FrequentWrite(RowStatement Statement, object?[] Values) : RelationWrite
{
    public override IEnumerable<RowWrite> Rows() => [new(Statement.Each, Statement.Must, Values)];

    public override void Write(RowWriter writer) =>
        Values
            .Aggregate(writer.OrderedRows(Statement), static (row, value) =>
                value is long number ? row.Bind(number) : row.Bind((string?)value)
            )
            .Add();
}
