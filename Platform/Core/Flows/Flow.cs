namespace Platform.Core;

/// <summary>
/// A kind of request that one person makes and another answers. <see cref="Flows"/> says who that is. The names are stored
/// and are words of the protocol; never rename one.
/// </summary>
public enum Flow
{
    /// <summary>预审 of a 发展对象.</summary>
    Review,

    /// <summary>A branch's 决议 on a person.</summary>
    Admission,

    /// <summary>A member's own data, or a figure about them.</summary>
    Correction,

    /// <summary>The same for category or relation, on which a vote hangs.</summary>
    StandingCorrection,
    RosterChange,
    Backfill,
    Exclusion,
    Transfer,
    Card,
    Declaration,

    /// <summary>Somebody asks that an officer confirm who has their account.</summary>
    Identity,
    VirtualJoin,
    Proposal,
    Question,
    MessageAppeal,
    OpinionDispute,

    /// <summary>Voiding or restoring a meeting in which a vote was counted.</summary>
    Voiding,
    Consultation,
    Suggestion,
    Mediation,
    Appeal,
    Lesson,
    Article,
    DuesRequest,
    FundEntry,
    Stint,
    Venue,

    /// <summary>The account of a measure of a task book.</summary>
    Task,
    Result,
    Goal,
    FileObjection,
    Contract,
    Candidates,

    /// <summary>The result of an election, which the level above confirms.</summary>
    Elected,

    /// <summary>A member disputes their grade in the yearly evaluation.</summary>
    Grade,

    /// <summary>A member proposes an activity.</summary>
    Activity,

    /// <summary>A branch answers or disputes what an audit has found.</summary>
    Finding,

    /// <summary>Somebody asks for their account with the code of a group.</summary>
    Claim,

    /// <summary>An appeal against a hiding in a chat.</summary>
    ChatAppeal,
    Attestation,

    /// <summary>An application for the post of an enterprise's secretary.</summary>
    Selection,
    ScoreDispute,
}
