namespace Platform.Core;

/// <summary>
/// How a hidden message of the reader's own stands: hidden, under appeal, restored, or hidden for good.
/// </summary>
public enum VerdictState
{
    Hidden,
    Appealed,
    Restored,
    Denied,
}

/// <summary>The names are stored; never rename one.</summary>
public enum TrainingNoticeKind
{
    Offered,
    Placed,
    Removed,
    Rescheduled,
    Cancelled,
    Expiring,
    Revoked,
    VisitCancelled,
}

/// <summary>The names are stored; never rename one.</summary>
public enum ActivityNews
{
    Proposed,
    Hosted,
    Declined,
    Cancelled,
    Moved,
    Placed,
    Offered,
    Asked,
    HostLeft,
    Juror,
    Awarded,
    AwardedOtherwise,
    ProgressAsked,
    ProjectFreed,
    ProjectReturned,
    ProjectWithdrawn,
    StintConfirmed,
    StintRefused,

    /// <summary>The unit that an activity or a project is for was dissolved, or the one that had taken it on.</summary>
    Dissolved,
    HostDissolved,
    VenueApproved,
    VenueDeclined,
    VenueLapsed,
    VenueCancelled,
    DutyCancelled,
    SlotFree,
    NoShow,
    NoShowLifted,
}

/// <summary>What a notice about a filing, a selection or an attestation says. Words of the protocol.</summary>
public enum ContactNews
{
    ContractFiled,
    ContractAnswered,
    Recommended,
    Examining,
    SelectionAnswered,
    ScoreAnswered,
    AttestationRevoked,
}

/// <summary>The names are stored; never rename one.</summary>
public enum ElectionNews
{
    Suggest,
    Consented,
    Returned,
    Confirmed,
    Cancelled,
    PostOpen,
    PostVote,
    PostResult,
    PostWon,
    Rate,
    Graded,
    GradeReviewed,
    Announced,
}
