using Dapper;

namespace Platform.Storage.Journal;

/// <summary>One statement of the journal with its values: text, <see cref="long"/> or null.</summary>
/// <param name="MustChange">A statement that changes no row takes its whole batch with it.</param>
public readonly record struct RowWrite(string Sql, bool MustChange, object?[] Values)
{
    /// <summary>A statement that has to change a row.</summary>
    public static RowWrite Must(string sql, params object?[] values) => new(sql, true, values);

    /// <summary>A statement that may find nothing to change.</summary>
    public static RowWrite May(string sql, params object?[] values) => new(sql, false, values);

    /// <summary>For a transaction beside the journal, whose parameters are <c>@p1</c> and not <c>$1</c>.</summary>
    public (string Text, DynamicParameters Values) Named()
    {
        var values = new DynamicParameters();
        for (var i = 0; i < Values.Length; i++)
        {
            values.Add($"p{i + 1}", Values[i]);
        }

        return (Sql.Replace("$", "@p", StringComparison.Ordinal), values);
    }
}
