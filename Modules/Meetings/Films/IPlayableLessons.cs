namespace Modules.Meetings;

/// <summary>Lessons (微党课) that the stage can play.</summary>
public interface IPlayableLessons
{
    /// <summary>Null unless the person may play it.</summary>
    Task<(string Title, string Media)?> RecordingOf(Actor actor, string id);
}
