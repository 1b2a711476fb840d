using System.Text.RegularExpressions;
using Microsoft.Playwright;

namespace Web.Tests.Browser;

/// <summary>
/// Looks at a screen as a person and as a reader would: nothing over the edge or covered, no violation, no word
/// missing.
/// </summary>
internal static partial class Look
{
    /// <summary>What design.md asks of every screen, as a sentence for each fault.</summary>
    private static readonly Lazy<string> Faults = new(static () =>
        File.ReadAllText(Path.Combine(Repository.Root(), "Web.Tests", "Browser", "look.js"))
    );

    private static readonly (int Width, int Height, bool Large)[] Windows =
    [
        .. new[] { false, true }.SelectMany(static large =>
            new[] { (360, 740, large), (768, 1024, large), (1440, 900, large), (1920, 1080, large) }
        ),
    ];

    /// <summary>Where another language is the first to be too long.</summary>
    private static readonly (int Width, int Height, bool Large)[] Tightest = [(1440, 900, false), (360, 740, true)];

    /// <param name="visitor">Who has the screen before them.</param>
    /// <param name="screen">Name of the screenshot.</param>
    /// <param name="labels">
    /// What speaks English when English is chosen: what of it carries the name of a unit or person is left out.
    /// </param>
    public static async Task LookAsync(Visitor visitor, string screen, string labels = "h1,h2,h3,[role=tab],th,legend")
    {
        await visitor.LoadedAsync();
        await visitor.ShootAsync(screen);
        await visitor.CheckAccessAsync(screen);
        var faults = await ReadAsync(visitor, labels);
        Assert.True(faults.Length == 0, $"{screen}: {string.Join("; ", faults)}");
    }

    /// <summary>The same page in every window, by day, and by night in large type; answers what is wrong.</summary>
    /// <param name="visitor">Who has the screen before them.</param>
    /// <param name="screen">Named in each fault.</param>
    /// <param name="from">Narrowest window that the screen is made for.</param>
    /// <param name="fills">It fills the window and scrolls inside.</param>
    /// <param name="again">It has been seen everywhere in the other language.</param>
    public static async Task<IReadOnlyList<string>> EverywhereAsync(
        Visitor visitor,
        string screen,
        int from = 0,
        bool fills = false,
        bool again = false
    )
    {
        var found = new List<string>();
        bool? isDark = null;
        foreach (var (width, height, large) in (again ? Tightest : Windows).Where(it => it.Width >= from))
        {
            if (isDark != large)
            {
                isDark = large;
                await visitor.Page.EmulateMediaAsync(
                    new PageEmulateMediaOptions { ColorScheme = large ? ColorScheme.Dark : ColorScheme.Light }
                );
            }

            await visitor.Page.SetViewportSizeAsync(width, height);
            found.AddRange(
                (await visitor.Page.EvaluateAsync<string[]>(Faults.Value, new { large, fills })).Select(fault =>
                    $"{screen} at {width}{(large ? " in large type" : "")}: {fault}"
                )
            );
        }

        return found;
    }

    /// <summary>Keys where words should stand, and Chinese labels where English is chosen.</summary>
    public static async Task<string[]> ReadAsync(Visitor visitor, string labels)
    {
        var text = await visitor.Page.EvaluateAsync<string>("document.body.innerText");
        var said = await visitor.Page.EvaluateAsync<string[]>(
            // What only a screen reader says is the name of whom a button is about.
            """
            labels => document.documentElement.lang !== 'en' ? [] : [...document.querySelectorAll(labels)].filter(it => it.offsetParent)
                .map(it => it.innerText.replace(it.querySelector('.sr-only')?.innerText ?? '', ''))
            """,
            labels
        );
        return
        [
            .. MissingWord.Matches(text).Select(static it => $"a word is missing: {it.Value}"),
            .. said.Where(static it => Chinese().IsMatch(it)),
        ];
    }

    /// <summary>
    /// A key where its words should stand: it begins with the name of a feature's folder, or with a group of the common
    /// words.
    /// </summary>
    private static readonly Regex MissingWord = new($@"(?<![\w-])({string.Join('|', Groups())})\.[a-z][A-Za-z.]+\b");

    private static IEnumerable<string> Groups() =>
        new[] { "later", "member", "officer", "public" }
            .SelectMany(static audience =>
                Directory.GetDirectories(
                    Path.Combine(Repository.Root(), "Web", "ClientApp", "src", audience),
                    "*",
                    SearchOption.AllDirectories
                )
            )
            .Select(static folder =>
                Regex.Replace(Path.GetFileName(folder), "-(.)", static letter =>
                    letter.Groups[1].Value.ToUpperInvariant()
                )
            )
            .Concat(["nav", "act", "live", "common", "terms"]);

    [GeneratedRegex(@"[\u4e00-\u9fff]")]
    private static partial Regex Chinese();
}
