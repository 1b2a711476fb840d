namespace Platform.Core;

/// <summary>
/// Adds many rows to a command's <see cref="Changes"/> as a few multi-row inserts, which run in order with its other
/// statements.
/// </summary>
public static class ManyRows
{
    private const int RowsPerStatement = 32;

    /// <param name="into">The table and its columns.</param>
    /// <param name="conflict">
    /// An <c>on conflict</c> clause. Without one, a duplicate key fails the commit, and the command is decided again.
    /// </param>
    public static Changes Insert<T>(
        this Changes changes,
        Sql into,
        IEnumerable<T> rows,
        Func<T, Sql> values,
        Sql? conflict = null
    )
    {
        foreach (var chunk in rows.Chunk(RowsPerStatement))
        {
            Sql statement = $"insert into {into} values ";
            foreach (var (index, row) in chunk.Index())
            {
                statement.AppendLiteral(index == 0 ? "(" : ", (");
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
