using Platform.Organisation;

namespace Grains.Branches;

/// <summary>
/// The reports that one organisation has received, and what they add up to. It calls no grain and reads no database.
/// </summary>
internal sealed class BranchState(string node, TimeProvider clock)
{
    /// <summary>The connected members who are on this organisation's own roster.</summary>
    public OnlineMembers Members { get; } = new(clock);

    /// <summary>The connected members who belong here by a card or a virtual branch, and have their home elsewhere.</summary>
    public OnlineMembers Visitors { get; } = new(clock);

    /// <summary>The gatherings that this organisation holds, or to which a level above has called its people.</summary>
    public Leases<RunningMeeting> Meetings { get; } = new(clock, BranchReports.Lease);

    /// <summary>The organisations directly below that are not idle.</summary>
    public Leases<BranchSummary> Children { get; } = new(clock, BranchReports.Lease);

    public int Online => OnlineAtHome + Visitors.Count;

    private int OnlineAtHome => Members.Count + Children.Values.Sum(static child => child.OnlineAtHome);

    private IEnumerable<RunningMeeting> OwnMeetings => Meetings.Values.Where(meeting => meeting.Host == node);

    /// <summary>Returns whether any report had expired.</summary>
    public bool RemoveExpired() =>
        Members.RemoveExpired() | Visitors.RemoveExpired() | Meetings.RemoveExpired() | Children.RemoveExpired();

    /// <summary>The level above learns that a round is open, but not its question.</summary>
    public BranchSummary Summarize(bool isBranch) =>
        new(
            GetFigures(isBranch),
            OnlineAtHome,
            WithMeetingsBelow(
                OwnMeetings.Select(static it =>
                    it.Round is null ? it : it with { Round = it.Round with { Question = null } }
                )
            )
        );

    public ParticipationLive ToParticipation(bool isBranch, DateTimeOffset? figuresChangedAt) =>
        new(
            GetFigures(isBranch),
            [.. Children.Values.Select(static child => child.Figures)],
            WithMeetingsBelow(Meetings.Values),
            figuresChangedAt
        );

    private LiveFigures GetFigures(bool isBranch)
    {
        var running = OwnMeetings.Count() + Children.Values.Sum(static child => child.Figures.Running);
        var seats = Meetings.Values.MaxBy(static meeting => meeting.OpenedAt)?.Seats;
        var isMeeting = isBranch && (running > 0 || seats is not null);
        var meetingBranches = (isMeeting ? 1 : 0) + Children.Values.Sum(static child => child.Figures.MeetingBranches);
        return new LiveFigures(node, Online, meetingBranches, running, seats);
    }

    // The order never depends on the seats, so the list is no ranking.
    private RunningMeeting[] WithMeetingsBelow(IEnumerable<RunningMeeting> here) =>
        [
            .. here.OrderBy(static meeting => meeting.OpenedAt)
                .Concat(
                    Children
                        .Values.SelectMany(static child => child.Meetings)
                        .OrderBy(static meeting => (meeting.Round is null, meeting.OpenedAt))
                        .ThenBy(static meeting => meeting.Id, StringComparer.Ordinal)
                )
                .Take(BranchSummary.MaxMeetings),
        ];
}
