using System.Diagnostics;
using Bench.Pictures;
using Bench.Voice;
using Grains.Gatherings;
using Microsoft.Playwright;

namespace Bench.Discussion;

/// <summary>The real Chromium in the room: a phone that listens and judges, and with voice also the chair who speaks.</summary>
internal sealed class Browsers(IPage? mouth, IPage phone)
{
    /// <summary>Finding each window of five minutes of speech would take longer than the round.</summary>
    private const int MaxWindows = 150;

    public static async Task<Browsers> EnterAsync(
        IBrowserContext chair,
        IBrowserContext member,
        string room,
        bool speaks
    )
    {
        var phone = await VoiceRun.EnterAsync(member, room);
        if (!speaks)
        {
            return new Browsers(null, phone);
        }

        var mouth = await VoiceRun.EnterAsync(chair, room);
        await mouth.GetByTestId("microphone-open").ClickAsync();
        await phone.Locator("[data-testid=voice]:has([data-testid=voice-speaker]) .says").ClickAsync();
        await phone.GetByTestId("sound-off").WaitForAsync(new() { State = WaitForSelectorState.Attached });
        return new Browsers(mouth, phone);
    }

    /// <summary>From mouth to ear at p95, since the last call. Null without voice.</summary>
    public async Task<int?> VoiceP95Async(double from)
    {
        if (mouth is null)
        {
            return null;
        }

        var (until, spoken, heard) = (
            VoiceRun.Now(),
            await Recording.TakeAsync(mouth),
            await Recording.TakeAsync(phone)
        );
        var delays = VoiceRun.Delays(spoken, heard, every: 1 + (heard.Speech.Count() / MaxWindows));
        double[] measured = [.. delays.Where(it => it.At >= from && it.At < until).Select(static it => it.Ms).Order()];
        return measured is []
            ? throw new InvalidOperationException("What the phone heard is not what was spoken.")
            : (int)measured[measured.Length * 95 / 100];
    }

    /// <summary>Skips ten, which changes no count. Answers the longest time from a tap to the next opinion.</summary>
    public async Task<int> JudgeAsync(TimeSpan within, CancellationToken cancellation)
    {
        var slowest = TimeSpan.Zero;
        await phone.GetByTestId("opinion-none").ClickAsync();
        await Task.Delay(within * RoundLimits.WritingShare, cancellation);
        for (var judged = 1; judged <= RoundLimits.TargetJudgments; judged++)
        {
            await phone.GetByTestId("opinion-dealt").WaitForAsync(new() { Timeout = Chromium.Patience });
            var tapped = Stopwatch.GetTimestamp();
            await phone
                .EvaluateAsync(
                    """
                    () => new Promise((shown) => {
                      const progress = document.querySelector('[data-testid=round-progress]')
                      new MutationObserver(() => shown()).observe(progress, { childList: true, characterData: true, subtree: true })
                      document.querySelector('[data-testid=opinion-skip]').click()
                    })
                    """
                )
                .WaitAsync(within, cancellation);
            slowest = TimeSpan.FromTicks(Math.Max(slowest.Ticks, Stopwatch.GetElapsedTime(tapped).Ticks));
            await Task.Delay(within / 100, cancellation);
        }

        return (int)slowest.TotalMilliseconds;
    }
}
