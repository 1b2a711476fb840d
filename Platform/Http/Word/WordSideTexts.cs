using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Vml;

namespace Platform.Http;

/// <summary>The texts that a page can show although they stand in none of its paragraphs, each with the way to change it.</summary>
internal static class WordSideTexts
{
    /// <summary>Watermarks, WordArt and the text of drawings.</summary>
    public static IEnumerable<(string Text, Action<string> Write)> InShapes(IEnumerable<OpenXmlElement> roots)
    {
        foreach (var element in roots.SelectMany(static it => it.Descendants()))
        {
            if (element is TextPath { String.Value: { } words } path)
            {
                yield return (words, it => path.String = it);
            }
            else if (element is DocumentFormat.OpenXml.Drawing.Text text)
            {
                yield return (text.Text, it => text.Text = it);
            }
        }
    }

    /// <summary>Fields such as TITLE and DOCPROPERTY show these again whenever they are updated.</summary>
    public static IEnumerable<(string Text, Action<string> Write)> InProperties(WordprocessingDocument form)
    {
        var core = form.PackageProperties;
        yield return (core.Title ?? "", it => core.Title = it);
        yield return (core.Subject ?? "", it => core.Subject = it);
        yield return (core.Creator ?? "", it => core.Creator = it);
        yield return (core.Keywords ?? "", it => core.Keywords = it);
        yield return (core.Description ?? "", it => core.Description = it);
        yield return (core.Category ?? "", it => core.Category = it);
        OpenXmlElement?[] others =
        [
            form.ExtendedFilePropertiesPart?.Properties,
            form.CustomFilePropertiesPart?.Properties,
        ];
        foreach (var text in others.SelectMany(static it => it?.Descendants<OpenXmlLeafTextElement>() ?? []))
        {
            yield return (text.Text, it => text.Text = it);
        }
    }
}
