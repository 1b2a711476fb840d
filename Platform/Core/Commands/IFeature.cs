using Microsoft.Extensions.DependencyInjection;

namespace Platform.Core;

/// <summary>Marks a singleton service. Hub registers it under its own type and under each interface that it implements.</summary>
public interface IFeature;

/// <summary>Marks a feature that needs the web server's services. The command line leaves it out.</summary>
public interface IWebFeature : IFeature;

/// <summary>Finds the <see cref="IFeature"/> classes, and registers them for dependency injection.</summary>
public static class Features
{
    /// <summary>
    /// Returns the classes that implement <typeparamref name="T"/>. They are ordered by name, so that moving one to
    /// another project or namespace does not change the order.
    /// </summary>
    public static IEnumerable<Type> Implementing<T>(IEnumerable<Type> types) =>
        types
            .Where(static type => type is { IsClass: true, IsAbstract: false } && type.IsAssignableTo(typeof(T)))
            .OrderBy(static type => type.Name, StringComparer.Ordinal);

    public static void AddFeatures(this IServiceCollection services, IEnumerable<Type> features)
    {
        foreach (var feature in features)
        {
            services.AddSingleton(feature);
            foreach (var contract in feature.GetInterfaces().Where(IsContract))
            {
                services.AddSingleton(contract, provider => provider.GetRequiredService(feature));
            }
        }
    }

    private static bool IsContract(Type type) =>
        type != typeof(IFeature)
        && type != typeof(IWebFeature)
        && type.Namespace?.StartsWith("System", StringComparison.Ordinal) != true;
}
