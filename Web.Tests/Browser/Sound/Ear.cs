using System.Runtime.InteropServices;
using Bench.Pictures;
using Bench.Voice;
using Microsoft.Playwright;

namespace Web.Tests.Browser;

/// <summary>What a listener's page gives to a running Web Audio context to play. It needs no HTTPS.</summary>
internal static class Ear
{
    /// <summary>Seconds of sound after which it counts as something else.</summary>
    private const int MaxSeconds = 60;

    private static readonly Lazy<Task<float[]>> Spoken = new(Speech.SamplesAsync);

    private static readonly string Script = $$"""
        {
          const ear = (window.ear = { samples: [], packets: 0 })
          const { start } = AudioBufferSourceNode.prototype
          AudioBufferSourceNode.prototype.start = function (...times) {
            start.apply(this, times)
            if (!this.buffer || this.context.state !== 'running') return
            const [all, step] = [this.buffer.getChannelData(0), Math.round(this.buffer.sampleRate / {{Recording.Rate}})]
            for (let at = 0; at + step <= all.length; at += step)
              ear.samples.push(all.subarray(at, at + step).reduce((sum, it) => sum + it) / step)
            ear.packets++
            ear.look?.()
          }
          ear.second = () => new Promise((resolve, reject) => {
            ear.look = () => {
              if (ear.samples.length < {{Recording.Rate}}) return
              ear.look = undefined
              const { buffer } = new Float32Array(ear.samples.splice(0, {{Recording.Rate}}))
              resolve(btoa(String.fromCharCode(...new Uint8Array(buffer))))
            }
            setTimeout(() => reject(new Error(`No sound comes: ${ear.packets} packets were played.`)), {{Chromium.Patience}})
            ear.look()
          })
        }
        """;

    /// <summary>Before the listener's page is loaded.</summary>
    public static Task AttachAsync(IBrowserContext listener) => listener.AddInitScriptAsync(Script);

    /// <summary>Listens from now on, until <see cref="Speech"/> from one speaker is recognised.</summary>
    public static async Task<SpeechMatch> HearsSpeechAsync(IPage listener)
    {
        var match = new SpeechMatch(await Spoken.Value);
        await listener.EvaluateAsync("ear.samples.length = 0");
        for (var second = 0; second < MaxSeconds && !match.IsRecognised; second++)
        {
            var sound = Convert.FromBase64String(await listener.EvaluateAsync<string>("ear.second()"));
            match.Add(MemoryMarshal.Cast<byte, float>(sound).ToArray());
        }

        Assert.True(match.IsRecognised, $"What was played has only {match}.");
        return match;
    }
}
