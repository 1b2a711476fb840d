using Platform.Sockets;

namespace Web.Live;

/// <summary>
/// The part of the room's sender that pushes changes of the roster (the attendance list) to the officers who watch it,
/// at most once a second.
/// </summary>
public sealed partial class RelayFan
{
    private void SendRoster()
    {
        if (room.RosterWatchers == 0 || _now - _rosterSentAt < CountsMilliseconds)
        {
            return;
        }

        _rosterSentAt = _now;
        // Watchers at the same version share one encoded event, which covers the versions from sharedFrom to sharedTo.
        ReadyMessage? shared = null;
        var (sharedFrom, sharedTo) = (-1L, -1L);
        foreach (var seat in _seats)
        {
            if (!seat.WatchesRoster || !seat.Ready || seat.Connection.IsBusy)
            {
                continue;
            }

            var actor = seat.Connection.Actor;
            if (room.AuthorizeRoster(actor) is not null)
            {
                continue;
            }

            if (!room.ReadsReasons(actor))
            {
                SendRosterCounts(seat);
                continue;
            }

            if (seat.RosterCursor != sharedFrom || shared is null)
            {
                var (lines, version, counts) = room.Roster(seat.RosterCursor);
                if (lines.Length == 0)
                {
                    continue;
                }

                (shared, sharedFrom, sharedTo) = (Events.Roster(gathering, lines, counts), seat.RosterCursor, version);
            }

            if (seat.Connection.TryWrite(shared, _now))
            {
                seat.RosterCursor = sharedTo;
            }
        }
    }

    // The lines give reasons for absence, so a watcher who may not read those gets only the counts. Their client then
    // reloads the list over HTTP, which withholds the names that members have chosen not to show to them.
    private void SendRosterCounts(RelaySeat seat)
    {
        var (lines, version, counts) = room.Roster(seat.RosterCursor);
        if (lines.Length > 0 && seat.Connection.TryWrite(Events.Roster(gathering, [], counts), _now))
        {
            seat.RosterCursor = version;
        }
    }
}
