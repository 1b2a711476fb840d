namespace Platform.Http;

/// <summary>What about a member a route shows to others. The page 谁能看到我的什么 lists these, in this order.</summary>
[Flags]
public enum Shown
{
    None = 0,
    Roster = 1 << 0,
    Attendance = 1 << 1,
    Minutes = 1 << 2,
    Development = 1 << 3,
    Evaluation = 1 << 4,
    YearEnd = 1 << 5,
    Speech = 1 << 6,
    Decision = 1 << 7,
    Published = 1 << 8,
    Office = 1 << 9,
    SignUp = 1 << 10,
    Request = 1 << 11,
    Dues = 1 << 12,
    SelfReview = 1 << 13,
    TalkNote = 1 << 14,
    Consultation = 1 << 15,
    Drafts = 1 << 16,
    Admission = 1 << 17,
}

/// <summary>Why a name or a text may be shown.</summary>
public enum Ground
{
    /// <summary>The member's own setting decides. Every route that declares nothing is held to it.</summary>
    Choice,

    /// <summary>They spoke under their name, in a meeting or a chat.</summary>
    Room,

    /// <summary>A meeting decided about them, or they voted by name.</summary>
    SignedMinutes,

    /// <summary>They published it, agreed to be named, or stand for a post.</summary>
    Published,

    /// <summary>They hold a post.</summary>
    Post,

    /// <summary>They signed up or asked for something, so the person who handles it needs their name.</summary>
    Consent,

    /// <summary>Whoever collects dues has to know from whom.</summary>
    Dues,

    /// <summary>It is private, and for a few people only.</summary>
    Private,
}

/// <summary>Who sees something even of a member who hides their name.</summary>
public enum SeenBy
{
    /// <summary>Those who take part in the same meeting, chat or branch.</summary>
    Participants,
    BranchOfficers,
    OfficersAbove,
    Finance,

    /// <summary>The organiser, the desk or the person that it was addressed to.</summary>
    Handlers,
    Everybody,
}

/// <summary>One row of who sees what.</summary>
public sealed record Visibility(Shown Shown, Ground Purpose, params SeenBy[] Readers)
{
    public static IReadOnlyList<Visibility> All { get; } =
    [
        new(Shown.Roster, Ground.Choice, SeenBy.BranchOfficers),
        new(Shown.Attendance, Ground.Choice, SeenBy.BranchOfficers),
        new(Shown.Minutes, Ground.Choice, SeenBy.BranchOfficers),
        new(Shown.Development, Ground.Choice, SeenBy.BranchOfficers),
        new(Shown.Evaluation, Ground.Choice, SeenBy.BranchOfficers),
        new(Shown.YearEnd, Ground.Choice, SeenBy.BranchOfficers),
        new(Shown.Speech, Ground.Room, SeenBy.Participants, SeenBy.BranchOfficers, SeenBy.OfficersAbove),
        new(Shown.Decision, Ground.SignedMinutes, SeenBy.Participants, SeenBy.BranchOfficers, SeenBy.OfficersAbove),
        new(Shown.Published, Ground.Published, SeenBy.Everybody),
        new(Shown.Office, Ground.Post, SeenBy.Everybody),
        new(Shown.SignUp, Ground.Consent, SeenBy.Handlers),
        new(Shown.Request, Ground.Consent, SeenBy.Handlers),
        new(Shown.Dues, Ground.Dues, SeenBy.BranchOfficers, SeenBy.Finance),
        new(Shown.SelfReview, Ground.Private, SeenBy.BranchOfficers),
        new(Shown.TalkNote, Ground.Private, SeenBy.Handlers),
        new(Shown.Consultation, Ground.Private, SeenBy.Handlers),
        new(Shown.Drafts, Ground.Private),
        new(Shown.Admission, Ground.Consent, SeenBy.Handlers),
    ];
}
