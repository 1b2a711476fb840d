using System.Globalization;
using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>Who said what. The text is empty for somebody who had the floor and of whom nothing was written down.</summary>
public sealed record MinutesSpeech([property: NamesInText] string Name, string Text);

/// <summary>The fields of one version of a record, or of its working copy, in their order.</summary>
public sealed class RecordText(RecordField[] fields)
{
    /// <summary>What is printed for a chair whom nobody wrote down.</summary>
    public const string Unrecorded = "未记录";

    private readonly Dictionary<string, string> _texts = fields.ToDictionary(static it => it.Key, static it => it.Text);

    public RecordField[] Fields => fields;

    public string? Place => _texts.GetValueOrDefault(RecordKeys.Place);

    public string? Recorder => _texts.GetValueOrDefault(RecordKeys.Recorder);

    public string? Chair => _texts.GetValueOrDefault(RecordKeys.Chair);

    public string Lecturer => this[RecordKeys.Lecturer];

    public string Remarks => this[RecordKeys.Remarks];

    /// <summary>Ids of the media.</summary>
    public string[] Photos => [.. Ids(RecordKeys.Photo).Where(id => this[RecordKeys.Photo + id].Length > 0)];

    /// <summary>Without the marks, which a version keeps as its list of people.</summary>
    public RecordField[] Wording => Array.FindAll(fields, static it => !it.Is(RecordKeys.Mark));

    /// <summary>The marks that count with the next signature.</summary>
    internal IEnumerable<(string Member, string Mark)> WaitingMarks =>
        Ids(RecordKeys.Mark).Select(it => (it, this[RecordKeys.Mark + it]));

    public string this[string key] => _texts.GetValueOrDefault(key, "");

    /// <summary>What was written of one kind, such as all titles.</summary>
    public IEnumerable<string> All(string kind) =>
        fields.Where(it => it.Is(kind) && it.Text.Length > 0).Select(static it => it.Text);

    /// <summary>The meeting's own items in these words, and then the added ones. An item that holds nothing is left out.</summary>
    public MinutesItem[] Items(MinutesItem[] own)
    {
        var added = Ids(RecordKeys.Title)
            .Union(Ids(RecordKeys.Text))
            .Union(Ids(RecordKeys.Speaker).Concat(Ids(RecordKeys.Speech)).Select(static id => id.Split('/')[0]))
            .Where(static id => id.StartsWith("a-", StringComparison.Ordinal));
        var outside = Array.Find(own, static it => it.Number == 0) ?? Blank;
        var numbered = own.Where(static it => it.Number > 0)
            .Select(it => Worded(it.Number.ToString(CultureInfo.InvariantCulture), it))
            .Concat(added.Select(id => Worded(id, Blank)))
            .Where(HoldsSomething)
            .Select(static (item, index) => item with { Number = index + 1 });
        return [.. numbered.Prepend(Worded("0", outside)).Where(HoldsSomething)];
    }

    private static MinutesItem Blank => new(0, "", "", [], []);

    private static bool HoldsSomething(MinutesItem item) =>
        item is not { Title: "", Gist: "", Decisions: [], Votes: [], Speeches: null };

    private MinutesItem Worded(string id, MinutesItem item)
    {
        var (speaker, speech) = ($"{RecordKeys.Speaker}{id}/", $"{RecordKeys.Speech}{id}/");
        MinutesSpeech[] speeches =
        [
            .. Ids(speaker)
                .Union(Ids(speech))
                .Select(it => new MinutesSpeech(this[speaker + it], this[speech + it]))
                .Where(static it => it is not { Name: "", Text: "" }),
        ];
        return item with
        {
            Title = _texts.GetValueOrDefault(RecordKeys.Title + id, item.Title),
            Gist = _texts.GetValueOrDefault(RecordKeys.Text + id, item.Gist),
            Speeches = speeches.Length > 0 ? speeches : null,
        };
    }

    private IEnumerable<string> Ids(string kind) => fields.Where(it => it.Is(kind)).Select(it => it.Key[kind.Length..]);
}
