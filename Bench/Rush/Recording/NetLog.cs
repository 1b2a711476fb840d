using System.Globalization;
using System.Text.Json.Nodes;

namespace Bench.Rush;

/// <summary>Reads a visit out of Chromium's own log, which holds every connection's bytes inside TLS, whichever thread asked.</summary>
internal static class NetLog
{
    public static string[] Arguments(string file) => [$"--log-net-log={file}", "--net-log-capture-mode=Everything"];

    /// <param name="tapped">Like <paramref name="until"/>, in milliseconds since 1970.</param>
    public static Visit Read(string file, Uri url, string room, double tapped, double until)
    {
        var log = JsonNode.Parse(File.ReadAllBytes(file))!;
        var kinds = log["constants"]!["logEventTypes"]!
            .AsObject()
            .ToDictionary(static it => (int)it.Value!, static it => it.Key);
        var offset = Number(log["constants"]!["timeTickOffset"]);
        var connections = new Dictionary<long, Transcript>();
        foreach (var entry in log["events"]!.AsArray().Where(it => Number(it!["time"]) + offset < until))
        {
            var (source, at, details) = (
                (long)entry!["source"]!["id"]!,
                Number(entry["time"]) + offset - tapped,
                entry["params"]
            );
            switch (kinds[(int)entry["type"]!])
            {
                case "SSL_CONNECT" when !connections.ContainsKey(source):
                    connections[source] = new Transcript(connections.Count + 1, at);
                    break;
                case "SSL_CONNECT" when (details?["is_resumed"]) is { } resumed:
                    connections[source].Secured((bool)resumed, (string?)details["next_proto"] == "h2");
                    break;
                case "SSL_SOCKET_BYTES_SENT":
                    connections[source].Sent(at, Bytes(details));
                    break;
                case "SSL_SOCKET_BYTES_RECEIVED":
                    connections[source].Received(at, Bytes(details));
                    break;
            }
        }

        Array.ForEach([.. connections.Values], static it => it.Dispose());
        Step[] steps = [.. connections.Values.SelectMany(static it => it.Steps()).OrderBy(static it => it.Began)];
        return
            connections.Values.Select(static it => it.Sound).FirstOrDefault(static it => it is not null)
                is var (soundAt, sound)
            && steps.OfType<Upgrade>().Count() == 1
            ? new Visit(url, room, steps, soundAt, sound)
            : throw new InvalidOperationException(
                "The recorded page did not get its sound over a single WebSocket of HTTP/1.1."
            );
    }

    private static double Number(JsonNode? text) => double.Parse($"{text}", CultureInfo.InvariantCulture);

    private static byte[] Bytes(JsonNode? details) => Convert.FromBase64String((string?)details?["bytes"] ?? "");
}
