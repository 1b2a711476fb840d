namespace Platform.Http;

/// <summary>Members' standings as read within the last few seconds, for pages that everybody opens at once.</summary>
public interface IRecentActors
{
    /// <summary>Null if there is no such member.</summary>
    ValueTask<Actor?> Find(string member);

    /// <summary>As it is now, read together with those of others who ask at the same moment.</summary>
    Task<Actor?> Now(string member, CancellationToken cancellation);
}
