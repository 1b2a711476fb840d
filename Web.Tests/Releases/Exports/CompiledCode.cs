using System.Collections.Concurrent;
using System.Reflection;
using System.Reflection.Emit;
using System.Runtime.CompilerServices;
using Platform.Core;
using Web.Hosting;

namespace Web.Tests.Releases;

/// <summary>Reads from the compiled hub which texts, methods and static fields a method can come to use.</summary>
internal static class CompiledCode
{
    private static readonly Type[] WebTypes = [.. Features.Implementing<IWebFeature>(WebHosting.Types)];
    private static readonly ConcurrentDictionary<MemberInfo, object[]> Uses = new();
    private static readonly Dictionary<short, OpCode> Codes = typeof(OpCodes)
        .GetFields()
        .Select(static it => (OpCode)it.GetValue(null)!)
        .ToDictionary(static it => it.Value);

    /// <summary>What a method, or the value of a static field, uses itself, in the order of its code.</summary>
    public static object[] In(MemberInfo member) => Uses.GetOrAdd(member, static it => [.. UsedBy(it)]);

    public static HashSet<object> ReachedFrom(MethodBase start, Func<MemberInfo, bool> follows)
    {
        var (reached, open) = (new HashSet<object>(), new Stack<MemberInfo>([start]));
        while (open.TryPop(out var next))
        {
            foreach (var used in In(next))
            {
                if (used is not MemberInfo member)
                {
                    reached.Add(used);
                }
                else if (follows(member) && reached.Add(member))
                {
                    open.Push(member);
                }
            }
        }

        return reached;
    }

    private static IEnumerable<object> UsedBy(MemberInfo member) =>
        member switch
        {
            // One method sets all static fields of a type, each right after its value is made.
            FieldInfo field => Steps(field.DeclaringType!.TypeInitializer)
                .Reverse()
                .SkipWhile(it => it.Code != OpCodes.Stsfld || !field.Equals(it.Operand))
                .Skip(1)
                .TakeWhile(static it => it.Code != OpCodes.Stsfld || it.Operand is FieldInfo { IsInitOnly: false })
                .Reverse()
                .Select(static it => it.Operand),
            MethodInfo { IsAbstract: true, DeclaringType: { } owner } => WebTypes
                .Where(owner.IsAssignableFrom)
                .SelectMany(it => it.GetMember(member.Name, MemberTypes.Method, Any)),
            _ => Steps(
                    member.GetCustomAttribute<StateMachineAttribute>()?.StateMachineType.GetMethod("MoveNext", Any)
                        ?? (MethodBase)member
                )
                .Select(static it => it.Operand),
        };

    private static BindingFlags Any => BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    private static IEnumerable<(OpCode Code, object Operand)> Steps(MethodBase? method)
    {
        var body = method?.GetMethodBody()?.GetILAsByteArray() ?? [];
        for (var at = 0; at < body.Length; )
        {
            var code = Codes[body[at] == 0xFE ? (short)(0xFE00 | body[at + 1]) : body[at]];
            at += code.Size;
            if (code == OpCodes.Ldstr)
            {
                yield return (code, method!.Module.ResolveString(BitConverter.ToInt32(body, at)));
            }
            else if (code.OperandType == OperandType.InlineMethod || code == OpCodes.Ldsfld || code == OpCodes.Stsfld)
            {
                var member = method!.Module.ResolveMember(
                    BitConverter.ToInt32(body, at),
                    method.DeclaringType!.GetGenericArguments(),
                    method.IsGenericMethod ? method.GetGenericArguments() : null
                );
                yield return (code, member!);
            }

            at += code.OperandType switch
            {
                OperandType.InlineNone => 0,
                OperandType.ShortInlineBrTarget or OperandType.ShortInlineI or OperandType.ShortInlineVar => 1,
                OperandType.InlineVar => 2,
                OperandType.InlineI8 or OperandType.InlineR => 8,
                OperandType.InlineSwitch => 4 + (4 * BitConverter.ToInt32(body, at)),
                _ => 4,
            };
        }
    }
}
