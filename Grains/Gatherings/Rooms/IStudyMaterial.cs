namespace Grains.Gatherings;

/// <summary>Study items that an agenda can name.</summary>
public interface IStudyMaterial
{
    ValueTask<bool> MayRead(Actor actor, string id);
}
