namespace Platform.Organisation;

/// <summary>
/// Runs a virtual branch (id <c>v-…</c>) or a life group (id <c>l-…</c>), which members found themselves outside the
/// formal organisation tree. It holds the settings, the applications to join and the election of the secretary. It
/// never loads the roster, so joining costs the same with one member as with fifty thousand. The key is that id.
/// </summary>
[Alias("virtual-branch")]
public interface IVirtualBranchGrain : IGrainWithStringKey
{
    /// <summary>
    /// Validates and commits a command, and notifies the people concerned. It is idempotent for an actor and a request
    /// id.
    /// </summary>
    [Alias("submit")]
    Task<CommandOutcome> Submit(Actor actor, VirtualCommand command);

    /// <summary>
    /// Whether the member has voted in the running election. The tally is encrypted with a key that changes with each
    /// ballot, so it is read in the grain, where no ballot can be cast at the same time.
    /// </summary>
    [Alias("has-voted")]
    Task<bool> HasVoted(string member);

    /// <summary>
    /// Records that the secretary has opened the page and so is still active. It writes at most once in
    /// <c>VirtualBranchLimits.SeenEvery</c>, and does nothing for any other actor.
    /// </summary>
    [Alias("seen")]
    Task RecordVisit(Actor actor);

    /// <summary>
    /// Opens an election if the secretary has been inactive for too long, and closes one that is over. A background job
    /// calls it.
    /// </summary>
    [Alias("tick")]
    Task Tick();
}
