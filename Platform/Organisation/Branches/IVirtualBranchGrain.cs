namespace Platform.Organisation;

/// <summary>
/// A virtual branch (<c>v-…</c>) or life group (<c>l-…</c>): its settings, applications and election. It never loads the
/// roster, so joining costs the same with one member and with fifty thousand. Key: the node id.
/// </summary>
[Alias("virtual-branch")]
public interface IVirtualBranchGrain : IGrainWithStringKey
{
    /// <summary>Decides, commits, answers, then tells whom it concerns. Idempotent by actor and request id.</summary>
    [Alias("submit")]
    Task<CommandOutcome> Submit(Actor actor, VirtualCommand command);

    /// <summary>
    /// In the running election. It is asked here because the key of the tally changes with each ballot.
    /// </summary>
    [Alias("has-voted")]
    Task<bool> HasVoted(string member);

    /// <summary>
    /// The secretary looked at the page: a sign of life, written down at most every
    /// <c>VirtualBranchLimits.SeenEvery</c>.
    /// </summary>
    [Alias("seen")]
    Task Seen(Actor actor);

    /// <summary>
    /// Opens an election after a long silence and closes elections that have run out. Called by the scheduler.
    /// </summary>
    [Alias("tick")]
    Task Tick();
}
