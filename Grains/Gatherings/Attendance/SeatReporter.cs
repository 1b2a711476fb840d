using Grains.Branches;
using Platform.Organisation;

namespace Grains.Gatherings;

/// <summary>
/// Reports a running gathering to the <see cref="IBranchGrain"/> of its host, and of each organisation that has seats in
/// it. Its timer does not interleave with the room's turns, so it reports only what has been committed. A trial is not
/// reported.
/// </summary>
internal sealed class SeatReporter(IGrainBase grain, IGrainFactory grains, TimeProvider clock, Func<Room?> currentRoom)
{
    /// <summary>The last report to each organisation, by its id.</summary>
    private readonly Dictionary<string, (RunningMeeting Meeting, long SentAt)> _reports = [];
    private (SeatTally? Seats, long Version, GatheringTerms? Terms) _seen;

    private ReportTimer Timer => field ??= new(grain, clock, Report) { Slot = ReportTimer.GatheringSlot };

    /// <summary>Call this after each load and commit. It costs one comparison unless there is something to report.</summary>
    public void Follow(Room room)
    {
        var seats = room.Attendance.Seats;
        var isChanged = seats != _seen.Seats || seats?.Version != _seen.Version || (object)room.Terms != _seen.Terms;
        if (seats is not null && isChanged && !room.Info.Trial)
        {
            _seen = (seats, seats.Version, room.Terms);
            Timer.NoteChange();
        }
    }

    private void Report()
    {
        var current = currentRoom() is { IsOpen: true, Attendance.Seats: { } seats } room ? Describe(room, seats) : [];
        foreach (var (node, last) in _reports.Where(it => !current.ContainsKey(it.Key)).ToList())
        {
            _reports.Remove(node);
            grains.GetCachedGrain<IBranchGrain>(node).ReportMeetingEnded(last.Meeting.Id).Ignore();
        }

        foreach (var (node, meeting) in current)
        {
            // The next tick may be a whole renewal away, so a report is repeated once it is half that old.
            var isFresh =
                _reports.TryGetValue(node, out var last)
                && last.Meeting == meeting
                && clock.GetElapsedTime(last.SentAt) < BranchReports.RenewEvery / 2;
            if (!isFresh)
            {
                _reports[node] = (meeting, clock.GetTimestamp());
                grains.GetCachedGrain<IBranchGrain>(node).ReportMeeting(meeting).Ignore();
            }
        }

        if (current.Count == 0)
        {
            _seen = default;
            Timer.Stop();
        }
    }

    private static Dictionary<string, RunningMeeting> Describe(Room room, SeatTally seats)
    {
        var (info, showsTopic) = (room.Info, room.Info.Type.ShowsTopicOutside(room.Info.Node));
        var host = seats.Placement.Host;
        var meeting = new RunningMeeting(
            info.Id,
            info.Node,
            host.Branch == host ? host.Name : BranchOfGroup.PlaceName(host.Branch.Name, host.Name),
            info.Type,
            showsTopic ? info.Topic : null,
            room.HeldAt,
            room.Terms.ClosesAt,
            SeatCounts.None,
            room.Proceedings.Round is { Stage: RoundStage.Writing or RoundStage.Judging } round
                ? new RunningRound(
                    showsTopic && !info.Type.IsCommittee() ? round.Question : null,
                    round.EndsAt.Moment()
                )
                : null
        );
        return seats.ByUnit.ToDictionary(static it => it.Key.Id, it => meeting with { Seats = it.Value });
    }
}
