namespace Modules.Meetings;

/// <summary>Study items that an agenda can name, or the stage show.</summary>
public interface IStudyMaterial
{
    ValueTask<bool> MayRead(Actor actor, string id);

    /// <summary>The title and the Markdown of an item; null unless the person may read it.</summary>
    Task<(string Title, string Body)?> TextOf(Actor actor, string id);
}
