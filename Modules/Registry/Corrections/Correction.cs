using System.Text.Json.Serialization;
using Grains.Gatherings;

namespace Modules.Registry;

/// <summary>Fields of a member's own data that can be asked to be put right. The names are stored; never rename one.</summary>
public enum CorrectionField
{
    Name,
    Phone,

    /// <summary>Day of joining, <c>yyyy-MM-dd</c>.</summary>
    Joined,

    /// <summary>A <see cref="Platform.Core.Category"/>.</summary>
    Category,

    /// <summary>A <see cref="Platform.Core.Relation"/>.</summary>
    Relation,

    /// <summary>The member's <see cref="MeetingMark"/> at the gathering that the correction is about.</summary>
    Attendance,

    /// <summary>A figure of the member's month.</summary>
    Figure,

    /// <summary>The member's 学时 of one kind in one year.</summary>
    Hours,

    /// <summary>工号.</summary>
    StaffNumber,

    /// <summary>The member's 一线 stints in one year.</summary>
    Stints,
}

/// <summary>What became of a correction. The names are stored; never rename one.</summary>
public enum CorrectionState
{
    Open,
    Applied,
    Refused,

    /// <summary>The member has taken it back.</summary>
    Withdrawn,
}

/// <summary>A member asks for a field to be put right.</summary>
/// <param name="About">Of <see cref="CorrectionField.Figure"/>: the month and the figure, such as <c>2026-10/days</c>. It needs no more than that.
/// Of <see cref="CorrectionField.Hours"/>: the year and the kind, such as <c>2026/lesson</c>.
/// Of <see cref="CorrectionField.Stints"/>: <c>2026/stints</c>.
/// Asked again after an answer, or where none came in time, it goes one level up, once.</param>
public sealed record FileCorrection(
    string? RequestId,
    [property: JsonRequired] CorrectionField Field,
    [Optional] string? Wanted,
    [Optional, Text(CorrectionService.MaxReason, Lines = true)] string? Reason,
    [Optional] string? About
);

/// <summary>The member takes it back.</summary>
public sealed record WithdrawCorrection(string? RequestId);

/// <summary>An officer applies it or refuses it; a refusal needs its reason in writing, and so does any decision about a figure.</summary>
/// <param name="Figure">What a disputed figure is to be: a whole number, or for hours a multiple of 0.5.</param>
public sealed record DecideCorrection(
    string? RequestId,
    [property: JsonRequired] bool Apply,
    [Optional, Text(CorrectionService.MaxReason, Lines = true)] string? Answer,
    [Optional] double? Figure
);

/// <summary>A correction that a member asked for; times are Unix milliseconds.</summary>
/// <param name="Was">The value on record when it was asked for (for hours, when it was decided); empty where there was none.</param>
/// <param name="Wanted">The value as it is to be, in the form that is stored.</param>
/// <param name="DueAt">When it ought to be decided.</param>
/// <param name="Answer">What the officer wrote.</param>
/// <param name="DecidedBy">The officer's name.</param>
/// <param name="About">The month and the figure; empty for other fields.</param>
/// <param name="Level">1: the member has taken it one level up.</param>
/// <param name="DecidedIn">Path of the organisation whose officer decided before it was taken up.</param>
/// <param name="Member">Whose it is, by name, and their <paramref name="Organisation"/> today: at the desk only.</param>
[method: ExplicitConstructor]
public sealed record Correction(
    string Id,
    CorrectionField Field,
    string About,
    int Level,
    string Was,
    string Wanted,
    string Reason,
    long FiledAt,
    long DueAt,
    CorrectionState State,
    string? Answer,
    string? DecidedBy,
    long? DecidedAt,
    string? Member,
    string? Organisation,
    [property: JsonIgnore] string MemberId,
    [property: JsonIgnore] string Node,
    [property: JsonIgnore] NodeKind Kind,
    [property: JsonIgnore] string Path,
    [property: JsonIgnore] string? DecidedIn,
    [property: JsonIgnore] string Barred
)
{
    /// <summary>At the desk: it ought to have been decided by now.</summary>
    public bool? Overdue { get; init; }

    /// <summary>At the desk: this officer may decide it.</summary>
    public bool? May { get; init; }

    /// <summary>While it is open: the nearest organisation with an officer other than the member.</summary>
    [JsonIgnore]
    public string? Desk { get; init; }

    /// <summary>The topic of the meeting whose attendance is disputed.</summary>
    public string? Meeting { get; init; }
}
