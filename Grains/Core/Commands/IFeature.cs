using System.Reflection;
using Microsoft.Extensions.DependencyInjection;

namespace Grains.Core;

/// <summary>
/// A class of which the hub has one, whoever asks for it: a feature's service, or a part of it. The hub finds it by this
/// mark and also offers it under the interfaces it implements. There is no list to keep.
/// </summary>
public interface IFeature;

public static class Features
{
    /// <summary>In the order of their names, so that moving a file changes nothing.</summary>
    public static IEnumerable<Type> Implementing<T>(Assembly assembly) =>
        assembly
            .GetTypes()
            .Where(static type => type is { IsClass: true, IsAbstract: false } && type.IsAssignableTo(typeof(T)))
            .OrderBy(static type => type.Name, StringComparer.Ordinal);

    /// <summary>Registers every feature of an assembly.</summary>
    public static void AddFeatures(this IServiceCollection services, Assembly assembly)
    {
        foreach (var feature in Implementing<IFeature>(assembly))
        {
            services.AddSingleton(feature);
            foreach (
                var port in feature
                    .GetInterfaces()
                    .Where(static port =>
                        port != typeof(IFeature)
                        && port.Namespace?.StartsWith("System", StringComparison.Ordinal) != true
                    )
            )
            {
                services.AddSingleton(port, provider => provider.GetRequiredService(feature));
            }
        }
    }
}
