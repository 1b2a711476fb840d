using Platform.Storage;
using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>The gathering has closed or was signed.</summary>
public sealed record GatheringTouched : IRoomWrite
{
    RowWrite IRoomWrite.Row(string gathering) => Sql.May(DutyTouch.Row(gathering, null, DutyTouch.GatheringTurn));
}
