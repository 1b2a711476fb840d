using AngleSharp.Dom;

namespace Modules.Study;

/// <summary>
/// The article in a saved page of 微信公众号 or a web site, without the menus, buttons and small print around it.
/// </summary>
internal sealed record PageArticle(string Title, IElement Content)
{
    /// <summary>
    /// Where the publishing systems of government, Party and university sites put the text, the most exact first.
    /// </summary>
    private static readonly string[] Bodies =
    [
        ".TRS_Editor, .TRS_UEDITOR, .v_news_content, .wp_articlecontent, #UCAP-CONTENT, #zoom, [itemprop=articleBody]",
        ".article-content, .article_content, .article-body, .entry-content",
        "article",
    ];

    private const string Frame =
        "nav, footer, .nav, #nav, .navbar, .menu, .breadcrumb, .crumbs, .footer, #footer, .copyright, .share, .sidebar";

    /// <summary>Null for a page that has no frame to tell its text from.</summary>
    public static PageArticle? In(IDocument page) => OfWeChat(page) ?? OfSite(page);

    private static PageArticle? OfSite(IDocument page)
    {
        // Pasted text and Markdown have no title, and all of them is meant.
        if (PlainText.Clean(page.Title) is not { Length: > 0 } title || page.Body is null)
        {
            return null;
        }

        var body = Bodies
            .Select(selector => page.QuerySelectorAll(selector))
            .FirstOrDefault(static found => found.Length > 0 && found.All(found[0].Contains))
            ?[0];
        var frame = (body ?? page.Body)
            .QuerySelectorAll(Frame)
            .Where(static it => it.QuerySelector("h1") is null)
            .ToList();
        if (body is null && frame.Count == 0)
        {
            return null;
        }

        frame.ForEach(static it => it.Remove());
        // A site adds its own name to the title.
        var heading = page.QuerySelectorAll("h1, h2, h3, .title")
            .FirstOrDefault(it =>
                PlainText.Clean(it.TextContent) is { Length: > 1 } text
                && title.StartsWith(text, StringComparison.Ordinal)
                && title[text.Length..].TrimStart() is "" or ['_', ..] or ['-', ..] or ['|', ..] or ['—', ..]
            )
            ?? page.QuerySelector("h1");
        var own = PlainText.Clean(heading?.TextContent);
        heading?.Remove();
        return new PageArticle(own.Length > 0 ? own : title, body ?? page.Body);
    }

    private static PageArticle? OfWeChat(IDocument page)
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
        return new PageArticle(
            titles.Select(static it => PlainText.Clean(it)).FirstOrDefault(static it => it.Length > 0) ?? "",
            content
        );
    }
}
