namespace Web.Core;

/// <summary>Members' standings as read within the last few seconds, for pages that everybody opens at once.</summary>
public interface IRecentActors
{
    /// <summary>Null if there is no such member.</summary>
    ValueTask<Actor?> Of(string member);
}
