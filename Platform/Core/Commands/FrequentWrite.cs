using Platform.Storage.Journal;

namespace Platform.Core;

/// <summary>One row of <see cref="Changes.Row"/>. On PostgreSQL those that must change something are written first.</summary>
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
