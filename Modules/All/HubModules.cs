using System.Reflection;

namespace Modules;

/// <summary>
/// The one list of Hub's libraries. Services, routes, settings, refusals and grains are looked for in these assemblies,
/// internal types included.
/// </summary>
public static class HubModules
{
    public static IReadOnlyList<Assembly> Assemblies { get; } =
    [
        .. new[]
        {
            "Platform.Core",
            "Platform.Http",
            "Platform.Organisation",
            "Platform.Notifications",
            "Grains",
            "Modules.Meetings",
            "Modules.Cases",
            "Modules.Registry",
            "Modules.Elections",
            "Modules.Dues",
            "Modules.Study",
            "Modules.Services",
            "Modules.Admin",
            "Modules.Supervision",
        }.Select(Assembly.Load),
    ];

    public static IReadOnlyList<Type> Types => field ??= [.. Assemblies.SelectMany(static it => it.GetTypes())];

    /// <summary>Every refusal, ordered by its rule. <c>GET /api/rules</c> returns them.</summary>
    public static IReadOnlyList<Refusal> Refusals =>
        field ??= [
            .. Types
                .SelectMany(static type => type.GetFields(BindingFlags.Public | BindingFlags.Static))
                .Where(static member => member.FieldType == typeof(Refusal))
                .Select(static member => (Refusal)member.GetValue(null)!)
                .OrderBy(static refusal => refusal.Rule, StringComparer.Ordinal),
        ];
}
