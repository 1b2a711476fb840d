using Platform.Storage;

namespace Platform.Core;

/// <summary>Inserts many rows with few statements, in order with the rest of a command.</summary>
public static class ManyRows
{
    private const int RowsPerStatement = 32;

    /// <param name="into">The table and its columns.</param>
    /// <param name="conflict">What to do with a row that exists. By default the command is decided again.</param>
    public static Changes Insert<T>(
        this Changes changes,
        Sql into,
        IEnumerable<T> rows,
        Func<T, Sql> values,
        Sql? conflict = null
    )
    {
        foreach (var some in rows.Chunk(RowsPerStatement))
        {
            Sql statement = $"insert into {into} values ";
            foreach (var (nth, row) in some.Index())
            {
                statement.AppendLiteral(nth == 0 ? "(" : ", (");
                statement.AppendFormatted(values(row));
                statement.AppendLiteral(") ");
            }

            if (conflict is not null)
            {
                statement.AppendFormatted(conflict);
            }

            changes.May(statement);
        }

        return changes;
    }
}
