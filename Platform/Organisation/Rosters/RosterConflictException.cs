namespace Platform.Organisation;

/// <summary>A roster collides with what the database holds: nothing of it was written.</summary>
public sealed class RosterConflictException : Exception
{
    public RosterConflictException()
        : this("The roster collides with what the database holds; nothing was written.") { }

    /// <param name="isTree">The tree changed in what the roster hangs on.</param>
    public RosterConflictException(bool isTree)
        : this(
            isTree
                ? "The tree changed in what the roster hangs on since it was checked; nothing was written."
                : "The roster collides with what the database holds by now; nothing was written."
        ) => IsTree = isTree;

    /// <summary>Whether the tree changed meanwhile, so that the file has to be checked again.</summary>
    public bool IsTree { get; }

    public RosterConflictException(string message)
        : base(message) { }

    public RosterConflictException(string message, Exception inner)
        : base(message, inner) { }
}
