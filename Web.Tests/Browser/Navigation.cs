using Microsoft.Playwright;

namespace Web.Tests.Browser;

/// <summary>The navigation as a person has it before them.</summary>
internal static class Navigation
{
    private const string Links = "header nav a, [data-testid=place] a, [data-testid=page-rows] a";

    public static ILocator EntriesOf(Visitor visitor) => visitor.Page.Locator(".frame > header a:visible");

    /// <summary>Follows every link of the bar, the tabs and the rows, from Today. Answers each page's text by its path.</summary>
    public static async Task<Dictionary<string, string>> ReadEveryPageAsync(Visitor visitor)
    {
        var texts = new Dictionary<string, string>();
        var waiting = new Queue<string>(["/"]);
        while (waiting.TryDequeue(out var path))
        {
            if (texts.ContainsKey(path))
            {
                continue;
            }

            await visitor.Page.EvaluateAsync(
                "async path => void await document.querySelector('#app').__vue_app__.config.globalProperties.$router.push(path)",
                path
            );
            await visitor.Page.Locator("main h1").WaitForAsync();
            await visitor.LoadedAsync();
            texts[path] = await visitor.Page.Locator(".content").First.InnerTextAsync();
            foreach (
                var link in await visitor
                    .Page.Locator(Links)
                    .EvaluateAllAsync<string[]>("all => all.map(it => it.pathname)")
            )
            {
                waiting.Enqueue(link);
            }
        }

        return texts;
    }
}
