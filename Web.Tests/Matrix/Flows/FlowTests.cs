using Platform.Core;

namespace Web.Tests.Matrix;

public sealed class FlowTests
{
    [Fact]
    public void Every_flow_has_a_scene() => Assert.Empty(Enum.GetNames<Flow>().Except(FlowSuite.Scenes.Keys));

    [Fact]
    public void Every_line_of_the_worklist_belongs_to_a_flow_or_is_listed_as_none() =>
        Assert.Equal(
            Enum.GetValues<WorkItemKind>()
                .Except(Enum.GetValues<Flow>().Select(static it => it.Rule().Line).OfType<WorkItemKind>())
                .Select(static it => $"{it}")
                .Order(),
            FlowSuite
                .Scenes["Reminders"]
                .Concat(FlowSuite.Scenes["Requests without a known asker"])
                .SelectMany(static it => it.Split(' '))
                .Order()
        );
}

public sealed class OneBranchFlowTests(OneBranchHub hub) : FlowSuite(hub), IClassFixture<OneBranchHub>
{
    public static IEnumerable<object[]> Requests() => Cases("one-branch");

    [Theory]
    [MemberData(nameof(Requests))]
    public Task A_request_waits_for_somebody_who_can_answer_it_and_its_asker_is_told(string flow, string asker) =>
        PlayAsync(flow, asker);
}

public sealed class SingleOfficerFlowTests(SingleOfficerHub hub) : FlowSuite(hub), IClassFixture<SingleOfficerHub>
{
    public static IEnumerable<object[]> Requests() => Cases("single-officer");

    [Theory]
    [MemberData(nameof(Requests))]
    public Task A_request_waits_for_somebody_who_can_answer_it_and_its_asker_is_told(string flow, string asker) =>
        PlayAsync(flow, asker);
}

public sealed class DemoFlowTests(DemoFlowHub hub) : FlowSuite(hub), IClassFixture<DemoFlowHub>
{
    public static IEnumerable<object[]> Requests() => Cases("demo");

    [Theory]
    [MemberData(nameof(Requests))]
    public Task A_request_waits_for_somebody_who_can_answer_it_and_its_asker_is_told(string flow, string asker) =>
        PlayAsync(flow, asker);
}
