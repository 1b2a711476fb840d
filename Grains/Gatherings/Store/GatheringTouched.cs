using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>
/// A write that a room adds to its commit when the gathering is closed, reopened or signed. It queues the gathering in
/// <see cref="DutyTouch"/>, so that a background job recalculates which of the branch's obligatory meetings have been
/// held.
/// </summary>
public sealed record GatheringTouched : IRoomWrite
{
    RowWrite IRoomWrite.Row(string gathering) => Sql.May(DutyTouch.Row(gathering, null, DutyTouch.GatheringPriority));
}
