namespace Platform.Core;

/// <summary>Something in a file that speaks against what an import would store. It doesn't stop the other lines.</summary>
/// <param name="Text">The beginning of the line.</param>
/// <param name="Taken">
/// False: the line is left out until the choices' <c>taken</c> name it. Absent where the doubt is about a total or a note, and no
/// single line can be blamed.
/// </param>
public sealed record TableDoubt(string Kind, string Zh, string En, string Sheet, int Line, string Text, bool? Taken)
{
    /// <summary>The column that is not read and raised it. Saying what that column is, or leaving it out, answers it too.</summary>
    public int? Column { get; init; }
}

/// <summary>Why a line is doubtful.</summary>
public sealed record DoubtCause(string Kind, string Zh, string En, int? Column = null);
