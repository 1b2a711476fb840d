using System.Text.Json;
using Microsoft.Playwright;

namespace Bench.Scroll;

/// <summary>
/// What the browser itself says of the frames that were due while the page was scrolled. The thread that scrolls is not
/// the page's own: a page that is late with its part holds nothing up.
/// </summary>
internal sealed class FrameLog
{
    private static readonly string[] Categories = ["cc", "benchmark"];
    private readonly ICDPSession _phone;
    private readonly TaskCompletionSource _over = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private FrameLog(ICDPSession phone)
    {
        _phone = phone;
        phone.Event("Tracing.dataCollected").OnEvent += (_, told) =>
        {
            foreach (var line in told!.Value.GetProperty("value").EnumerateArray())
            {
                Count(line);
            }
        };
        phone.Event("Tracing.tracingComplete").OnEvent += (_, _) => _over.TrySetResult();
    }

    /// <summary>Frames in which something was to move.</summary>
    public int Due { get; private set; }

    public int Dropped { get; private set; }

    /// <summary>Shown, but with a part of the log not drawn yet.</summary>
    public int Blank { get; private set; }

    public static async Task<FrameLog> StartAsync(ICDPSession phone)
    {
        var log = new FrameLog(phone);
        await phone.SendAsync(
            "Tracing.start",
            new()
            {
                ["transferMode"] = "ReportEvents",
                ["traceConfig"] = new Dictionary<string, object> { ["includedCategories"] = Categories },
            }
        );
        return log;
    }

    public async Task EndAsync()
    {
        await _phone.SendAsync("Tracing.end");
        await _over.Task;
    }

    private void Count(JsonElement line)
    {
        if (
            line.GetProperty("name").GetString() != "PipelineReporter"
            || !line.GetProperty("args").TryGetProperty("frame_reporter", out var frame)
            || frame.GetProperty("scroll_state").GetString() == "SCROLL_NONE"
            || frame.GetProperty("state").GetString() is not { } state
            || state == "STATE_NO_UPDATE_DESIRED"
        )
        {
            return;
        }

        Due++;
        if (state == "STATE_DROPPED")
        {
            Dropped++;
        }
        else if (frame.GetProperty("has_missing_content").GetBoolean())
        {
            Blank++;
        }
    }
}
