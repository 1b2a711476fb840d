using System.Text.Json.Nodes;

namespace Web.Reference;

/// <summary>
/// Defines which HTTP operations other programs may rely on: those that an API token can call, and those that
/// <c>docs/api</c> describes. They change only with an upgrade step in the changelog. All others are internal to the
/// app and change freely.
/// </summary>
public static class PublicApi
{
    /// <summary>Marks a public operation in the OpenAPI document.</summary>
    public const string Extension = "x-public";

    /// <summary>The public operations that cannot be called with an API token.</summary>
    public static readonly IReadOnlyList<string> Documented =
    [
        "POST /api/sign-in",
        "POST /api/sign-out",
        "POST /api/password",
        "GET /api/me/factors",
        "POST /api/me/inbox/read",
        "GET /api/chats/unread",
        "GET /api/gatherings/{id}/entrance",
        "GET /api/gatherings/{id}/messages",
        "GET /api/gatherings/{id}/highlights",
        "GET /api/gatherings/{id}/outline",
        "GET /api/gatherings/{id}/rounds/{round}",
        "GET /api/gatherings/{id}/pictures",
        "POST /api/gatherings/{id}/feeds",
        "GET /api/gatherings/{id}/feeds/plan",
        "POST /api/gatherings/{id}/feeds/sound",
        "POST /api/gatherings/{id}/feeds/{feed}/frames",
        "DELETE /api/gatherings/{id}/feeds/{feed}",
        "GET /api/gatherings/{id}/breakouts/own",
        "GET /api/gatherings/{id}/breakouts/calls",
        "POST /api/gatherings/{id}/breakouts/move",
        "POST /api/breakouts/{id}/call",
        "POST /api/breakouts/{id}/summary",
        "POST /api/guest/{id}/follow",
        "POST /api/guest/{id}/breakouts/{group}/follow",
        "POST /api/guest/{id}/breakouts/{group}/say",
        "POST /api/guest/{id}/breakouts/{group}/call",
        "POST /api/guest/{id}/breakouts/{group}/summary",
        "GET /api/guest/{id}/breakouts/{group}/sound",
        "POST /api/guest/{id}/breakouts/{group}/sound",
        "POST /api/guest/{id}/breakouts/{group}/microphone",
        "DELETE /api/guest/{id}/breakouts/{group}/microphone/{number}",
        "POST /api/study/studios/{id}/correct",
    ];

    public static bool IsMarked(JsonNode operation) => operation[Extension] is not null;
}
