namespace Platform.Core;

/// <summary>A feature whose stored results depend on which parts are on.</summary>
public interface IPartFollower
{
    /// <summary>Adds to the commit that switches a part.</summary>
    void Switched(Changes changes);
}
