using System.Net;
using Platform.Core;

namespace Web.Tests.Support;

/// <summary>Switches optional parts through the API.</summary>
public static class Parts
{
    public static Task<Reply> SwitchAsync(this HubCaller root, OptionalPart part, bool on) =>
        root.PostAsync(
            "/api/parts",
            $$"""{"requestId":"{{Moves.Request()}}","part":"{{$"{part}".ToLowerInvariant()}}","on":{{(on ? "true" : "false")}}}"""
        );

    public static async Task SwitchAllAsync(this HubCaller root, bool on)
    {
        foreach (var part in Enum.GetValues<OptionalPart>())
        {
            (await root.SwitchAsync(part, on)).Expect(HttpStatusCode.NoContent);
        }
    }
}
