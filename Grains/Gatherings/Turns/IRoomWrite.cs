using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>
/// An infrequent write that a room commits together with its log entries, such as an excuse or the minutes. It supplies
/// its own SQL statement.
/// </summary>
public interface IRoomWrite
{
    public RowWrite Row(string gathering);
}
