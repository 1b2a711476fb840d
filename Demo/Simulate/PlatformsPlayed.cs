using Microsoft.AspNetCore.Http;
using Modules.Study;

namespace Demo.Simulate;

/// <summary>A post on a simulated platform.</summary>
internal sealed record PlayedPost(
    ContentPlatform Platform,
    string Id,
    PlatformText Text,
    DateTimeOffset At,
    int Edits = 0
);

/// <summary>
/// A gateway with 微信公众号, 微博 and a video account behind it. Their limits differ, so that every outcome can be tried.
/// </summary>
internal sealed class PlatformsPlayed
{
    public const string Path = "/platforms";
    public const string Secret = "demo";

    private static readonly Dictionary<ContentPlatform, Limits> All = new()
    {
        [ContentPlatform.WeChat] = new(Posts: 1, TimeSpan.FromDays(1), Characters: 20_000, Edits: 1, CanRemove: true),
        [ContentPlatform.Weibo] = new(Posts: 30, TimeSpan.FromHours(1), Characters: 5_000, Edits: 0, CanRemove: true),
        [ContentPlatform.Video] = new(Posts: 5, TimeSpan.FromDays(1), Characters: 1_000, Edits: 0, CanRemove: false),
    };

    private readonly Dictionary<string, PlayedPost> _posts = [];
    private readonly HashSet<string> _removed = [];

    /// <summary>What the public sees now.</summary>
    public PlayedPost[] Shown => [.. _posts.Values.Where(post => !_removed.Contains(post.Id))];

    public void Map(WebApplication app, Simulator simulator)
    {
        const string Post = Path + "/{platform}/{id}";
        app.MapGet(Path, () => simulator.Take(() => Results.Json(Shown)));
        app.MapGet(Post, (string id) =>
            simulator.Take(() =>
                Array.Find(Shown, post => post.Id == id) is { Text: var text }
                    ? Results.Text($"{text.Title}\n{text.Correction}\n{Prose.Plain(text.Body)}")
                    : Results.NotFound()
            )
        );
        app.MapPut(Post, (ContentPlatform platform, string id, PlatformText text, HttpContext call) =>
            WithFaults(call, simulator, () => Publish(call, new PlayedPost(platform, id, text, simulator.Now)))
        );
        app.MapDelete(Post, (ContentPlatform platform, string id, HttpContext call) =>
            WithFaults(call, simulator, () => Remove(call, platform, id))
        );
    }

    private static async Task<IResult> WithFaults(HttpContext call, Simulator simulator, Func<IResult> handle)
    {
        var faults = simulator.Faults.Only is null ? simulator.Faults : new ProviderFaults();
        if (faults.Hangs)
        {
            await simulator.Hang();
        }

        var result =
            call.Request.Headers.Authorization != $"Bearer {Secret}" || faults.Stranger ? Results.Unauthorized()
            : faults.Busy ? Results.StatusCode(StatusCodes.Status503ServiceUnavailable)
            : simulator.Take(handle);
        if (faults.Hangs || faults.Loses)
        {
            call.Abort();
        }

        return result;
    }

    private IResult Publish(HttpContext call, PlayedPost post)
    {
        var limits = All[post.Platform];
        var fits = Prose.Plain(post.Text.Body).Length <= limits.Characters;
        if (_removed.Contains(post.Id))
        {
            return Answer(call, StatusCodes.Status422UnprocessableEntity, "这一条已经删除");
        }

        if (_posts.TryGetValue(post.Id, out var there))
        {
            if (post.Text.Version > there.Text.Version)
            {
                if (there.Edits >= limits.Edits || !fits)
                {
                    return Answer(call, StatusCodes.Status409Conflict, "平台不允许再修改");
                }

                _posts[post.Id] = there with { Text = post.Text, Edits = there.Edits + 1 };
            }

            return Answer(call, StatusCodes.Status200OK);
        }

        if (!fits)
        {
            return Answer(call, StatusCodes.Status422UnprocessableEntity, $"正文最多 {limits.Characters} 个字");
        }

        var recent = _posts
            .Values.Where(it =>
                it.Platform == post.Platform && it.Text.Node == post.Text.Node && it.At > post.At - limits.Per
            )
            .ToList();
        if (recent.Count >= limits.Posts)
        {
            call.Response.Headers.RetryAfter =
                $"{Math.Ceiling((recent.Min(static it => it.At) + limits.Per - post.At).TotalSeconds)}";
            return Answer(
                call,
                StatusCodes.Status429TooManyRequests,
                $"每 {limits.Per.TotalHours} 小时最多发 {limits.Posts} 条"
            );
        }

        _posts[post.Id] = post;
        return Answer(call, StatusCodes.Status200OK);
    }

    private IResult Remove(HttpContext call, ContentPlatform platform, string id)
    {
        if (_posts.ContainsKey(id) && !All[platform].CanRemove)
        {
            return Answer(call, StatusCodes.Status409Conflict, "只能在平台上删除");
        }

        _removed.Add(id);
        return Results.NoContent();
    }

    private static IResult Answer(HttpContext call, int status, string? note = null) =>
        Results.Json(
            new
            {
                url = status is StatusCodes.Status200OK or StatusCodes.Status409Conflict
                    ? $"http://{call.Request.Host}{call.Request.Path}"
                    : null,
                note,
            },
            statusCode: status
        );

    private sealed record Limits(int Posts, TimeSpan Per, int Characters, int Edits, bool CanRemove);
}
