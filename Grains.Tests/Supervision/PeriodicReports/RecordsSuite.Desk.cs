using Grains.Tests.Core;
using Grains.Tests.Support;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Supervision;

public abstract partial class RecordsSuite
{
    [Fact]
    public async Task A_line_is_put_off_for_up_to_seven_days_and_never_past_its_deadline()
    {
        var deadline = Today.AddDays(10);
        await IssueAsync(Monthly with { Deadline = deadline, Questions = [Room] });
        Assert.Equal(WorklistRefusals.PutOffDays, await PutOffAsync(8));
        Assert.Null(await PutOffAsync(7));
        GoTo(Today.AddDays(6));
        Assert.Empty(await LinesAsync(_secretary, WorkItemKind.Form));
        Assert.Single(await LinesAsync(_people.Officer, WorkItemKind.Form));
        GoTo(Today.AddDays(2));
        Assert.Single(await LinesAsync(_secretary, WorkItemKind.Form));

        Assert.Null(await PutOffAsync(7));
        Assert.Equal(
            Calendar.At(deadline.AddDays(1), TimeOnly.MinValue),
            Assert.Single((await Get<WorklistService>().Read(_secretary)).PutOff).Until
        );
        GoTo(deadline.AddDays(1));
        Assert.Equal(WorklistRefusals.PutOffLate, await PutOffAsync(1));
        Assert.Single(await LinesAsync(_secretary, WorkItemKind.Form));
    }

    [Fact]
    public async Task A_new_matter_shows_although_its_kind_was_put_off_and_a_line_can_be_brought_back()
    {
        await IssueAsync(Monthly with { Questions = [Room] });
        Assert.Null(await PutOffAsync(3));
        await IssueAsync(Monthly with { Title = "阵地情况", Questions = [Room] });
        Assert.Equal("阵地情况", Assert.Single(await LinesAsync(_secretary, WorkItemKind.Form)).Title);
        Assert.Null(await PutOffAsync(0));
        Assert.Equal(2, Assert.Single(await LinesAsync(_secretary, WorkItemKind.Form)).Count);
    }

    [Fact]
    public async Task A_line_is_late_only_for_who_has_to_act_and_stands_under_the_post_that_it_belongs_to()
    {
        var second = await _people.Scene.NodeAsync(_people.Root, "第二支部");
        await _people.Scene.WriteAsync(
            RosterPlan.Empty with
            {
                Offices = [new(_secretary.Member, Role.Secretary, second.Id)],
            }
        );
        await IssueAsync(Monthly with { Deadline = Today, Questions = [Room] });
        GoTo(Today.AddDays(1));
        var lines = await LinesAsync(await _people.ActorAsync(_secretary.Member), WorkItemKind.Form);
        Assert.Equal(
            new[] { (_people.Branch.Id, 1, 1), (second.Id, 1, 1) }.Order(),
            lines.Select(static it => (it.Node, it.Count, it.Late)).Order()
        );
        var beside = Assert.Single(await LinesAsync(_people.Officer, WorkItemKind.Form));
        Assert.Equal((true, 0, 0), (beside.Theirs, beside.Own, beside.Late));
        Assert.All(lines, static it => Assert.Equal(1, it.Own));
    }

    [Fact]
    public async Task A_new_line_is_told_to_the_branchs_officers_and_one_level_up()
    {
        Node[] told =
        [
            await Node.UpAsync(hub.Grains, _secretary.Member),
            await Node.UpAsync(hub.Grains, _people.Above.Member),
        ];
        Array.ForEach(told, static it => it.HearsDesk = true);
        await EnterAsync("分拣提速");
        foreach (var node in told)
        {
            Assert.Equal(new Notice("desk", _people.Branch.Id), (await node.NextAsync()).Notice);
            await node.DownAsync();
        }
    }

    [Fact]
    public async Task What_is_late_stands_first_even_where_something_without_a_deadline_has_waited_longer()
    {
        var now = hub.Clock.Now();
        var lines = await DeskOfAsync(
            new(WorkItemKind.Card, "old", null, now.AddDays(-40), null),
            new(WorkItemKind.Task, "late", null, null, now.AddHours(-1)),
            new(WorkItemKind.Form, "theirs", null, null, now.AddDays(-50)) { Theirs = true }
        );
        Assert.Equal(["late", "old", "theirs"], lines.Select(static it => it.Id));
    }

    [Fact]
    public async Task What_is_due_in_23_hours_stands_before_everything_without_a_deadline()
    {
        var now = hub.Clock.Now();
        var lines = await DeskOfAsync(
            new(WorkItemKind.Card, "old", null, now.AddDays(-40), null),
            new(WorkItemKind.Duty, "far", null, null, now.AddDays(30)),
            new(WorkItemKind.Task, "near", null, null, now.AddHours(23)),
            new(WorkItemKind.Form, "late", null, null, now.AddHours(-1))
        );
        Assert.Equal(["late", "near", "old", "far"], lines.Select(static it => it.Id));
    }

    private async Task<WorkItemView[]> DeskOfAsync(params WorkItem[] items) =>
        (
            await new WorklistService(
                Get<CommandRunner>(),
                hub.Database,
                [new Waiting(items)],
                Get<PartSwitches>(),
                hub.Clock
            ).Read(_secretary)
        ).Matters;

    private Task<Refusal?> PutOffAsync(int days) =>
        Get<WorklistService>()
            .PutOff(_secretary, new PutOffLine(People.Request(), WorkItemKind.Form, _people.Branch.Id, days));

    private sealed class Waiting(WorkItem[] items) : IWorklistSource
    {
        public Task<IEnumerable<WorkItem>> GetWorkItems(
            Actor officer,
            DateTimeOffset now,
            CancellationToken cancellation
        ) => Task.FromResult<IEnumerable<WorkItem>>(items);
    }
}
