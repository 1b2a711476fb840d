using System.Text.Json.Serialization;

namespace Follower;

// Only the fields that this sample reads. docs/api/protocol.md has the rest.

internal sealed record Entry(
    [property: JsonPropertyName("s")] long Seq,
    [property: JsonPropertyName("k")] string Kind,
    string? Name,
    string? Text,
    long? To
);

internal sealed record Frame(
    [property: JsonPropertyName("e")] string Epoch,
    [property: JsonPropertyName("h")] long Head,
    [property: JsonPropertyName("m")] Entry[]? Entries
);

internal sealed record Joined(Refusal? Refusal, string? Epoch, long Head, Entry[]? Entries);

internal sealed record LogPage(Entry[] Entries);

internal sealed record Award(long Seq, int Points, string En);

internal sealed record PointsPage(int Total, Award[] Entries);

internal sealed record Welcome(Refusal? Refusal, Award[]? Points);

internal sealed record Bye(string Code, string En, int? ReturnAfterMs);

internal sealed record Refusal(string? Rule, string? En)
{
    public override string ToString() => $"{En} ({Rule})";
}
