using System.Collections;
using Microsoft.AspNetCore.Http.Features;

namespace Platform.Sockets;

/// <summary>
/// The feature collection of a connection that implements all its features itself. It saves a dictionary for each of
/// thousands of connections.
/// </summary>
internal sealed class OwnFeatures(object connection) : IFeatureCollection
{
    public bool IsReadOnly => true;
    public int Revision => 0;

    public object? this[Type key]
    {
        get => key.IsInstanceOfType(connection) ? connection : null;
        set => throw new NotSupportedException();
    }

    public TFeature? Get<TFeature>() => connection is TFeature feature ? feature : default;

    public void Set<TFeature>(TFeature? instance) => throw new NotSupportedException();

    public IEnumerator<KeyValuePair<Type, object>> GetEnumerator() =>
        connection
            .GetType()
            .GetInterfaces()
            .Select(feature => KeyValuePair.Create(feature, connection))
            .GetEnumerator();

    IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
}
