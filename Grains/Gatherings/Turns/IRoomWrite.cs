using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>
/// An infrequent write that a room commits together with its log entries, such as an excuse or the minutes. It supplies
/// its own SQL statement.
/// </summary>
public interface IRoomWrite
{
    /// <summary>Returns the statement to run for the meeting or chat with this id.</summary>
    public RowWrite Row(string gathering);
}
