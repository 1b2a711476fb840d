using System.Text.Json;
using Orleans.Storage;

namespace Silo.Hosting;

/// <summary>
/// Grains' own states as plain JSON, without names of types: a type that is renamed finds its rows again.
/// </summary>
internal sealed class StateSerializer : IGrainStorageSerializer
{
    public BinaryData Serialize<T>(T? input) => new(JsonSerializer.SerializeToUtf8Bytes(input));

    public T Deserialize<T>(BinaryData input) => JsonSerializer.Deserialize<T>(input)!;
}
