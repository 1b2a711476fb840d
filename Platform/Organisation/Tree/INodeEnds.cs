namespace Platform.Organisation;

/// <summary>
/// What a feature does when the node that its rows belong to changes. The tree asks every feature that offers this, and
/// commits what they add together with its own change.
/// </summary>
public interface INodeEnds
{
    /// <summary>Paths that begin with <paramref name="from"/> begin with <paramref name="to"/> from now on.</summary>
    void Moves(Changes changes, string from, string to) { }

    /// <summary>Null: nothing of the feature stands against merging or dissolving the node now.</summary>
    Task<Refusal?> ValidateEnd(string node) => Task.FromResult<Refusal?>(null);

    /// <summary>The node is merged into another one, which takes over what belongs to it.</summary>
    void Merges(Changes changes, string node, string into, TreeEvent change) { }

    /// <summary>The node ends. What still belongs to it ends with it.</summary>
    void Ends(Changes changes, string node, TreeEvent change) { }

    /// <summary>
    /// The node ends without a successor: notices for those who lose something by it. They come before
    /// <see cref="Ends"/>.
    /// </summary>
    Task<Changes> NotifyOfEnd(string node, TreeEvent change) => Task.FromResult(new Changes());

    /// <summary>
    /// The end of the node is taken back; its people and the nodes below it are back already. A feature may refuse.
    /// </summary>
    /// <param name="successor">Null if it ended without one.</param>
    Task<Changes> Returns(NodeRow node, string? successor) => Task.FromResult(new Changes());

    /// <summary>
    /// Whether something still depends on the node, so that it cannot be dissolved without naming a successor.
    /// </summary>
    Task<bool> Needs(string node) => Task.FromResult(false);
}
