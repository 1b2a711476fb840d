namespace Modules.Study;

/// <summary>A file converted to an item's text. Its pictures are stored; the editor decides where the text goes.</summary>
/// <param name="Title">Empty if the file has none.</param>
internal sealed record ImportedText(string Title, string Body, DroppedCount[] Dropped);

/// <summary>How often the import left something out.</summary>
internal sealed record DroppedCount(Dropped Kind, int Count);

/// <summary>What an import leaves out.</summary>
internal enum Dropped
{
    DeletedText,
    HiddenText,
    Comments,
    AuthorData,
    Scripts,
    Styles,

    /// <summary>Frames and text boxes.</summary>
    Frames,
    HeadersAndFooters,

    /// <summary>Charts, formulas, forms, sound and video.</summary>
    Objects,

    /// <summary>Pictures that the file only links to.</summary>
    LinkedPictures,
    UnreadablePictures,

    /// <summary>Links that are not https. Their words stay.</summary>
    Links,

    /// <summary>Merged cells are split and nested tables flattened. Their words stay.</summary>
    TableLayout,

    /// <summary>The issuer's name above an official document. The document's number stays.</summary>
    Letterhead,

    /// <summary>What a site shows around an article.</summary>
    PageFrame,
}

/// <summary>Ends an import from anywhere inside a document.</summary>
internal sealed class ImportRefusedException(Refusal refusal) : Exception(refusal.Rule)
{
    public Refusal Refusal => refusal;
}
