using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using Xunit.Abstractions;
using Xunit.Sdk;

namespace Testing;

/// <summary>Each test project checks itself.</summary>
public sealed class TierTests
{
    [Fact]
    public async Task Every_test_is_in_the_gate_or_in_one_part_that_the_long_run_has()
    {
        var script = await File.ReadAllTextAsync(Path.Combine(Repository.Root(), ".ci", "tiers.sh"));
        string[] run = [Tiers.Gate, .. Regex.Match(script, @"\nparts=\((.+)\)").Groups[1].Value.Split(' ')];
        var assembly = typeof(TierTests).Assembly;
        using var framework = new HubFramework(new NullMessageSink());
        using var discoverer = framework.GetDiscoverer(Reflector.Wrap(assembly));
        var found = new Found();

        discoverer.Find(includeSourceInformation: false, found, new DefaultOptions());

        await found.Complete.Task;
        Assert.Empty(
            found.Tests.Where(it => it.Traits[Tiers.Trait] is not [var tier] || !run.Contains(tier)).Select(NameOf)
        );
        var declared =
            from type in assembly.GetTypes()
            where !type.IsAbstract
            from method in type.GetMethods()
            where method.IsDefined(typeof(FactAttribute), inherit: true)
            select $"{type.FullName}.{method.Name}";
        Assert.Empty(declared.Except(found.Tests.Select(NameOf)));
    }

    private static string NameOf(ITestCase test) =>
        $"{test.TestMethod.TestClass.Class.Name}.{test.TestMethod.Method.Name}";

    private sealed class Found : LongLivedMarshalByRefObject, IMessageSink
    {
        public ConcurrentQueue<ITestCase> Tests { get; } = new();

        public TaskCompletionSource Complete { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public bool OnMessage(IMessageSinkMessage message)
        {
            if (message is ITestCaseDiscoveryMessage discovered)
            {
                Tests.Enqueue(discovered.TestCase);
            }
            else if (message is IDiscoveryCompleteMessage)
            {
                Complete.SetResult();
            }

            return true;
        }
    }

    private sealed class DefaultOptions : ITestFrameworkDiscoveryOptions
    {
        public TValue GetValue<TValue>(string name) => default!;

        public void SetValue<TValue>(string name, TValue value) => throw new NotSupportedException();
    }
}
