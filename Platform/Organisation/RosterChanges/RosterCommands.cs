namespace Platform.Organisation;

/// <summary>Changes the fields that are given. An empty text clears the phone, the day of joining or the department.</summary>
/// <param name="Reason">Required for the category and the relation.</param>
/// <param name="Arrived">The day of coming to the branch, not after the person was entered. Empty for unknown.</param>
/// <param name="Confirmed">The day of 转正. Empty for unknown.</param>
public sealed record EditMember(
    string? RequestId,
    [Text(EditedValues.MaxName)] string? Name = null,
    string? Phone = null,
    string? Joined = null,
    [Text(EditedValues.MaxDepartment)] string? Department = null,
    Category? Category = null,
    Relation? Relation = null,
    [Text(200)] string? Reason = null,
    FieldValues? Was = null,
    string? Arrived = null,
    string? Confirmed = null
) : IEdit;

/// <summary>Puts people of one branch into a 党小组.</summary>
/// <param name="Group">One of the branch's groups, or the branch itself for no group.</param>
public sealed record AssignGroup(string? RequestId, string[]? Members, string? Group);

/// <summary>Records that these people's membership here has ended.</summary>
/// <param name="Day">Its last day.</param>
/// <param name="Reason">Such as where they went. Required where <paramref name="Why"/> is <c>other</c>.</param>
public sealed record EndMemberships(
    string? RequestId,
    string[]? Members,
    EndReason? Why,
    DateOnly? Day,
    [Optional, Text(200)] string? Reason
);

/// <summary>Takes people who were entered by mistake off the roster.</summary>
public sealed record RemoveMembers(string? RequestId, string[]? Members, [Text(200)] string? Reason);

/// <summary>Merges a duplicate record into the one that is kept.</summary>
public sealed record MergeMember(string? RequestId, string? Into, [Text(200)] string? Reason);

/// <summary>Confirms or declines a change that waits. An officer who declines gives a reason.</summary>
public sealed record DecideRosterChange(string? RequestId, bool? Confirm, [Optional, Text(200)] string? Reason);

/// <summary>Withdraws a change that waits, or undoes one that holds.</summary>
public sealed record UndoRosterChange(string? RequestId, [Optional, Text(200)] string? Reason);

/// <summary>Undoes an import as its preview says.</summary>
/// <param name="Remove">Those of the people listed for a decision who are to go as well.</param>
public sealed record UndoImport(string? RequestId, [Optional] string[]? Remove);

/// <summary>How many changes hold now, and how many wait for somebody's confirmation.</summary>
public sealed record RosterOutcome(int Done, int Waiting)
{
    internal string Text => $"{Done} {Waiting}";

    public static RosterOutcome Parse(string text) =>
        Array.ConvertAll(text.Split(' '), int.Parse) is [var done, var waiting] ? new(done, waiting) : new(0, 0);
}
