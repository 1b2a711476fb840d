using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>An SQL statement that a room commits with its turn, for data that it does not keep in memory.</summary>
public sealed record SqlWrite(RowWrite Write) : IRoomWrite
{
    /// <summary>Wraps a statement that may change no row.</summary>
    public static SqlWrite May(Sql statement) => new(Sql.May(statement));

    /// <summary>Wraps a statement that must change a row, or else the whole commit fails.</summary>
    public static SqlWrite Must(Sql statement) => new(Sql.Must(statement));

    RowWrite IRoomWrite.Row(string gathering) => Write;
}
