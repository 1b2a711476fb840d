using Platform.Storage;
using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>A change to a plan that the room does not keep in memory.</summary>
public sealed record SqlWrite(RowWrite Write) : IRoomWrite
{
    public static SqlWrite May(Sql statement) => new(Sql.May(statement));

    public static SqlWrite Must(Sql statement) => new(Sql.Must(statement));

    RowWrite IRoomWrite.Row(string gathering) => Write;
}
