using System.Text.Json;
using System.Text.Json.Serialization;
using Grains.Gatherings;

namespace Modules.Meetings;

/// <summary>The stored JSON of a past meeting that waits for approval.</summary>
[JsonSerializable(typeof(EnterLate))]
internal sealed partial class BackfillJson : JsonSerializerContext
{
    public static BackfillJson Compact { get; } = new(new JsonSerializerOptions(StoredJson.Compact.Options));
}
