using System.Collections.Concurrent;
using System.Text.Json;
using Microsoft.Playwright;

namespace Bench.Phones;

/// <summary>One request. Times are Unix milliseconds; the bytes are those on the wire, with the headers.</summary>
internal sealed record Transfer(string Path, double From, double To, int Bytes);

/// <summary>What a page has asked for and got, by the browser's own account.</summary>
internal sealed class Waterfall
{
    private readonly ConcurrentDictionary<string, (string Path, double From, double Ticks)> _asked = new();
    private readonly ConcurrentQueue<Transfer> _done = new();

    public Waterfall(ICDPSession phone)
    {
        phone.Event("Network.requestWillBeSent").OnEvent += (_, told) =>
            _asked[IdOf(told)] = (
                new Uri(told!.Value.GetProperty("request").GetProperty("url").GetString()!).AbsolutePath,
                MsOf(told, "wallTime"),
                MsOf(told, "timestamp")
            );
        phone.Event("Network.loadingFinished").OnEvent += (_, told) =>
        {
            if (_asked.TryGetValue(IdOf(told), out var requested))
            {
                _done.Enqueue(
                    new Transfer(
                        requested.Path,
                        requested.From,
                        requested.From + MsOf(told, "timestamp") - requested.Ticks,
                        (int)told!.Value.GetProperty("encodedDataLength").GetDouble()
                    )
                );
            }
        };
    }

    public Transfer[] Transfers => [.. _done.OrderBy(static it => it.From)];

    private static string IdOf(JsonElement? told) => told!.Value.GetProperty("requestId").GetString()!;

    private static double MsOf(JsonElement? told, string seconds) =>
        told!.Value.GetProperty(seconds).GetDouble() * 1_000;
}
