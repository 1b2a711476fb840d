using AngleSharp.Dom;
using Grains.Text;

namespace Web.Study.Import;

/// <summary>The article in a saved page of 微信公众号, without the account's name, the QR code and the buttons around it.</summary>
internal sealed record WeChatArticle(string Title, IElement Content)
{
    /// <summary>Null for any other page.</summary>
    public static WeChatArticle? In(IDocument page)
    {
        if ((page.GetElementById("js_content") ?? page.QuerySelector(".rich_media_content")) is not { } content)
        {
            return null;
        }

        // A page that is saved before its scripts have run has its title only for those who share it.
        string?[] titles =
        [
            page.QuerySelector("#activity-name, .rich_media_title")?.TextContent,
            page.QuerySelector("meta[property='og:title']")?.GetAttribute("content"),
            page.Title,
        ];
        return new WeChatArticle(titles.Select(static it => PlainText.Clean(it)).FirstOrDefault(static it => it.Length > 0) ?? "", content);
    }
}
