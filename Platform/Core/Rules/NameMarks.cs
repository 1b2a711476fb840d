namespace Platform.Core;

/// <summary>What becomes of a list's line whose name is withheld.</summary>
public enum WithheldLine
{
    /// <summary>It keeps its place, so that the lines still add up.</summary>
    Stays,

    /// <summary>For lists in the order of names, where the place would say who it is.</summary>
    GoesLast,

    IsDropped,
}

/// <summary>
/// Marks a member's name in an answer. Where the reader may not see it, the name and the id are emptied. A
/// <c>NamesakeHint</c> in the same record is filled in.
/// </summary>
/// <param name="member">The property that holds the id.</param>
[AttributeUsage(AttributeTargets.Property)]
public sealed class NameOfAttribute(string member) : Attribute
{
    public string Member => member;

    /// <summary>The property with the path of the roster that the line is from, where that need not be today's.</summary>
    public string? At { get; init; }

    /// <summary>Other properties that would say who it is.</summary>
    public string[] Also { get; init; } = [];

    public WithheldLine Line { get; init; }

    /// <summary>The id stays, because the reader acts on the line or it never leaves the hub.</summary>
    public bool KeepsId { get; init; }
}

/// <summary>
/// Marks a text that may hold a name as it was typed or as an earlier release stored it. Withheld names in it are replaced.
/// </summary>
/// <param name="member">The property with the id of whom it names. Where that is null, the names are searched for.</param>
[AttributeUsage(AttributeTargets.Property)]
public sealed class NamesInTextAttribute(string? member = null) : Attribute
{
    public string? Member => member;
}

/// <summary>Marks a list of the ids of people whom the same answer names. An id is emptied where the name is.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class IdsOfNamedAttribute : Attribute;

/// <summary>Marks a part of an answer whose people spoke under their names. Whoever was in the room sees those.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class SaidInRoomAttribute : Attribute;

/// <summary>Marks a private text. It is emptied for an unconfirmed account, unless that account wrote it since its code.</summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class PrivateTextAttribute : Attribute
{
    /// <summary>The property with the author's id. Absent where only the author ever gets the text.</summary>
    public string? By { get; init; }

    /// <summary>The property that says when it was written.</summary>
    public string? At { get; init; }

    /// <summary>An account's first code opens it: it belongs to everyday work, and has no time to go by.</summary>
    public bool OnlyAfterReset { get; init; }
}
