using System.Reflection;
using System.Reflection.Emit;
using Platform.Core;
using Web.Hosting;

namespace Web.Tests.Organisation;

/// <summary><see cref="Actor.Node"/> may be a 党小组. A class that means the branch reads <see cref="Actor.Branch"/>.</summary>
public sealed class RosterNodeUseTests
{
    private const BindingFlags Own =
        BindingFlags.DeclaredOnly
        | BindingFlags.Public
        | BindingFlags.NonPublic
        | BindingFlags.Instance
        | BindingFlags.Static;

    private static readonly MethodInfo Getter = typeof(Actor).GetProperty(nameof(Actor.Node))!.GetMethod!;

    [Fact]
    public void Only_classes_that_are_right_for_a_group_read_the_node_of_the_roster()
    {
        var listed = File.ReadLines(
            Path.Combine(Repository.Root(), "Web.Tests/Organisation/Members/roster-node-readers.txt")
        );
        var readers = WebHosting
            .Types.Where(static it => it.Namespace?.StartsWith("OrleansCodeGen", StringComparison.Ordinal) != true)
            .Where(static it => it.GetMethods(Own).Concat<MethodBase>(it.GetConstructors(Own)).Any(Reads))
            .Select(Outermost)
            .ToHashSet();
        Assert.Contains(nameof(Actor), readers);
        var others = string.Join(' ', readers.Except(listed).Order(StringComparer.Ordinal));
        Assert.True(others.Length == 0, $"Use Actor.Branch, or add to roster-node-readers.txt: {others}");
    }

    private static string Outermost(Type type) => type.DeclaringType is { } outer ? Outermost(outer) : type.Name;

    private static bool Reads(MethodBase method)
    {
        var code = method.GetMethodBody()?.GetILAsByteArray() ?? [];
        return Enumerable
            .Range(0, Math.Max(0, code.Length - sizeof(int)))
            .Where(at => code[at] == OpCodes.Callvirt.Value || code[at] == OpCodes.Call.Value)
            .Any(at => IsGetter(method.Module, BitConverter.ToInt32(code, at + 1)));
    }

    private static bool IsGetter(Module module, int token)
    {
        try
        {
            return module == Getter.Module ? token == Getter.MetadataToken : module.ResolveMember(token) == Getter;
        }
        catch (Exception fault) when (fault is ArgumentException or BadImageFormatException)
        {
            // The byte was part of an operand, or the call is a generic one.
            return false;
        }
    }
}
