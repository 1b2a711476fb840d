using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using Bench.Pictures;
using Bench.Voice;
using Microsoft.Playwright;

namespace Bench.Rush;

/// <summary>A request for a path, or a call on the live connection.</summary>
/// <param name="Arguments">Null for a request.</param>
internal sealed record Step(string Target, string? Arguments = null)
{
    public static readonly Step OpenSocket = new("/hub");
}

/// <summary>What Chromium does from a tap on a summons until it plays the speaker, to be repeated by thousands.</summary>
internal sealed record Visit(string Room, Step[] Steps)
{
    public static async Task<Visit> RecordAsync(string url, string token, string room)
    {
        var steps = new ConcurrentQueue<Step>();
        var browser = await Chromium.SharedAsync(draws: false);
        await using var phone = await VoiceRun.VisitAsync(browser, url, token, probe: "// None.");
        var page = await phone.NewPageAsync();
        page.Request += (_, request) =>
        {
            if (request.Method == "GET" && request.Url.StartsWith(url, StringComparison.Ordinal))
            {
                steps.Enqueue(new Step(request.Url[url.Length..]));
            }
        };
        page.WebSocket += (_, socket) =>
        {
            steps.Enqueue(Step.OpenSocket);
            socket.FrameSent += (_, frame) =>
            {
                if (JsonNode.Parse(frame.Text!.TrimEnd('\u001e')) is { } call && call["invocationId"] is not null)
                {
                    steps.Enqueue(new Step((string)call["target"]!, call["arguments"]!.ToJsonString()[1..^1]));
                }
            };
        };
        await page.GotoAsync($"/room/{room}");
        await page.GetByTestId("voice-speaker").ClickAsync();
        await page.GetByTestId("sound-off").WaitForAsync();
        await page.WaitForLoadStateAsync(LoadState.NetworkIdle);
        return new Visit(room, [.. steps.Where(static step => step.Target != "Heard")]);
    }

    public Visit To(string room) =>
        new(
            room,
            [
                .. Steps.Select(step => new Step(
                    step.Target.Replace(Room, room, StringComparison.Ordinal),
                    step.Arguments?.Replace(Room, room, StringComparison.Ordinal)
                )),
            ]
        );
}
