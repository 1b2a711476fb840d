using System.Collections.Frozen;

namespace Platform.Organisation;

/// <summary>
/// The routes and hub methods that tokens may call. All others are closed to them: a new one cannot let a token vote, sign,
/// consult, pay or touch an account by oversight.
/// </summary>
public static class TokenAccess
{
    public const string ChatPost = "POST /api/chats/{id}/messages";

    private static readonly string[] Read =
    [
        "me",
        "now",
        "attendance",
        "points",
        "me/hours",
        "decisions",
        "rules",
        "definitions",
        "openapi.json",
        "gatherings/{id}",
        "gatherings/{id}/log",
        "gatherings/{id}/plan",
        "gatherings/{id}/minutes",
        "gatherings/{id}/roster",
        "gatherings/{id}/calendar.ics",
        "gatherings/{id}/attendance.csv",
        "gatherings/{id}/attendance.xlsx",
        "chats",
        "chats/{id}/log",
        "study",
        "study/items/{id}",
        "transfers",
        "transfers/{id}",
        "nodes",
        "nodes/{id}",
        "nodes/{id}/offices",
        "nodes/{id}/counts",
        "nodes/{id}/counts.csv",
        "nodes/{id}/counts.xlsx",
        "nodes/{id}/coverage",
        "nodes/{id}/growth",
        "org/tree",
        "org/nodes/{id}",
        "org/nodes/{id}/roster",
        "org/members/{id}/place",
    ];

    private static readonly string[] Post = [ChatPost, "POST /api/gatherings/{id}/messages"];

    private static readonly string[] Summon =
    [
        "GET /api/nodes/{id}/meeting-kinds",
        "POST /api/gatherings",
        "POST /api/gatherings/{id}/time",
        "POST /api/gatherings/{id}/cancel",
    ];

    /// <summary>The way into the live connection, and the methods there.</summary>
    public static readonly FrozenDictionary<string, TokenScope> Live = new Dictionary<string, TokenScope>
    {
        ["POST /hub/negotiate"] = TokenScope.Read,
        ["GET /hub"] = TokenScope.Read,
        ["POST /hub"] = TokenScope.Read,
        ["DELETE /hub"] = TokenScope.Read,
        ["Hello"] = TokenScope.Read,
        ["Join"] = TokenScope.Read,
        ["Leave"] = TokenScope.Read,
        ["Replay"] = TokenScope.Read,
        ["Post"] = TokenScope.Post,
    }.ToFrozenDictionary(StringComparer.Ordinal);

    /// <summary>The scope that each needs, by method and pattern.</summary>
    public static readonly FrozenDictionary<string, TokenScope> All = Read.Select(static path =>
            ($"GET /api/{path}", TokenScope.Read)
        )
        .Concat(Post.Select(static route => (route, TokenScope.Post)))
        .Concat(Summon.Select(static route => (route, TokenScope.Summon)))
        .ToFrozenDictionary(static it => it.Item1, static it => it.Item2, StringComparer.Ordinal);
}
