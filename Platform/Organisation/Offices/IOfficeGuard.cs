namespace Platform.Organisation;

/// <summary>Can keep a member's post or declaration from ending.</summary>
public interface IOfficeGuard
{
    /// <summary>
    /// Part of every command that would end it: a refusal, or the proof that nothing stands in the way.
    /// </summary>
    /// <param name="member">Null if the command concerns nobody who is protected.</param>
    /// <param name="otherCause">
    /// The officer states that the end has nothing to do with the contract. That goes on record.
    /// </param>
    Task<Changes> BeforeEnd(string? member, bool otherCause);
}
