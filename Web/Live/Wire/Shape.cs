using System.Diagnostics.CodeAnalysis;
using System.Text.Json;
using Grains.Gatherings;
using Grains.Organisation;

namespace Web.Live;

/// <summary>The shapes of what clients send. What a thing means is decided by the grains; here is only whether it can mean anything.</summary>
public static class Shape
{
    public const int IdMost = 64;
    /// <summary>UTF-16 units that are read of a text: more than any field takes.</summary>
    public const int TextMost = 16_384;
    public const int PictureSideMost = 20_000;

    /// <summary>An id of the hub: letters, digits, hyphen and underscore.</summary>
    public static bool Id([NotNullWhen(true)] string? id) => id is { Length: > 0 and <= IdMost } && Plain(id);

    public static bool ClientId([NotNullWhen(true)] string? id) => id is { Length: > 0 and <= RoomLimits.ClientIdLength } && Plain(id);

    public static bool Picture(PictureAsk? picture) =>
        picture is null || (Id(picture.Media) && picture.Width is > 0 and <= PictureSideMost && picture.Height is > 0 and <= PictureSideMost);

    public static bool Clip(ClipAsk? clip) =>
        // As long as was taken in with the upload.
        clip is null || (Id(clip.Media) && clip.Kind is "voice" or "video" && clip.Seconds > 0 && clip.Bytes > 0);

    /// <summary>What only messages of chats have.</summary>
    public static bool Extras(string? room, PostAsk message) =>
        message is { File: null, Until: null, Good: false }
        || (room is not null && Chat.Is(room) && message.File is null or { Length: <= IdMost } && message.Until is null or (>= 0 and <= VirtualQueries.MomentMost));

    /// <summary>A poll's form as the grain gets it; null where it can mean none.</summary>
    public static PollForm? Poll(PollAsk? poll) =>
        poll is { Options: { Length: <= 64 } options } && ClientId(poll.Id)
            && Enum.TryParse<Electorate>(poll.Electorate, ignoreCase: true, out var electorate) && !char.IsAsciiDigit(poll.Electorate![0])
            ? new PollForm(poll.Id, Short(poll.Title), Array.ConvertAll(options, Short), poll.Most, poll.Anonymous, electorate)
            : null;

    /// <summary>
    /// A text as the grain gets it, never null. The grain knows how long it may be and refuses what is longer with a
    /// sentence that says so; what is cut here is too long for every field before and after.
    /// </summary>
    public static string Short(string? text) => text is null ? "" : text.Length > TextMost ? text[..TextMost] : text;

    private static bool Plain(string id)
    {
        foreach (var c in id)
        {
            if (!char.IsAsciiLetterOrDigit(c) && c is not ('-' or '_'))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Whether it is a text, true, false or null.</summary>
    /// <param name="reason">Null ends the muting.</param>
    public static bool MuteReason(JsonElement told, out string? reason)
    {
        try
        {
            reason = told.ValueKind switch
            {
                JsonValueKind.True => "未说明理由",
                JsonValueKind.False or JsonValueKind.Null => null,
                _ => Short(told.GetString()),
            };
            return true;
        }
        catch (InvalidOperationException)
        {
            // No text, or one with half a surrogate pair.
            reason = null;
            return false;
        }
    }
}
