namespace Platform.Organisation;

/// <summary>A member's topics, as words that the names of groups may contain.</summary>
public interface IInterests
{
    Task<string[]> Interests(Actor actor, CancellationToken cancellation = default);
}
