using System.Text.Json.Serialization;
using System.Text.RegularExpressions;

namespace Grains.Gatherings;

/// <summary>One editable field of a meeting's record, the document that is signed as its minutes.</summary>
/// <param name="Key">
/// <c>place</c>, <c>recorder</c>, <c>chair</c>, <c>lecturer</c>, <c>remarks</c>, <c>title/ITEM</c>, <c>text/ITEM</c>,
/// <c>speaker/ITEM/ID</c>, <c>speech/ITEM/ID</c>, <c>photo/MEDIA</c>, <c>mark/MEMBER</c> or <c>mark/others</c>. ITEM is
/// a number of the agenda, or <c>a-</c> and any id for an item that was added; speeches may also belong to item 0,
/// before the first. ID identifies one speech. A mark is a person's attendance, and <c>mark/others</c> that of
/// everybody who is not named.
/// </param>
[GenerateSerializer, Immutable, Alias("record-field")]
[method: ExplicitConstructor]
public sealed record RecordField(
    [property: Id(0)] string Key,
    [property: Id(1)] [Text(AgendaItem.GistCodePoints, Lines = true)] string Text
)
{
    /// <summary>The text, if it is a name. The filter that withholds names reads and replaces it.</summary>
    [JsonIgnore, NamesInText]
    public string? Name
    {
        get =>
            Key is RecordKeys.Recorder or RecordKeys.Chair or RecordKeys.Lecturer || this.Is(RecordKeys.Speaker)
                ? Text
                : null;
        init => Text = value ?? Text;
    }
}

/// <summary>The keys of a record's fields, and what each may hold. The keys are stored; never rename one.</summary>
public static partial class RecordKeys
{
    public const string Place = "place";
    public const string Recorder = "recorder";
    public const string Chair = "chair";
    public const string Lecturer = "lecturer";
    public const string Remarks = "remarks";
    public const string Title = "title/";
    public const string Text = "text/";
    public const string Speaker = "speaker/";
    public const string Speech = "speech/";
    public const string Photo = "photo/";
    public const string Mark = "mark/";

    public const int MaxFields = 1_000;
    internal const int NameCodePoints = 100;

    public static bool Is(this RecordField field, string kind) => field.Key.StartsWith(kind, StringComparison.Ordinal);

    /// <summary>The number of the agenda item whose notes (its "gist") this key names; null for any other key.</summary>
    public static int? GistOf(string key) =>
        key.StartsWith(Text, StringComparison.Ordinal) && int.TryParse(key.AsSpan(Text.Length), null, out var item)
            ? item
            : null;

    public static RecordField CreateCleanField(string? key, string? text) =>
        new(key ?? "", PlainText.Clean(text, lines: IsProse(key ?? "")));

    /// <summary>Validates a field that users type in. Attendance marks and photos are not such fields.</summary>
    /// <param name="agenda">How many items the meeting's own agenda has.</param>
    /// <param name="isLate">
    /// The meeting was recorded afterwards. Only then are the chair and the lecturer typed in.
    /// </param>
    public static Refusal? ValidateTyped(RecordField field, int agenda, bool isLate)
    {
        var ofItem = ItemKeyPattern().Match(field.Key);

        // An added item ("a-…") is no number, and is always accepted.
        var isKnown =
            field.Key is Place or Recorder or Remarks
            || (field.Key is Chair or Lecturer && isLate)
            || (ofItem.Success && (!int.TryParse(ofItem.Groups["item"].ValueSpan, null, out var nth) || nth <= agenda));
        if (!isKnown)
        {
            return RecordRefusals.Field;
        }

        var maxLength = IsProse(field.Key) ? AgendaItem.GistCodePoints : NameCodePoints;
        return PlainText.CodePoints(field.Text) > maxLength ? RecordRefusals.TooLong : null;
    }

    private static bool IsProse(string key) =>
        key == Remarks
        || key.StartsWith(Text, StringComparison.Ordinal)
        || key.StartsWith(Speech, StringComparison.Ordinal);

    [GeneratedRegex(
        @"^((title|text)/(?<item>[1-9][0-9]?|a-[\w-]{1,40})|(speaker|speech)/(?<item>[1-9]?[0-9]|a-[\w-]{1,40})/[\w-]{1,40})\z",
        RegexOptions.ExplicitCapture
    )]
    private static partial Regex ItemKeyPattern();
}
