using System.Reflection;
using Xunit.Abstractions;
using Xunit.Sdk;

namespace Testing;

/// <summary>
/// xunit, except that every test gets its <see cref="Tiers">tier</see>, and that a missing tool skips a test. Attributes
/// would not do: a suite's tests are inherited for both databases, and mostly it is a fixture that needs the tool.
/// </summary>
public sealed class HubFramework(IMessageSink diagnostics) : XunitTestFramework(diagnostics)
{
    protected override ITestFrameworkDiscoverer CreateDiscoverer(IAssemblyInfo assemblyInfo) =>
        new Discoverer(assemblyInfo, SourceInformationProvider, DiagnosticMessageSink);

    protected override ITestFrameworkExecutor CreateExecutor(AssemblyName assemblyName) =>
        Environment.GetEnvironmentVariable("CI") == "true"
            ? base.CreateExecutor(assemblyName)
            : new Executor(assemblyName, SourceInformationProvider, DiagnosticMessageSink);

    private sealed class Discoverer(
        IAssemblyInfo assembly,
        ISourceInformationProvider sources,
        IMessageSink diagnostics
    ) : XunitTestFrameworkDiscoverer(assembly, sources, diagnostics)
    {
        protected override bool FindTestsForType(
            ITestClass testClass,
            bool includeSourceInformation,
            IMessageBus messageBus,
            ITestFrameworkDiscoveryOptions discoveryOptions
        )
        {
            using var marking = new MarkingBus(messageBus);
            return base.FindTestsForType(testClass, includeSourceInformation, marking, discoveryOptions);
        }
    }

    private sealed class MarkingBus(IMessageBus next) : IMessageBus
    {
        public bool QueueMessage(IMessageSinkMessage message)
        {
            if (message is ITestCaseDiscoveryMessage { TestCase: var test })
            {
                var tier = Tiers.Of(test, Tiers.IsSecondRun);
                test.Traits[Tiers.Trait] = [tier];
                test.Traits[GatePlan.Trait] = [GatePlan.Current.Runs(test, tier) ? "yes" : "no"];
            }

            return next.QueueMessage(message);
        }

        public void Dispose() { }
    }

    private sealed class Executor(AssemblyName assembly, ISourceInformationProvider sources, IMessageSink diagnostics)
        : XunitTestFrameworkExecutor(assembly, sources, diagnostics)
    {
        protected override void RunTestCases(
            IEnumerable<IXunitTestCase> testCases,
            IMessageSink executionMessageSink,
            ITestFrameworkExecutionOptions executionOptions
        ) => base.RunTestCases(testCases, new SkippingSink(executionMessageSink), executionOptions);
    }
}
