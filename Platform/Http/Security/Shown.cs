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
public enum DisplayPurpose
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
public sealed record Visibility(Shown Shown, DisplayPurpose Purpose, params SeenBy[] Readers)
{
    public static IReadOnlyList<Visibility> All { get; } =
    [
        new(Shown.Roster, DisplayPurpose.Choice, SeenBy.BranchOfficers),
        new(Shown.Attendance, DisplayPurpose.Choice, SeenBy.BranchOfficers),
        new(Shown.Minutes, DisplayPurpose.Choice, SeenBy.BranchOfficers),
        new(Shown.Development, DisplayPurpose.Choice, SeenBy.BranchOfficers),
        new(Shown.Evaluation, DisplayPurpose.Choice, SeenBy.BranchOfficers),
        new(Shown.YearEnd, DisplayPurpose.Choice, SeenBy.BranchOfficers),
        new(Shown.Speech, DisplayPurpose.Room, SeenBy.Participants, SeenBy.BranchOfficers, SeenBy.OfficersAbove),
        new(
            Shown.Decision,
            DisplayPurpose.SignedMinutes,
            SeenBy.Participants,
            SeenBy.BranchOfficers,
            SeenBy.OfficersAbove
        ),
        new(Shown.Published, DisplayPurpose.Published, SeenBy.Everybody),
        new(Shown.Office, DisplayPurpose.Post, SeenBy.Everybody),
        new(Shown.SignUp, DisplayPurpose.Consent, SeenBy.Handlers),
        new(Shown.Request, DisplayPurpose.Consent, SeenBy.Handlers),
        new(Shown.Dues, DisplayPurpose.Dues, SeenBy.BranchOfficers, SeenBy.Finance),
        new(Shown.SelfReview, DisplayPurpose.Private, SeenBy.BranchOfficers),
        new(Shown.TalkNote, DisplayPurpose.Private, SeenBy.Handlers),
        new(Shown.Consultation, DisplayPurpose.Private, SeenBy.Handlers),
        new(Shown.Drafts, DisplayPurpose.Private),
        new(Shown.Admission, DisplayPurpose.Consent, SeenBy.Handlers),
    ];
}
