namespace Platform.Organisation;

/// <summary>
/// A line with the name of somebody on the roster and another day of joining. It adds a person, unless a
/// <see cref="SamePersonChoice"/> says whom it corrects.
/// </summary>
public sealed record NamesakeQuestion(string Sheet, int Line, string Name, DateOnly Joined, RosterNamesake[] OnRoster);

/// <param name="Unit">The name of their organisation.</param>
public sealed record RosterNamesake(string Member, string Unit, DateOnly Joined);
