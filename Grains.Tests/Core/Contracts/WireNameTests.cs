using System.Reflection;
using Modules.Registry;
using Platform.Organisation;

namespace Grains.Tests.Core;

/// <summary>Names that are stored or sent between processes. Moving or renaming a class must not change them.</summary>
public sealed class WireNameTests
{
    private static readonly string Recorded = Path.Combine(Repository.Root(), "release", "wire-names.txt");

    [Fact]
    public void Aliases_grain_types_and_stored_command_names_stay_as_recorded()
    {
        var names = Names().ToHashSet();
        if (Environment.GetEnvironmentVariable("HUB_WRITE_GOLDEN") == "1")
        {
            File.WriteAllLines(Recorded, File.ReadAllLines(Recorded).Union(names).Order(StringComparer.Ordinal));
        }

        var recorded = File.ReadAllLines(Recorded);
        Assert.True(names.IsSupersetOf(recorded), $"Gone: {string.Join(", ", recorded.Except(names))}");
        Assert.True(
            names.IsSubsetOf(recorded),
            $"Record with HUB_WRITE_GOLDEN=1: {string.Join(", ", names.Except(recorded))}"
        );
    }

    private static IEnumerable<string> Names() =>
        [
            .. Contracts.GrainClasses.Select(static type => $"grain {GrainTypeOf(type)}"),
            .. Contracts.Methods.Select(static method => $"method {AliasOf(method.DeclaringType!)} {AliasOf(method)}"),
            .. Contracts.Messages.Select(AliasOf).OfType<string>().Select(static alias => $"message {alias}"),
            .. new[] { typeof(TransferCommand), typeof(VirtualCommand) }
                .SelectMany(Contracts.Concrete)
                .Select(static type => $"command {type.Name}"),
        ];

    private static GrainType GrainTypeOf(Type type) =>
        type.GetCustomAttribute<GrainTypeAttribute>()?.GetGrainType(null!, type)
        ?? GrainType.Create(type.Name.Replace("Grain", "", StringComparison.Ordinal).ToLowerInvariant());

    private static string? AliasOf(MemberInfo member) =>
        member.GetCustomAttribute<AliasAttribute>(inherit: false)?.Alias;
}
