namespace Platform.Core;

/// <summary>
/// Declares the uploads of a feature. <see cref="CleanUp"/> deletes only what some feature declares and none refers to,
/// so an upload that nobody declares is kept. In the SQL, <c>m</c> is the upload's row of <c>media</c>.
/// </summary>
public interface IUploadUse
{
    IEnumerable<MediaPurpose> Purposes { get; }

    /// <summary>A condition that tells its uploads from those of other features with the same purpose.</summary>
    Sql Place => $"1 = 1";

    /// <summary>Tables, each with its <c>where</c>. An upload is in use while any has a row.</summary>
    IEnumerable<Sql> References { get; }
}
