namespace Platform.Core;

/// <summary>A picture by reference: uploaded before, served to those entitled at <c>/api/media/{id}</c>.</summary>
[GenerateSerializer, Immutable, Alias("picture-ref")]
public sealed record PictureRef(
    [property: Id(0)] string Media,
    [property: Id(1)] int Width,
    [property: Id(2)] int Height
);

/// <summary>The names are stored; never rename one.</summary>
public enum ClipKind
{
    Voice,
    Video,
}

/// <summary>Voice or video by reference: uploaded before, served to those entitled at <c>/api/media/{id}</c>.</summary>
/// <param name="Seconds">Length as the recorder told it, 1–int RoomLimits.ClipSeconds.</param>
/// <param name="Bytes">Size in bytes.</param>
[GenerateSerializer, Immutable, Alias("clip-ref")]
public sealed record ClipRef(
    [property: Id(0)] string Media,
    [property: Id(1)] ClipKind Kind,
    [property: Id(2)] int Seconds,
    [property: Id(3)] long Bytes
);

/// <summary>An attached file by reference.</summary>
[GenerateSerializer, Immutable, Alias("file-ref")]
public sealed record FileRef(
    [property: Id(0)] string Media,
    [property: Id(1)] string Name,
    [property: Id(2)] long Bytes
);
