namespace Modules.Meetings;

/// <summary>A feature whose rows follow when a meeting is voided or restored. What it answers is committed with that change.</summary>
public interface IVoidFollower
{
    Task<Changes> FollowVoid(string gathering, bool isVoid, DateTimeOffset now);
}
