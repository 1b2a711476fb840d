namespace Platform.Core;

/// <summary>
/// A faster <c>GetGrain</c> for hot paths. Orleans reads the attributes of the grain interface each time it creates a
/// reference, which costs more than the call itself. This class resolves the grain type once for each interface and
/// caches it.
/// </summary>
public static class GrainReferences
{
    public static T GetCachedGrain<T>(this IGrainFactory grains, string key)
        where T : class, IGrainWithStringKey
    {
        if (Cache<T>.Value is { } types)
        {
            return (T)grains.GetGrain(GrainId.Create(types.Grain, key), types.Interface);
        }

        var first = grains.GetGrain<T>(key);
        if (first is GrainReference reference)
        {
            Cache<T>.Value = new Types(reference.GrainId.Type, reference.InterfaceType);
        }

        return first;
    }

    private sealed record Types(GrainType Grain, GrainInterfaceType Interface);

    private static class Cache<T>
    {
        public static volatile Types? Value;
    }
}
