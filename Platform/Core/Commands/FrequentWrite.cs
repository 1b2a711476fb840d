using Platform.Storage.Journal;

namespace Platform.Core;

/// <summary>
/// A row of a kind that thousands of members write within minutes, added by <see cref="Changes.Row"/>. On PostgreSQL
/// the journal combines the rows of many commands into one statement, through <see cref="Write"/>. Statements that fail
/// the commit if they change no row (<c>Must</c>) run before the others.
/// </summary>
internal sealed record FrequentWrite(RowStatement Statement, object?[] Values) : RelationWrite
{
    /// <summary>The write as a statement for one row, for code that inspects or runs the writes itself.</summary>
    public override IEnumerable<RowWrite> Rows() => [new(Statement.Each, Statement.Must, Values)];

    public override void Write(RowWriter writer)
    {
        var row = writer.OrderedRows(Statement);
        foreach (var value in Values)
        {
            row = value is long number ? row.Bind(number) : row.Bind((string?)value);
        }

        row.Add();
    }
}
